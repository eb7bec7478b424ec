// All clusters of the console, and the wizards that create or import one.
import { useState } from 'preact/hooks';
import { t } from '../i18n';
import { problemsOf, serviceState } from '../model/health';
import { api, inCluster, session } from '../state/api';
import { now } from '../state/live';
import { go, pageName } from '../state/router';
import { type AgentAddress, type Attributes, type ClusterState } from '../types';
import { ask, Check, Choice, Dialog, Input, SubmitForm } from '../ui/dialog';
import { Button, Head, Loaded, type Parent, Section, State, Table } from '../ui/parts';

const REFRESH_MS = 5000;

const addressOf = (cluster: ClusterState) => '/c/' + encodeURIComponent(cluster.name);

export function Clusters() {
  return (
    <>
      <Head title={t('Clusters')}>
        <Button needs="CREATE" onClick={() => go('/import')}>
          {t('Import a cluster')}
        </Button>
        <Button needs="CREATE" kind="primary" onClick={() => go('/new')}>
          {t('Create a cluster')}
        </Button>
      </Head>
      <Loaded from={() => api<ClusterState[]>('GET', '/clusters')} version={Math.floor(now.value / REFRESH_MS)}>
        {(all, reload) => (
          <Table
            heads={[t('Name'), t('State'), t('Nodes'), t('Services'), t('Action')]}
            items={all}
            row={(cluster) => summary(cluster, reload)}
            empty={t('No cluster yet. Start ricci on the nodes, then create or import one.')}
          />
        )}
      </Loaded>
    </>
  );
}

function summary(cluster: ClusterState, reload: () => void) {
  const { name, status } = cluster;
  const [worst] = problemsOf(cluster);
  const forget = (
    <Dialog
      title={`${t('Forget')}: ${name}`}
      verb={t('Forget')}
      danger
      typed={name}
      onSubmit={() => api('DELETE', '/clusters/' + encodeURIComponent(name)).then(reload)}
    >
      <p>{t('The console drops its drafts and events. The cluster keeps running.')}</p>
    </Dialog>
  );
  return [
    <a href={addressOf(cluster)}>{name}</a>,
    <State word={worst?.title ?? 'quorate'} tone={worst?.tone ?? 'ok'} />,
    `${status.nodes.filter((node) => node.state === 'member').length} / ${status.nodes.length}`,
    `${status.services.filter((service) => serviceState(status, service) === 'started').length} / ${status.services.length}`,
    <Button
      needs={session.value!.permissions[name]?.includes('FORGET') ? undefined : 'FORGET'}
      onClick={() => ask(forget)}
    >
      {t('Forget')}…
    </Button>,
  ];
}

/** Two steps: the code is asked for only after the fingerprint is shown. */
function Enrol({
  base,
  name,
  onEnrolled,
  children,
}: Parent & {
  base: string;
  name?: string;
  onEnrolled: (node: string, agent: AgentAddress, atBoot: boolean) => unknown;
}) {
  async function probe({ node = name!, host, port, atBoot }: Attributes) {
    const agent = await api<AgentAddress>('POST', base + '/agents/probe', { host: host || node, port: Number(port) });
    let enrolled = false;
    async function enrol({ secret }: Attributes) {
      if (!enrolled) await api('POST', base + '/agents/enrol', { ...agent, secret });
      enrolled = true;
      await onEnrolled(node, agent, !!atBoot);
    }
    ask(
      <Dialog title={t('Connect {0}', node)} verb={t('Connect')} onSubmit={enrol}>
        <p>{t('Run ricci_admin enrol on that machine. It must print this fingerprint:')}</p>
        <pre>{agent.fingerprint}</pre>
        <Check name="same" label={t('The fingerprints are the same')} required />
        <Input name="secret" label={t('Code')} secret help={t('Or the password of the account ricci.')} />
      </Dialog>,
    );
  }
  return (
    <Dialog title={name ? t('Connect {0}', name) : t('Add node')} verb={t('Show fingerprint')} onSubmit={probe}>
      {children}
      {!name && <Input name="node" label={t('Name')} help={t('Its host name on the cluster network.')} />}
      <Input
        name="host"
        label={t('Address of ricci')}
        optional
        help={t('Only if the console reaches it under another name.')}
      />
      <Input name="port" label={t('Port')} initial="11111" />
    </Dialog>
  );
}

export const ConnectNode = ({ name }: { name: string }) => (
  <Enrol
    base={inCluster('')}
    name={name}
    onEnrolled={(node, agent, atBoot) =>
      api('PUT', inCluster(`/nodes/${encodeURIComponent(node)}/agent?atBoot=${atBoot}`), agent)
    }
  >
    <p>{t('A new or reinstalled machine receives cluster.conf and the cluster key, and joins as this node.')}</p>
    <Check name="atBoot" label={t('Start the cluster when a node boots')} on />
  </Enrol>
);

export function ClusterWizard() {
  const creates = pageName.value === 'new';
  const [agents, setAgents] = useState<Record<string, AgentAddress>>({});
  const drop = (node: string) => setAgents(({ [node]: _, ...others }) => others);
  async function finish({ name, transport, atBoot }: Attributes) {
    go(
      addressOf(
        await (creates
          ? api<ClusterState>('POST', '/clusters', { name, transport, atBoot: !!atBoot, agents })
          : api<ClusterState>('POST', '/import', { agents })),
      ),
    );
  }
  const add = <Enrol base="" onEnrolled={(node, agent) => setAgents({ ...agents, [node]: agent })} />;
  return (
    <>
      <Head
        title={creates ? t('Create a cluster') : t('Import a cluster')}
        lead={t('Each machine needs Quorate installed and ricci running.')}
      />
      <div class="halves even">
        <Section title={'1. ' + t('Nodes')} action={<Button onClick={() => ask(add)}>{t('Add node')}…</Button>}>
          <Table
            heads={[t('Name'), t('Address of ricci'), t('Action')]}
            items={Object.entries(agents)}
            row={([node, agent]) => [
              node,
              `${agent.host}:${agent.port}`,
              <Button onClick={() => drop(node)}>{t('Remove')}</Button>,
            ]}
          />
        </Section>
        <Section title={'2. ' + t('Cluster')}>
          <SubmitForm verb={creates ? t('Create and start') : t('Import')} onSubmit={finish}>
            {creates ? (
              <>
                <Input name="name" label={t('Cluster name')} help={t('At most 15 characters.')} />
                <Choice
                  name="transport"
                  label={t('Transport')}
                  options={[
                    ['', t('Multicast')],
                    ['udpu', t('Unicast')],
                  ]}
                />
                <Check name="atBoot" label={t('Start the cluster when a node boots')} on />
                <p>{t('Set up fencing next. Without it, no service fails over by itself.')}</p>
              </>
            ) : (
              <p>{t('Nothing changes on the nodes. You can connect the other nodes later.')}</p>
            )}
          </SubmitForm>
        </Section>
      </div>
    </>
  );
}

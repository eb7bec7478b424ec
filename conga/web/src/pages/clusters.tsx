// All clusters of the console, and the wizards that create or import one.
import { useLayoutEffect, useState } from 'preact/hooks';
import { transports } from '../forms/convert';
import { compareNames, t } from '../i18n';
import { type Problem, problemsOf, serviceState } from '../model/health';
import { api, atNode, inCluster, session } from '../state/api';
import { allClusters, followAll } from '../state/live';
import { go, pageName } from '../state/router';
import { type AgentAddress, type Attributes, type ClusterState } from '../types';
import { ask, Check, Choice, Dialog, Input, SubmitForm } from '../ui/dialog';
import { Button, Filter, Head, type Parent, Section, State, Table, Time, Waiting } from '../ui/parts';

const WORST_FIRST = ['error', 'unknown', 'warn', 'busy', undefined];

const addressOf = (cluster: ClusterState) => '/c/' + encodeURIComponent(cluster.name);

export function Clusters() {
  const [filter, setFilter] = useState('');
  useLayoutEffect(followAll, []);
  const rows = allClusters.value
    ?.map((cluster) => ({ cluster, worst: problemsOf(cluster).slice(0, 2) }))
    .filter(({ cluster, worst }) =>
      [cluster.name, ...worst.map((one) => one.title)].join(' ').toLowerCase().includes(filter),
    )
    .sort(
      (a, b) =>
        WORST_FIRST.indexOf(a.worst[0]?.tone) - WORST_FIRST.indexOf(b.worst[0]?.tone) ||
        compareNames(a.cluster.name, b.cluster.name),
    );
  return (
    <>
      <Head title={t('Clusters')}>
        {!!allClusters.value?.length && <Filter onInput={setFilter} />}
        <Button needs="CREATE" onClick={() => go('/import')}>
          {t('Import a cluster')}
        </Button>
        <Button needs="CREATE" kind="primary" onClick={() => go('/new')}>
          {t('Create a cluster')}
        </Button>
      </Head>
      {rows ? (
        <Table
          heads={[
            t('Name'),
            t('State'),
            t('Votes'),
            t('Nodes'),
            t('Services'),
            t('Version'),
            t('Last change'),
            t('Action'),
          ]}
          items={rows}
          row={summary}
          empty={
            filter
              ? t('Nothing matches the filter.')
              : t('No cluster yet. Start ricci on the nodes, then create or import one.')
          }
        />
      ) : (
        <Waiting />
      )}
    </>
  );
}

function summary({ cluster, worst }: { cluster: ClusterState; worst: Problem[] }) {
  const { name, status } = cluster;
  const share = (some: number, all: number) => (status.node ? `${some} / ${all}` : '');
  const forget = (
    <Dialog
      title={`${t('Forget')}: ${name}`}
      verb={t('Forget')}
      danger
      typed={name}
      onSubmit={() => api('DELETE', '/clusters/' + encodeURIComponent(name))}
    >
      <p>{t('The console drops its drafts and events. The cluster keeps running.')}</p>
    </Dialog>
  );
  return [
    <a href={addressOf(cluster)}>{name}</a>,
    worst.length ? (
      worst.map((one) => (
        <p>
          <State word={one.title} tone={one.tone} />
        </p>
      ))
    ) : (
      <State word="All is well" tone="ok" />
    ),
    status.node && t('{0} ({1} needed)', status.quorum.votes, status.quorum.needed),
    share(status.nodes.filter((node) => node.state === 'member').length, status.nodes.length),
    share(
      status.services.filter((service) => serviceState(status, service) === 'started').length,
      status.services.length,
    ),
    status.configVersion || '',
    <Time ms={cluster.events[0]?.atMs} />,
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
    onEnrolled={(node, agent, atBoot) => api('PUT', atNode(node, `agent?atBoot=${atBoot}`), agent)}
  >
    <p>{t('A new or reinstalled machine receives cluster.conf and the cluster key, and joins as this node.')}</p>
    <Check name="atBoot" label={t('Start the cluster when a node boots')} on />
  </Enrol>
);

export function ClusterWizard() {
  const creates = pageName.value === 'new';
  const [agents, setAgents] = useState<Record<string, AgentAddress>>({});
  const [startLater, setStartLater] = useState(false);
  const drop = (node: string) => setAgents(({ [node]: _, ...others }) => others);
  async function finish({ name, transport, atBoot, fenceAgents }: Attributes) {
    go(
      addressOf(
        await (creates
          ? api<ClusterState>('POST', '/clusters', {
              name,
              transport,
              atBoot: !!atBoot,
              startLater,
              fenceAgents: !!fenceAgents,
              agents,
            })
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
            empty={
              creates
                ? t('Add each machine of the new cluster.')
                : t('Add at least one node, under its name in cluster.conf.')
            }
            row={([node, agent]) => [
              node,
              `${agent.host}:${agent.port}`,
              <Button onClick={() => drop(node)}>{t('Remove')}</Button>,
            ]}
          />
        </Section>
        <Section title={'2. ' + t('Cluster')}>
          <SubmitForm
            verb={creates ? (startLater ? t('Create') : t('Create and start')) : t('Import')}
            onSubmit={finish}
          >
            {creates ? (
              <>
                <Input name="name" label={t('Cluster name')} help={t('At most 15 characters.')} />
                <Choice
                  name="transport"
                  label={t('Transport')}
                  initial="udpu"
                  options={transports().map(([key, text]) => [key || 'udp', text])}
                />
                <Check name="atBoot" label={t('Start the cluster when a node boots')} on />
                <Check name="" label={t('Do not start it yet')} onChange={setStartLater} />
                <Check name="fenceAgents" label={t('Install the fence agents (needs ricci -I)')} />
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

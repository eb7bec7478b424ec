// The machine behind a node: its daemons, hardware and file, and purging it.
import { type ComponentChildren } from 'preact';
import { type Inventory, type MachineFileState } from '../api-types';
import { formatTime, t } from '../i18n';
import { named, nodesOf } from '../model/tree';
import { api, atNode, inCluster } from '../state/api';
import { activeRoot } from '../state/draft';
import { live, nodeStatus } from '../state/live';
import { clusterName, go, link } from '../state/router';
import { ask, Choice, Dialog } from '../ui/dialog';
import { Button, Facts, Loaded, Note, Section, State, Table, Time } from '../ui/parts';
import { OperationButton } from './operations';
import { Loss } from './what-if';

/** Changes whenever the machine may have. */
const revisionOf = (name: string) =>
  JSON.stringify([
    nodeStatus(name),
    live.value?.status.configVersion,
    live.value?.tasks.filter((one) => one.node === name),
  ]);
const formatSize = (bytes: number) =>
  bytes < 2 ** 30 ? `${Math.ceil(bytes / 2 ** 20)} MiB` : `${Math.round(bytes / 2 ** 30)} GiB`;

export const FileVersion = ({ name }: { name: string }) => (
  <Loaded
    from={() => api<MachineFileState>('GET', atNode(name, 'file')).catch(() => undefined)}
    version={revisionOf(name)}
  >
    {(file) =>
      !file ? (
        <State word="unknown" />
      ) : file.active ? (
        <State word={`${t('Version')} ${file.version}`} tone="ok" />
      ) : (
        <State word={t('Version {0}, differs', file.version)} tone="warn" />
      )
    }
  </Loaded>
);

export const Machine = ({ name }: { name: string }) => (
  <Loaded from={() => api<Inventory>('GET', atNode(name, 'inventory'))} version={revisionOf(name)}>
    {(machine) => (
      <div class="halves even">
        <Daemons name={name} daemons={machine.daemons} />
        <Section
          title={t('Machine')}
          action={<a href={link('logs') + '?node=' + encodeURIComponent(name)}>{t('Logs')}</a>}
        >
          <Facts
            rows={[
              ['Quorate', machine.version],
              [t('Booted'), formatTime(machine.bootedAtMs)],
              [t('Load'), machine.load],
              [t('Network'), machine.addresses.map((one) => <p>{one}</p>)],
              [t('Disks'), machine.disks.map((one) => `${one.name} (${formatSize(one.sizeBytes)})`).join(', ')],
              [t('Virtual machines'), machine.virtualMachines.join(', ')],
              [t('Packages'), <Packages name={name} sets={machine.packageSets} />],
            ]}
          />
        </Section>
      </div>
    )}
  </Loaded>
);

function Daemons({ name, daemons }: { name: string; daemons: Inventory['daemons'] }) {
  const boot = daemons.some((one) => one.atBoot)
    ? {
        action: 'boot-off',
        verb: t('Do not start at boot'),
        outcome: t('After a reboot, it stays out of the cluster until you let it join.'),
      }
    : { action: 'boot-on', verb: t('Start at boot'), outcome: t('After a reboot, it joins by itself.') };
  const losses: Record<string, ComponentChildren> = {
    rgmanager: t('Its services move away. It keeps its vote.'),
    fenced: t('This node no longer fences others.'),
    cman: <Loss nodes={[name]} clean />,
  };
  /** Each daemon needs those before it. */
  function operation(index: number) {
    const common = { group: 'daemon' as const, machine: name, subjects: [daemons[index].name] };
    if (index === daemons.findIndex((one) => !one.running))
      return (
        <OperationButton {...common} action="daemon-start" verb={t('Start')} outcome={t('It starts on {0}.', name)} />
      );
    if (index === daemons.findLastIndex((one) => one.running))
      return (
        <OperationButton
          {...common}
          action="daemon-stop"
          verb={t('Stop')}
          outcome={
            <>
              {name}: {losses[daemons[index].name] || t('Nothing moves.')}
            </>
          }
        />
      );
  }
  return (
    <Section title={t('Daemons')} action={<OperationButton group="node" subjects={[name]} {...boot} />}>
      <Table
        heads={[t('Name'), t('State'), t('Start at boot'), t('Since'), t('Action')]}
        items={daemons}
        row={(one, index) => [
          one.name,
          <State word={one.running ? 'started' : 'stopped'} />,
          one.atBoot ? t('yes') : t('no'),
          <Time ms={one.sinceMs} />,
          operation(index),
        ]}
      />
    </Section>
  );
}

function Packages({ name, sets }: { name: string; sets: string[] }) {
  const dialog = (
    <Dialog
      title={`${t('Install packages')}: ${name}`}
      verb={t('Install')}
      onSubmit={({ subject }) => api('POST', atNode(name, 'package-actions'), { action: 'install', subject })}
    >
      <Choice name="subject" label={t('Packages')} options={sets} initial="fence-agents" />
      <p>
        {t('The newest versions come from the repositories of that machine. A package may restart its own daemons.')}
      </p>
    </Dialog>
  );
  return sets.length ? (
    <Button needs="MEMBERSHIP" onClick={() => ask(dialog)}>
      {t('Install packages')}…
    </Button>
  ) : (
    <span class="muted">{t('To install them from here, start ricci with -I.')}</span>
  );
}

function PurgeButton({
  verb,
  subject,
  nodes,
  onSubmit,
}: {
  verb: string;
  subject: string;
  nodes: string[];
  onSubmit: () => unknown;
}) {
  const question = (
    <Dialog title={`${verb}: ${subject}`} verb={verb} danger typed={subject} onSubmit={onSubmit}>
      <p>
        {t(
          'cluster.conf, its earlier versions and the cluster key are deleted from {0}. This cannot be undone.',
          nodes.join(', '),
        )}
      </p>
      <p>{t('The cluster no longer starts there at boot, and this console loses its access.')}</p>
    </Dialog>
  );
  return (
    <Button kind="danger" needs="PURGE" onClick={() => ask(question)}>
      {verb}…
    </Button>
  );
}

export const DeleteClusterButton = () => (
  <PurgeButton
    verb={t('Delete cluster')}
    subject={clusterName.value}
    nodes={Object.keys(live.value!.agents)}
    onSubmit={() => api('POST', inCluster('/purge')).then(() => go('/'))}
  />
);

/** The machines that the console is connected to, but that are no longer nodes. */
export function RemovedMachines() {
  const removed = Object.keys(live.value?.agents ?? {}).filter((name) => !named(nodesOf(activeRoot()), name));
  return (
    <>
      {removed.map((name) => (
        <Note
          tone="warn"
          action={
            <div class="actions">
              <Button needs="MEMBERSHIP" onClick={() => api('DELETE', atNode(name, 'agent'))}>
                {t('Forget')}
              </Button>
              <PurgeButton
                verb={t('Purge')}
                subject={name}
                nodes={[name]}
                onSubmit={() => api('POST', atNode(name, 'purge'))}
              />
            </div>
          }
        >
          {t('{0} is no longer a node, but its machine still has the cluster key.', name)}
        </Note>
      ))}
    </>
  );
}

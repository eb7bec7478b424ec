// The editor's view of the cluster that runs on its machine, with the actions on services.
import { useLayoutEffect } from 'preact/hooks';
import { t } from '../i18n';
import { api } from '../state/api';
import { heardAt, live } from '../state/live';
import { type Status } from '../types';
import { Head, Section, State, Table, Waiting } from '../ui/parts';
import { Votes } from './votes';
import { RunningServices } from './running';

const RETRY_MS = 2000;

interface Poll {
  tag: string;
  changed: Status[];
}

/** Only while this page is open: the other pages show the file, which may be that of another cluster. */
function followNode() {
  let stopped = false;
  async function poll(known: string) {
    const answer = await api<Poll>('GET', '/status?tag=' + known).catch(() => undefined);
    if (stopped) return;
    if (!answer) return void setTimeout(poll, RETRY_MS, '');
    heardAt.value = Date.now();
    for (const status of answer.changed) {
      const tasks = status.tasks.map((task) => ({ node: status.node, task }));
      live.value = {
        name: status.cluster,
        status,
        tasks,
        agents: {},
        events: [],
        problems: [],
        verdict: 'unknown',
        atMs: Date.now(),
      };
    }
    poll(answer.tag);
  }
  poll('');
  return () => {
    stopped = true;
    live.value = undefined;
  };
}

export function Management() {
  useLayoutEffect(followNode, []);
  const status = live.value?.status;
  if (!status) return <Waiting />;
  if (!status.node)
    return <Head title={t('Management')} lead={t('This machine is not a member of a running cluster.')} />;
  return (
    <>
      <Head
        title={t('Management')}
        lead={t('The running cluster {0}, seen from {1}. Actions take effect at once.', status.cluster, status.node)}
      />
      <div class="stack">
        <RunningServices {...live.value!} />
        <div class="halves even">
          <Section title={t('Nodes')}>
            <Table
              heads={[t('Name'), t('Node id'), t('State')]}
              items={status.nodes}
              row={(node) => [node.name, node.id, <State word={node.state} />]}
            />
          </Section>
          <Votes status={status} />
        </div>
      </div>
    </>
  );
}

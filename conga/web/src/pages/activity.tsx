// Events as lanes and as a table, the tasks of all users, and the nodes' logs.
import { useState } from 'preact/hooks';
import { formatTime, t } from '../i18n';
import { toneOf } from '../model/health';
import { shortName } from '../model/tree';
import { api, inCluster } from '../state/api';
import { live } from '../state/live';
import { type ClusterEvent, type Task } from '../types';
import { Button, Filter, Head, Loaded, Section, State, Table, Time } from '../ui/parts';

const MOST_LANES = 24;

const subjectOf = (event: ClusterEvent) =>
  shortName(event.subject) || (event.kind === 'config' ? t('Configuration') : t('Quorum'));

export const describeTask = ({ operation }: Task) =>
  [t(operation.action), shortName(operation.subject), operation.target && '→ ' + operation.target].join(' ');

export const EventTable = ({ events }: { events: ClusterEvent[] }) => (
  <Table
    heads={[t('Time'), t('Subject'), t('State'), t('Node')]}
    items={events}
    row={(event) => [
      <Time ms={event.atMs} />,
      subjectOf(event),
      event.kind === 'config' ? `${t('Version')} ${event.state}` : <State word={event.state} />,
      event.node,
    ]}
  />
);

function Lanes({ events }: { events: ClusterEvent[] }) {
  const states = events.filter((event) => event.kind !== 'config').reverse();
  if (!states.length) return null;
  const start = states[0].atMs;
  const end = Math.max(Date.now(), states.at(-1)!.atMs + 1000);
  const percent = (ms: number) => (100 * ms) / (end - start) + '%';
  const lane = (subject: string) =>
    states
      .filter((event) => subjectOf(event) === subject)
      .map((event, index, all) => (
        <rect
          class={toneOf(event.state)}
          x={percent(event.atMs - start)}
          width={percent(Math.max(0, (all[index + 1]?.atMs ?? end) - event.atMs))}
          height="100%"
        >
          <title>{`${formatTime(event.atMs)} ${t(event.state)} ${event.node}`}</title>
        </rect>
      ));
  return (
    <div class="lanes" role="img" aria-label={t('Timeline. The table below has the same events.')}>
      {[...new Set(states.map(subjectOf))].slice(0, MOST_LANES).map((subject) => (
        <>
          <span>{subject}</span>
          <svg>{lane(subject)}</svg>
        </>
      ))}
      <span />
      <div class="ends">
        <Time ms={start} />
        <Time ms={end} />
      </div>
    </div>
  );
}

export function Activity() {
  const [filter, setFilter] = useState('');
  return (
    <>
      <Head title={t('Activity')} lead={t('What the console has seen while it was running.')}>
        <Filter onInput={setFilter} />
      </Head>
      <Loaded from={() => api<ClusterEvent[]>('GET', inCluster('/events'))} version={live.value?.events[0]?.atMs}>
        {(all) => {
          const events = all.filter((event) => subjectOf(event).toLowerCase().includes(filter));
          return (
            <>
              <Lanes events={events} />
              <div class="halves even">
                <Section title={t('Events')}>
                  <EventTable events={events} />
                </Section>
                <Section title={t('Tasks')}>
                  <Table
                    heads={[t('Time'), t('Action'), t('User'), t('State')]}
                    items={live.value?.tasks ?? []}
                    row={({ task }) => [
                      <Time ms={task.atMs} />,
                      <details>
                        <summary>{describeTask(task)}</summary>
                        <pre>{task.output}</pre>
                      </details>,
                      task.by,
                      <State word={task.state} />,
                    ]}
                  />
                </Section>
              </div>
            </>
          );
        }}
      </Loaded>
    </>
  );
}

/** Lines as time, node and message, newest first. */
export async function loadLogs(nodes: string[]) {
  const logs = await Promise.all(
    nodes.map((node) => api<string[]>('GET', inCluster(`/nodes/${encodeURIComponent(node)}/log`))),
  );
  return logs
    .flatMap((lines, index) => lines.map((line) => [line.slice(0, 23), nodes[index], line.slice(24)]))
    .sort()
    .reverse();
}

export function Logs() {
  const [filter, setFilter] = useState('');
  const agents = live.value?.agents ?? {};
  const nodes = Object.keys(agents).filter((node) => !agents[node]);
  return (
    <Loaded from={() => loadLogs(nodes)} version={nodes.join() + live.value?.events[0]?.atMs}>
      {(lines, reload) => (
        <>
          <Head title={t('Logs')} lead={t('The latest lines of the nodes that answer, by their own clocks.')}>
            <Filter onInput={setFilter} />
            <Button onClick={reload}>{t('Refresh')}</Button>
          </Head>
          <Table
            heads={[t('Time'), t('Node'), t('Message')]}
            items={lines.filter((line) => line.join(' ').toLowerCase().includes(filter))}
            row={([time, node, message]) => [
              <span class="time">{time}</span>,
              node,
              <code class={/^\S+ (WARN|ERROR)/.test(message) ? 'loud' : undefined}>{message}</code>,
            ]}
          />
        </>
      )}
    </Loaded>
  );
}

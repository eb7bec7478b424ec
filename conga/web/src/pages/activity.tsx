// Events as lanes and as a table, and the tasks of all users.
import { formatTime, t } from '../i18n';
import { availability, clipEvents, failuresAndMoves } from '../model/events';
import { toneOf } from '../model/health';
import { shortName } from '../model/tree';
import { api, inCluster } from '../state/api';
import { live } from '../state/live';
import { clusterName, link, useQuery } from '../state/router';
import { type ClusterEvent, type Task } from '../types';
import { Check, Choice } from '../ui/dialog';
import { Filter, Head, Loaded, Section, State, Table, Time, useOptional } from '../ui/parts';
import { describeCommand } from './command';

const MOST_LANES = 24;
const HOUR_MS = 3_600_000;

const loadEvents = () => api<ClusterEvent[]>('GET', inCluster('/events'));

const subjectOf = (event: ClusterEvent) =>
  shortName(event.subject) || (event.kind === 'config' ? t('Configuration') : t('Quorum'));

export const describeTask = ({ operation, command }: Task) =>
  command.length
    ? describeCommand(command)
    : [t(operation.action), shortName(operation.subject), operation.target && '→ ' + operation.target].join(' ');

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

function Lanes({ events, label }: { events: ClusterEvent[]; label: string }) {
  const states = events.filter((event) => event.kind !== 'config').reverse();
  if (!states.length) return null;
  const start = states[0].atMs;
  const end = Math.max(Date.now(), states.at(-1)!.atMs + 1000);
  const words = [...new Set(states.map((event) => event.state))];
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
    <div class="lanes" role="img" aria-label={label}>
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
      <span />
      <div class="legend">
        {[...new Set(words.map(toneOf))].map((tone) => (
          <span>
            <svg>
              <rect class={tone} width="100%" height="100%" />
            </svg>
            {words
              .filter((word) => toneOf(word) === tone)
              .map((word) => t(word))
              .join(', ')}
          </span>
        ))}
      </div>
    </div>
  );
}

export function ServiceHistory({ name }: { name: string }) {
  const all = useOptional(loadEvents, live.value?.events[0]?.atMs) ?? [];
  const events = clipEvents(
    all.filter((event) => event.subject === name),
    Date.now() - 30 * 24 * HOUR_MS,
  );
  const share = availability(events, Date.now());
  return events.length ? (
    <Section
      title={t('Activity')}
      action={
        <a href={link('activity') + '?filter=' + encodeURIComponent(shortName(name).toLowerCase())}>
          {t('All activity')}
        </a>
      }
    >
      <Lanes label={t('Activity')} events={events} />
      {share >= 0 && (
        <p>
          {t(
            'As far as the console saw, it ran {0} % of the time in which it was enabled.',
            Math.floor(share * 10_000) / 100,
          )}
        </p>
      )}
    </Section>
  ) : null;
}

export function Activity() {
  const [filter, setFilter] = useQuery('filter');
  const [hours, setHours] = useQuery('hours');
  const [only, setOnly] = useQuery('only');
  const fromMs = Number(hours) ? Date.now() - Number(hours) * HOUR_MS : 0;
  return (
    <>
      <Head title={t('Activity')} lead={t('What the console has seen while it was running.')}>
        <a class="button" href={'/api/v1' + inCluster('/events')} download={clusterName.value + '-events.json'}>
          {t('Export {0}', 'JSON')}
        </a>
      </Head>
      <div class="filters">
        <Choice
          name=""
          label={t('Period')}
          initial={hours}
          onChange={setHours}
          options={[
            ['', t('all')],
            ['1', t('last hour')],
            ['24', t('last day')],
            ['168', t('last week')],
          ]}
        />
        <Filter value={filter} onInput={setFilter} />
        <Check
          name=""
          label={t('Failures and moves only')}
          on={!!only}
          onChange={(on) => setOnly(on ? 'failures' : '')}
        />
      </div>
      <Loaded from={loadEvents} version={live.value?.events[0]?.atMs}>
        {(all) => {
          const events = all.filter((event) => subjectOf(event).toLowerCase().includes(filter));
          return (
            <>
              <Lanes label={t('Timeline. The table below has the same events.')} events={clipEvents(events, fromMs)} />
              <div class="halves even">
                <Section title={t('Events')}>
                  <EventTable
                    events={(only ? failuresAndMoves(events) : events).filter((event) => event.atMs >= fromMs)}
                  />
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

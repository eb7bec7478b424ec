// The state of the cluster in a sentence, what is wrong, and the board of services and nodes.
import { computed } from '@preact/signals';
import { formatTime, t } from '../i18n';
import { type Problem, problemsOf, serviceState, toneOf } from '../model/health';
import { may } from '../state/api';
import { activeRoot } from '../state/draft';
import { isStale, live, now, pollRound } from '../state/live';
import { link } from '../state/router';
import { type Status } from '../types';
import { Age, Facts, Icon, Loaded, Note, Section, useOptional, Waiting } from '../ui/parts';
import { EventTable } from './activity';
import { Board } from './board';
import { LostNodeActions } from './fencing';
import { loadVersions } from './history';
import { loadLogs } from './logs';

const MOST_PROBLEMS = 8;

export const problems = computed(() => (live.value ? problemsOf(live.value, activeRoot()) : []));

export function Overview() {
  if (!live.value) return <Waiting />;
  const { status, events } = live.value;
  const [worst] = problems.value;
  const running = status.services.filter((service) => serviceState(status, service) === 'started').length;
  const members = status.nodes.filter((node) => node.state === 'member').length;
  const tone = isStale.value ? 'unknown' : (worst?.tone ?? 'ok');
  return (
    <>
      {tone === 'error' ? (
        <Alarm worst={worst} />
      ) : (
        <div class={'calm ' + tone}>
          <Icon name={tone} />
          <div>
            <h1>{isStale.value ? t('The state is unknown') : (worst?.title ?? t('All is well'))}</h1>
            {status.node && (
              <p class="lead">
                {t(
                  'Services running: {0} of {1}. Nodes in the cluster: {2} of {3}.',
                  running,
                  status.services.length,
                  members,
                  status.nodes.length,
                )}
              </p>
            )}
          </div>
        </div>
      )}
      <div class="split">
        <div class="stack">
          {worst && tone !== 'error' && (
            <div class="rows">
              {problems.value.slice(0, MOST_PROBLEMS).map((problem) => (
                <Note tone={problem.tone}>
                  <Advice {...problem} />
                </Note>
              ))}
            </div>
          )}
          {status.node && <Board status={status} />}
          {tone !== 'error' && (
            <Section title={t('Recent activity')} action={<a href={link('activity')}>{t('All activity')}</a>}>
              <EventTable events={events.slice(0, 10)} />
            </Section>
          )}
        </div>
        {status.node && (
          <div class="stack">
            <Votes status={status} />
            <ActiveVersion status={status} />
          </div>
        )}
      </div>
    </>
  );
}

function ActiveVersion({ status }: { status: Status }) {
  const latest = useOptional(loadVersions, status.configVersion)?.[0];
  return (
    <Section title={t('Configuration')}>
      <Facts
        rows={[
          [t('Version'), <a href={link('history')}>{status.configVersion}</a>],
          [
            t('Last change'),
            latest && (
              <>
                {latest.by} <Age ms={latest.atMs} />
              </>
            ),
          ],
          [t('Seen from'), status.node],
        ]}
      />
    </Section>
  );
}

const Advice = ({ title, advice, page }: Problem) => (
  <>
    <a href={link(...page)}>
      <b>{title}</b>
    </a>
    <p>{advice}</p>
  </>
);

function Clock({ sinceMs }: { sinceMs: number }) {
  const seconds = Math.max(0, Math.floor((now.value - sinceMs) / 1000));
  const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60].map((part) =>
    String(Math.floor(part)).padStart(2, '0'),
  );
  return (
    <p class="clock">
      <b>{parts.join(':').replace(/^00:0?/, '')}</b>
      <span>{t('since {0}', formatTime(sinceMs))}</span>
    </p>
  );
}

function Alarm({ worst }: { worst: Problem }) {
  const others = problems.value.filter((problem) => problem.tone === 'error').slice(1, 4);
  return (
    <div class="alarm">
      <div class="alarm-head">
        <Icon name="error" />
        <div role="alert">
          <h1>{worst.title}</h1>
          <p>{others.map((problem) => problem.title).join(' · ')}</p>
        </div>
        {!!worst.sinceMs && <Clock sinceMs={worst.sinceMs} />}
      </div>
      <div class="alarm-body">
        <Section title={t('What is happening')}>
          <EventTable events={live.value!.events.slice(0, 3)} />
          {may('LOGS') && <FencingProgress />}
        </Section>
        <Section title={t('What you can do')}>
          <ol class="todo">
            {problems.value.slice(0, MOST_PROBLEMS).map((problem) => (
              <li>
                <Advice {...problem} />
                {problem.lostNode && <LostNodeActions name={problem.lostNode} />}
              </li>
            ))}
          </ol>
        </Section>
      </div>
    </div>
  );
}

/** Older lines, such as the success of an earlier fencing, would mislead. */
function sinceLastFailure(lines: string[][]) {
  return lines.slice(0, lines.findIndex(([, , text]) => /^cmand .*epoch .* failed/.test(text)) + 1);
}

/** What fenced has logged about the lost nodes. Any member may be the one that fences. */
function FencingProgress() {
  const { nodes } = live.value!.status;
  const lost = nodes.filter((node) => node.state === 'lost');
  const members = nodes.filter((node) => node.state === 'member' && live.value!.agents[node.name] === '');
  return lost.length ? (
    <Loaded from={() => loadLogs(members.map((node) => node.name))} version={pollRound.value}>
      {(lines) =>
        sinceLastFailure(lines)
          .filter(([, , text]) => text.startsWith('fenced ') && lost.some((node) => text.includes(node.name)))
          .slice(0, 4)
          .map(([time, , text]) => (
            <p class="finding">
              <code>
                {time.slice(0, 19)} {text}
              </code>
            </p>
          ))
      }
    </Loaded>
  ) : null;
}

export function Votes({ status: { quorum, nodes } }: { status: Status }) {
  return (
    <Section title={t('Quorum')}>
      <ul class="votes">
        {nodes.map((node) => (
          <li class={toneOf(node.state)}>
            <Icon name={toneOf(node.state)} />
            {node.name}
          </li>
        ))}
      </ul>
      <p>
        {t('Votes: {0} present, {1} needed.', quorum.votes, quorum.needed)}{' '}
        {quorum.votes === quorum.needed && <b>{t('No node to spare.')}</b>}
        {quorum.votes > quorum.needed && t('It can lose {0} more.', quorum.votes - quorum.needed)}
      </p>
      {quorum.deviceVotes > 0 && <p>{t('Votes of the quorum disk: {0}.', quorum.deviceVotes)}</p>}
    </Section>
  );
}

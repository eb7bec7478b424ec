// The state of the cluster in a sentence, what is wrong, and the board of services and nodes.
import { useRef } from 'preact/hooks';
import { formatTime, t } from '../i18n';
import { isAlarm, isUndriven, openWalk, type Problem, problemsOf, serviceState } from '../model/health';
import { isStale, live, now } from '../state/live';
import { link } from '../state/router';
import { loadVersions } from '../state/versions';
import { type Status } from '../types';
import { Age, Facts, Icon, Note, Section, useOptional, usePaging, Waiting } from '../ui/parts';
import { Board } from './board';
import { CommandButton } from './command';
import { EventTable } from './events';
import { Later } from './later';
import { Cause, Causes, Explained, problems, Remedy } from './problems';
import { StartNote } from './start-offer';
import { Votes } from './votes';
import { WaysOut } from './ways-out';

const MOST_PROBLEMS = 8;
/** More would push the board off a laptop's screen. */
const PROBLEMS_IN_ALARM = 2;

/** A board with more nodes gets the whole width. */
const NODES_BESIDE_RAIL = 3;

/** A drill or patch has no driver for a few seconds at its start, and whenever it passes to another member. */
const HANDOVER_MS = 30_000;

/** The headline while a drill or patch goes its normal way. The warnings that it causes are listed below that. */
function useWalkHeadline() {
  const drivenMs = useRef(0);
  const state = live.value;
  if (!state) return undefined;
  if (!isUndriven(state)) drivenMs.current = Infinity;
  else drivenMs.current = Math.min(drivenMs.current, now.peek());
  const walk = openWalk(state);
  if (!walk || (isUndriven(state) && now.value - drivenMs.current > HANDOVER_MS)) return undefined;
  return walk.names[0].startsWith('drill') ? t('A drill is running') : t('A patch is running');
}

export function Overview() {
  const walking = useWalkHeadline();
  const [shown, more] = usePaging(
    problems.value.filter((one) => !walking || one.kind !== 'walk-unfinished'),
    MOST_PROBLEMS,
  );
  if (!live.value) return <Waiting />;
  const { status, events } = live.value;
  const [worst] = problems.value;
  const running = status.services.filter((service) => serviceState(status, service) === 'started').length;
  const ordered = status.services.filter(
    ({ name, state }) =>
      state === 'disabled' && !problems.value.some((one) => one.kind === 'service-given-up' && one.subject === name),
  ).length;
  const members = status.nodes.filter((node) => node.state === 'member').length;
  const tone = isStale.value ? 'unknown' : walking ? 'busy' : (worst?.tone ?? 'ok');
  const alarm = !isStale.value && worst && isAlarm(worst);
  return (
    <>
      {alarm ? (
        <Alarm worst={worst} />
      ) : (
        <div class={'calm ' + tone}>
          <Icon name={tone} />
          <div>
            <h1>{isStale.value ? t('The state is unknown') : (walking ?? worst?.title ?? t('All is well'))}</h1>
            {status.node && (
              <p class="lead">
                {t(
                  'Services running: {0} of {1}. Nodes in the cluster: {2} of {3}.',
                  running,
                  status.services.length - ordered,
                  members,
                  status.nodes.length,
                )}{' '}
                {ordered > 0 && t('Stopped by an order: {0}.', ordered)}
              </p>
            )}
          </div>
        </div>
      )}
      <div class={status.nodes.length > NODES_BESIDE_RAIL ? 'split stacked' : 'split'}>
        <div class="stack">
          {openWalk(live.value) && <Later part="OpenWalkProgress" />}
          {shown.length > 0 && !alarm && (
            <div class="rows">
              {shown.map((problem) => (
                <Note tone={problem.tone} action={<CommandButton commands={[problem.command]} />}>
                  <Advice {...problem} />
                </Note>
              ))}
              {more}
            </div>
          )}
          {!alarm && <StartNote />}
          {status.node && <Board status={status} />}
          {!alarm && <Later part="LatestFault" />}
          {!alarm && (
            <Section title={t('Recent activity')} action={<a href={link('activity')}>{t('All activity')}</a>}>
              <EventTable events={events.slice(0, 10)} />
            </Section>
          )}
        </div>
        {status.node && (
          <div class="stack">
            <Votes status={status} />
            <ActiveVersion status={status} />
            <Notices all={problemsOf(live.value, true)} />
          </div>
        )}
      </div>
    </>
  );
}

/** The rest of the report of `quorate check`. */
function Notices({ all }: { all: Problem[] }) {
  const [shown, more] = usePaging(all, MOST_PROBLEMS);
  return all.length ? (
    <Section title={t('Worth knowing')}>
      <ul class="todo">
        {shown.map((one) => (
          <li>
            <a href={link(...one.page)}>{one.title}</a>
            <Cause text={one.cause} />
            <p class="help">
              {one.acceptedUntilMs ? (
                <>
                  {t('Accepted until {0}:', formatTime(one.acceptedUntilMs))} <code>{one.acceptedReason}</code>
                </>
              ) : (
                <Remedy text={one.remedy} />
              )}
            </p>
            <CommandButton commands={[one.command]} />
          </li>
        ))}
      </ul>
      {more}
      {all.some((one) => one.page[0] === 'drills') && (
        <a class="button gap-top" href={link('drills')}>
          {t('Go to the drills')}
        </a>
      )}
    </Section>
  ) : null;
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

const Advice = (problem: Problem & { hasCauses?: boolean }) => (
  <>
    <a href={link(...problem.page)}>
      <b>{problem.title}</b>
    </a>
    <Explained {...problem} />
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
  const [shown, more] = usePaging(problems.value, PROBLEMS_IN_ALARM);
  const others = problems.value.filter(isAlarm).slice(1, 4);
  return (
    <div class="alarm">
      <div class="alarm-head">
        <Icon name={worst.tone} />
        <div role="alert">
          <h1>{worst.title}</h1>
          <p>{others.map((problem) => problem.title).join(' · ')}</p>
        </div>
        {!!worst.sinceMs && <Clock sinceMs={worst.sinceMs} />}
      </div>
      <div class="alarm-body">
        <Section title={t('What is happening')}>
          {worst.failures.length ? <Causes {...worst} /> : <EventTable events={live.value!.events.slice(0, 3)} />}
        </Section>
        <Section title={t('What you can do')}>
          <ol class="todo">
            {shown.map((problem) => (
              <li>
                <Advice {...problem} hasCauses={problem !== worst || !worst.failures.length} />
                <WaysOut {...problem} />
              </li>
            ))}
          </ol>
          {more}
        </Section>
      </div>
    </div>
  );
}

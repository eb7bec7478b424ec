// One drill or patch: its progress while it runs, and its report afterwards.
import { type Walk, type WalkSummary } from '../api-types';
import { formatDuration, formatTime, t, translateMessage } from '../i18n';
import { isUndriven } from '../model/health';
import { stepText, walkLanes, walkState, walkTitle } from '../model/walks';
import { api, inCluster } from '../state/api';
import { live, nodeStatus } from '../state/live';
import { link } from '../state/router';
import { useWalk, useWalks } from '../state/walks';
import { ask, Dialog } from '../ui/dialog';
import { Lanes } from '../ui/lanes';
import { Button, Facts, Head, Note, type Parent, Section, State, Table, Time, Waiting } from '../ui/parts';
import { CommandButton } from './command';
import { Outages } from './outages';

const LEAST_MS = 1000;

/** A sentence of the server. One that has no translation is marked as a quotation. */
export function Said({ text }: { text: string }) {
  const own = translateMessage(text);
  return own === text && document.documentElement.lang !== 'en' ? <code>{text}</code> : <>{own}</>;
}

function AbortButton({ of: { id, mode, state } }: { of: WalkSummary }) {
  const question = (
    <Dialog
      title={t('{0}: {1}', t('Abort'), walkTitle(mode))}
      verb={t('Abort')}
      danger
      onSubmit={() => api('POST', inCluster(`/walks/${id}/abort`), {})}
    >
      <p>
        {mode.startsWith('patch')
          ? t(
              'The command that runs now is ended, and no further node is patched. A node whose command or reboot is cut short stays drained.',
            )
          : t(
              'No further step is taken. The services are put back, which interrupts them once more. A fencing that has begun ends first.',
            )}
      </p>
      <p class="muted">
        {t('In a shell:')} <code>quorate drill --abort</code>
      </p>
    </Dialog>
  );
  return state === 'running' ? (
    <Button needs={mode === 'services' ? 'SERVICE' : 'NODE'} kind="danger" onClick={() => ask(question)}>
      {t('Abort')}…
    </Button>
  ) : null;
}

function Progress({ of: { summary, steps, waiting }, children }: Parent & { of: Walk }) {
  const at = steps.findLastIndex((one) => one.state === 'running');
  const cleansUp = summary.state === 'cleaning-up';
  return (
    <Note tone="busy" action={<AbortButton of={summary} />}>
      <div class="rows">
        <p aria-live="polite">
          <b>
            {at >= 0
              ? t('Step {0} of {1}: {2}', at + 1, steps.length, stepText(steps[at]))
              : t('Steps done: {0} of {1}', summary.stepsEnded, steps.length)}
          </b>
        </p>
        <div>
          <progress aria-label={t('Progress')} max={steps.length} value={summary.stepsEnded} />
        </div>
        {cleansUp && <p>{t('It takes back what it has changed.')}</p>}
        {live.value && isUndriven(live.value) && <p>{t('It waits for a member to take it over.')}</p>}
        {waiting && (
          <p class="cause">
            <code>{waiting.replace(/^quorate: /, '')}</code>
          </p>
        )}
        {children}
      </div>
    </Note>
  );
}

/** The progress of an open walk, on a page that is about something else. */
export function WalkProgress({ id }: { id: number }) {
  const { data } = useWalk(id);
  return data && !data.summary.endedMs ? (
    <Progress of={data}>
      <a href={link('drills', String(id))}>{t('Show all steps')}</a>
    </Progress>
  ) : null;
}

/** For the overview. */
export function OpenWalkProgress() {
  const open = useWalks().data?.all.find((one) => !one.endedMs);
  return open ? <WalkProgress key={open.id} id={open.id} /> : null;
}

/** What a person still has to know or do. */
function Aftermath({ of: { summary, steps, drained } }: { of: Walk }) {
  return (
    <>
      {steps.map(
        (one, at) =>
          one.state === 'failed' && (
            <Note tone="error">
              <b>{t('Step {0} has failed: {1}', at + 1, stepText(one))}</b>
              {one.detail && (
                <pre>
                  <code>{one.detail}</code>
                </pre>
              )}
            </Note>
          ),
      )}
      {summary.endedMs > 0 && nodeStatus(drained)?.maintenance && (
        <Note tone="warn" action={<CommandButton commands={[['node', 'resume', drained]]} />}>
          {t('{0} was left drained. End the drain when the node is fit for services.', drained)}
        </Note>
      )}
    </>
  );
}

function Steps({ of: { summary, steps } }: { of: Walk }) {
  const isAhead = (state: string) => state === 'not-taken' && summary.state === 'running';
  return (
    <Section title={t('Steps')}>
      <Table
        heads={[t('Step'), t('Result'), t('Duration'), t('Longest outage'), t('Detail')]}
        items={steps}
        row={(one, at) => [
          `${at + 1}. ${stepText(one)}`,
          isAhead(one.state) ? <span class="muted">{t('planned')}</span> : <State {...walkState(one.state)} />,
          one.beganMs && one.endedMs ? formatDuration(one.endedMs - one.beganMs) : '',
          one.beganMs && one.outageMs > 0 ? formatDuration(one.outageMs) : '',
          one.detail && <Said text={one.detail} />,
        ]}
      />
    </Section>
  );
}

function Report({ of }: { of: Walk }) {
  const { id, endedMs, command, by } = of.summary;
  const toMs = Math.max(endedMs || of.atMs, id + LEAST_MS);
  const lanes = walkLanes(of, toMs);
  return (
    <>
      {!endedMs && <Progress of={of} />}
      <Aftermath of={of} />
      <Outages all={of.outages} />
      {lanes.length > 0 && (
        <Section title={t('Timeline')}>
          <Lanes
            label={t('Timeline. The table below has the same events.')}
            {...{ lanes, toMs }}
            fromMs={id}
            zeroMs={id}
          />
        </Section>
      )}
      <Steps of={of} />
      {of.events.length > 0 && (
        <Section title={t('Events')}>
          <Table
            heads={[t('Time'), t('What happened')]}
            items={of.events}
            row={(one) => [<Time ms={one.atMs} />, <Said text={one.text} />]}
          />
        </Section>
      )}
      <section>
        <Facts
          rows={[
            [t('Command'), <code>quorate {command}</code>],
            [t('User'), by],
            [t('Duration'), formatDuration(toMs - id)],
          ]}
        />
        {!of.details && <p class="help">{t('Errors and users are shown to those who may read the logs.')}</p>}
      </section>
    </>
  );
}

export function WalkPage({ id }: { id: string }) {
  const { data, failure } = useWalk(encodeURIComponent(id));
  const summary = data?.summary;
  return (
    <>
      <Head
        title={summary ? walkTitle(summary.mode) : t('Drills')}
        lead={summary && formatTime(summary.id)}
        state={summary && walkState(summary.state).word}
        tone={summary && walkState(summary.state).tone}
      >
        <a href={link('drills')}>{t('All drills and patches')}</a>
      </Head>
      <div class="stack">
        {failure && (
          <Note tone={data ? 'unknown' : 'error'}>
            {data && t('This may be out of date. The cluster goes on without the console.')} {failure.message}
          </Note>
        )}
        {data ? <Report of={data} /> : !failure && <Waiting />}
      </div>
    </>
  );
}

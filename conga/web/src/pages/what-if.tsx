// Predictions of failures: in a line, and in a dialog with every service.
import { useState } from 'preact/hooks';
import { type Impact, type Outcome, type Prediction } from '../api-types';
import { t } from '../i18n';
import { nameOf, nodesOf, shortName } from '../model/tree';
import { quorumDiskOf } from '../model/votes';
import { activeRoot, draft, draftRoot } from '../state/draft';
import { nodeStatus } from '../state/live';
import { useForecast } from '../state/what-if';
import { type Tree } from '../types';
import { Check, Dialog } from '../ui/dialog';
import { Button, Note, State, usePaging, Waiting } from '../ui/parts';

const MOST_NAMES = 3;
const VERDICT_TONES = { ok: 'ok', warning: 'warn', critical: 'error', unknown: 'unknown' };
/** In the order of the list. */
const FATE_TONES = {
  stops: 'error',
  waits: 'error',
  unknown: 'unknown',
  down: 'warn',
  moves: 'ok',
  starts: 'ok',
  stays: 'ok',
  disabled: 'off',
};

export const few = (names: string[]) =>
  names.slice(0, MOST_NAMES).join(', ') + (names.length > MOST_NAMES ? ` +${names.length - MOST_NAMES}` : '');

function summary({ verdict, votes, unfenced, services }: Prediction) {
  const named = (fate: string) => services.filter((one) => one.fate === fate).map((one) => shortName(one.service));
  if (!votes.quorate) {
    return named('stays').length
      ? t('Quorum is lost: all services stop but {0}.', few(named('stays')))
      : t('Quorum is lost: all services stop.');
  }
  const [stops, waits, moves, starts, down] = ['stops', 'waits', 'moves', 'starts', 'down'].map(named);
  const sentences = [
    stops.length && t('Goes down: {0}.', few(stops)),
    waits.length && t('Waits for fencing: {0}.', few(waits)),
    unfenced.length && !waits.length && t('{0} is not fenced.', few(unfenced.map((one) => one.node))),
    verdict === 'unknown' && t('The outcome is unknown.'),
    moves.length && t('Moves: {0}.', few(moves)),
    starts.length && t('Starts: {0}.', few(starts)),
    down.length && t('Not recovered: {0}.', few(down)),
  ];
  return sentences.filter(Boolean).join(' ') || t('Nothing moves.');
}

export const Verdict = ({ of }: { of: Prediction }) => <State word={summary(of)} tone={VERDICT_TONES[of.verdict]} />;

export const Unanswered = ({ error }: { error?: Error }) => (
  <State
    tone={error ? 'unknown' : 'busy'}
    word={error ? `${t('The outcome is unknown.')} ${error.message}` : t('Predicting the effect…')}
  />
);

/** The effect of losing nodes, in a line. With `clean`, they leave. */
export function Loss({ nodes, clean }: { nodes: string[]; clean?: boolean }) {
  const down = nodes.filter((name) => nodeStatus(name)?.state === 'member');
  const { forecast, error } = useForecast(down.length ? { down, clean } : undefined);
  if (!down.length) return <>{t('Nothing moves.')}</>;
  return (
    <span class="loss" aria-live="polite">
      {forecast ? <Verdict of={forecast.predictions[0]} /> : <Unanswered error={error} />}
    </span>
  );
}

/** The services that run now, and would not afterwards. */
export const strandedBy = ({ services }: Impact) =>
  services.filter((one) => one.interrupts && one.kind === 'stopped').map((one) => one.name);

/** Keeps its form from being sent until the user has accepted that these services go down. */
export const Stranding = ({ services }: { services: string[] }) =>
  services.length ? (
    <Check
      key={services.join()}
      name=""
      label={t('I accept that these services go down: {0}', few(services.map(shortName)))}
      required
    />
  ) : null;

/** Check boxes for what can still fail in a configuration, and what is ticked. */
export function useFailures(root: Tree | undefined, first: string[] = []) {
  const [ticked, setTicked] = useState(first);
  const [diskTicked, setDiskTicked] = useState(false);
  const names = nodesOf(root)
    .map(nameOf)
    .filter((name) => (nodeStatus(name)?.state ?? 'member') === 'member');
  const tick = (name: string, on: boolean) => setTicked(on ? [...ticked, name] : ticked.filter((one) => one !== name));
  const boxes = (
    <fieldset>
      <legend class="label">{t('Suppose these fail')}</legend>
      <div class="choices">
        {names.map((name) => (
          <Check key={name} name="" label={name} on={ticked.includes(name)} onChange={(on) => tick(name, on)} />
        ))}
        {quorumDiskOf(root) && <Check name="" label={t('Quorum disk')} on={diskTicked} onChange={setDiskTicked} />}
      </div>
    </fieldset>
  );
  return { boxes, down: names.filter((name) => ticked.includes(name)), disk: diskTicked && !!quorumDiskOf(root) };
}

export const NoForecast = ({ error, retry }: { error?: Error; retry: () => void }) =>
  error ? (
    <Note tone="warn" action={<Button onClick={retry}>{t('Try again')}</Button>}>
      {error.message}
    </Note>
  ) : (
    <Waiting />
  );

export const quorumText = ({ votes }: Prediction) =>
  votes.quorate ? t('The cluster would keep quorum.') : t('The cluster would lose quorum and stop all services.');

export const Notes = ({ of }: { of: Prediction }) => (
  <>
    {of.notes.map((note) => (
      <p class="help">{t(note)}</p>
    ))}
  </>
);

export function WhatIf({ nodes, drafted = false }: { nodes: string[]; drafted?: boolean }) {
  const [withDraft, setWithDraft] = useState(drafted);
  const { boxes, down, disk } = useFailures(withDraft ? draftRoot() : activeRoot(), nodes);
  const answer = useForecast({ down, disk, draft: withDraft });
  return (
    <Dialog title={t('What if')}>
      <p class="muted">{t('This is a prediction. It changes nothing.')}</p>
      {boxes}
      {!!draft.value?.difference.length && (
        <Check name="" label={t('With your draft applied')} on={withDraft} onChange={setWithDraft} />
      )}
      <div class="rows prediction">
        {answer.forecast ? <Result of={answer.forecast.predictions[0]} /> : <NoForecast {...answer} />}
      </div>
    </Dialog>
  );
}

function Result({ of }: { of: Prediction }) {
  const rank = (one: Outcome) => Object.keys(FATE_TONES).indexOf(one.fate);
  const [services, more] = usePaging(
    of.services.toSorted((a, b) => rank(a) - rank(b)),
    20,
  );
  return (
    <>
      <Note tone={VERDICT_TONES[of.verdict]}>
        <b>{summary(of)}</b>
        <p>
          {of.votes.quorate && quorumText(of)} {t('Votes: {0} present, {1} needed.', of.votes.present, of.votes.needed)}
        </p>
        {of.unfenced.map((one) => (
          <p>
            {t('{0} is not fenced.', one.node)} {t(one.reason)}
          </p>
        ))}
      </Note>
      <dl class="facts">
        {services.map((one) => (
          <>
            <dt>{shortName(one.service)}</dt>
            <dd>
              <State word={fateText(one)} tone={FATE_TONES[one.fate]} />
              {one.instances.length > 0 && <p>{t('Instances on {0}.', one.instances.join(', '))}</p>}
              {one.reason && <p>{t(one.reason)}</p>}
              {one.detail && <code>{one.detail}</code>}
            </dd>
          </>
        ))}
      </dl>
      {more}
      <Notes of={of} />
    </>
  );
}

function fateText({ fate, from, to }: Outcome) {
  const where = to.join(t(' or '));
  return {
    stops: where ? t('goes down, or runs on {0}', where) : t('goes down'),
    waits: t('waits'),
    unknown: t('unknown'),
    down: t('is not recovered'),
    moves: t('moves from {0} to {1}', from, where),
    starts: where ? t('starts on {0}', where) : t('starts'),
    stays: where ? t('stays on {0}', where) : t('keeps running'),
    disabled: t('disabled'),
  }[fate];
}

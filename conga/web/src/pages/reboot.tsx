// Reboots nodes in turn. Each must be back before the next one goes.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Forecast, type Prediction } from '../api-types';
import { t } from '../i18n';
import { commandOf, lineOf } from '../model/commands';
import { returnOf } from '../model/reboot';
import { api, inCluster } from '../state/api';
import { live, nodeStatus, pollRound } from '../state/live';
import { until } from '../state/tasks';
import { useLeave } from '../state/what-if';
import { type Task } from '../types';
import { ask, Dialog } from '../ui/dialog';
import { Button, Note } from '../ui/parts';
import { OverrideWarnings } from './command';
import { Stranding, Unanswered, Verdict } from './what-if';

const isMember = (name: string) => nodeStatus(name)?.state === 'member';

const strandedIn = (predictions: Prediction[]) => [
  ...new Set(
    predictions
      .flatMap((one) => one.services.filter(({ fate }) => /^(stops|waits)$/.test(fate)))
      .map((one) => one.service),
  ),
];

/** Whether a node can leave now, and strands no other services than these. A replica may still be catching up. */
const mayLeave = (name: string, accepted: string[]) =>
  api<Forecast>('GET', inCluster('/what-if?clean=true&down=' + encodeURIComponent(name))).then(
    ({ predictions }) => strandedIn(predictions).every((service) => accepted.includes(service)),
    () => false,
  );

function Reboot({ names }: { names: string[] }) {
  const [done, setDone] = useState(0);
  const [progress, setProgress] = useState('');
  const left = names.slice(done);
  const down = left.filter(isMember);
  const { data, error } = useLeave(progress ? [] : down);
  const stranded = strandedIn(data?.predictions ?? []);
  const closed = useRef(false);
  useLayoutEffect(() => () => void (closed.current = true), []);
  async function run() {
    for (const [at, name] of left.entries()) {
      while (at > 0 && !closed.current && isMember(name) && !(await mayLeave(name, stranded))) {
        setProgress(t('Waiting until the services can do without {0}.', name));
        const round = pollRound.value;
        await until(() => pollRound.value !== round);
      }
      if (closed.current) return;
      const before = live.value!;
      const task = await api<Task>('POST', inCluster('/node-actions'), { action: 'reboot-and-wait', subject: name });
      // The last one is a task like any other, and its error appears below the page.
      if (name === names.at(-1)) return;
      setProgress(t('Waiting until {0} is back. Closing this dialog cancels the remaining reboots.', name));
      const isBack = returnOf(name, before, task);
      await until(() => closed.current || !live.value || isBack(live.value));
      setDone(done + at + 1);
    }
  }
  return (
    <Dialog
      title={`${t('Reboot')}: ${names.join(', ')}`}
      verb={progress || !down.length || data || error ? t('Reboot') : undefined}
      onSubmit={() => run().finally(() => setProgress(''))}
      danger
    >
      {names.length > 1 && <p>{t('One at a time: each must be back in the cluster before the next one reboots.')}</p>}
      <OverrideWarnings />
      <div class="loss" aria-live="polite">
        {progress ? (
          <Note tone="busy">{progress}</Note>
        ) : !down.length ? (
          t('Nothing moves.')
        ) : data ? (
          down.map((name, at) => (
            <p>
              {names.length > 1 && <b>{name} </b>}
              <Verdict of={data.predictions[at]} />
            </p>
          ))
        ) : (
          <Unanswered error={error} />
        )}
      </div>
      <Stranding services={stranded} />
      <p class="muted">
        {t('In a shell:')}{' '}
        <code>
          {left.length > 1
            ? lineOf(['node', 'patch', '--reboot', ...left.flatMap((name) => ['--node', name]), '--', 'true'])
            : commandOf('reboot', left[0])}
        </code>
      </p>
    </Dialog>
  );
}

export const RebootButton = ({ names }: { names: string[] }) => (
  <Button needs="NODE" onClick={() => ask(<Reboot names={names} />)}>
    {t('Reboot')}…
  </Button>
);

// The tasks that this page has started.
import { effect } from '@preact/signals';
import { t } from '../i18n';
import { type Task } from '../types';
import { live } from './live';

/** Waits for the result of a task to appear in the live state, and fails with its output. */
export async function succeeded({ id }: Task) {
  let stop = () => {};
  const task = await new Promise<Task | undefined>((done) => {
    let seen = false;
    stop = effect(() => {
      const found = live.value?.tasks.find((one) => one.task.id === id)?.task;
      if (found ? found.state !== 'running' : seen || !live.value) done(found);
      seen ||= !!found;
    });
  });
  stop();
  if (task?.state !== 'succeeded') throw new Error(task?.output || t('The outcome is unknown.'));
}

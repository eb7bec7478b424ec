// The tasks that this page has started.
import { effect } from '@preact/signals';
import { t } from '../i18n';
import { type Task } from '../types';
import { live } from './live';

/** Waits until a test of signals holds, or throws. */
export async function until(holds: () => boolean) {
  let stop = () => {};
  await new Promise<void>((done, fail) => {
    stop = effect(() => {
      try {
        if (holds()) done();
      } catch (failure) {
        fail(failure);
      }
    });
  }).finally(() => stop());
}

/** Waits for the result of a task to appear in the live state, and fails with its output. */
export async function succeeded({ id }: Task) {
  let task: Task | undefined;
  await until(() => {
    const seen = !!task;
    task = live.value?.tasks.find((one) => one.task.id === id)?.task;
    return task ? task.state !== 'running' : seen || !live.value;
  });
  if (task?.state !== 'succeeded') throw new Error(task?.output || t('The outcome is unknown.'));
}

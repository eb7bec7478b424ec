// The cause of a node's loss, and what a node has noticed about itself, in the user's language.
import { type Loss } from '../api-types';
import { formatDuration, t } from '../i18n';
import { groupBy } from './groups';

export const causeText = (node: string, cause: string) =>
  ({
    'power-lost': t('{0} lost its power', node),
    'all-down': t('All nodes went down together: {0}', node),
    paused: t('{0} stood still', node),
    'cut-off': t('{0} was cut off from the network', node),
    'kernel-failed': t('{0} had a kernel failure', node),
    'daemon-failed': t('A cluster daemon failed on {0}', node),
    'storage-lost': t('{0} lost its storage', node),
    'stop-failed': t('{0} could not stop a service', node),
    ordered: t('{0} was taken out by an order', node),
  })[cause] ?? t('{0} was lost', node);

/** The nodes of one cause are named together. */
export const lossesText = (losses: Loss[]) =>
  groupBy(losses, (one) => one.cause)
    .map(([cause, own]) => causeText(own.map((one) => one.node).join(', '), cause))
    .join(' · ');

export interface Noticed {
  trace: string;
  amount: number;
  lasting: boolean;
  subjects: string[];
}

export function traceText(node: string, { trace, amount, lasting, subjects }: Noticed) {
  const names = subjects.join(', ');
  const timed = (text: string) =>
    amount ? t('{0} ({1})', text, lasting ? t('at least {0}', formatDuration(amount)) : formatDuration(amount)) : text;
  return {
    paused: timed(t('{0} stood still', node)),
    'no-heartbeats': timed(t('cmand on {0} sent no heartbeats, while other programs ran', node)),
    'daemon-silent': lasting
      ? t('{1} on {0} does not answer', node, names)
      : t('{1} on {0} is no longer awaited', node, names),
    'not-heard': timed(t('{0} did not hear {1}', node, names)),
    'link-down': timed(t('{1} on {0} had no link', node, names)),
    'clock-jumped': timed(t('The clock of {0} jumped forward', node)),
    'system-disk-failed': timed(t('The system disk of {0} took no writes', node)),
    'quorum-disk-failed': timed(t('The quorum disk did not work on {0}', node)),
    'stolen-time': t('The hypervisor withheld up to {1} % of the processor time of {0}', node, amount),
    'cpu-pressure': t('Tasks on {0} waited for a processor up to {1} % of the time', node, amount),
    'memory-pressure': t('Tasks on {0} waited for memory up to {1} % of the time', node, amount),
    'io-pressure': t('Tasks on {0} waited for I/O up to {1} % of the time', node, amount),
    'oom-kills': t('Processes that the OOM killer ended on {0}: {1}', node, amount),
    'gauge-missing': t('The kernel of {0} has no {1}, so overload is not recorded', node, names),
    'reset-for-stop': t('{0} reset itself after a failed stop', node),
    'reset-for-disk': t('{0} reset itself after losing the quorum disk', node),
    reset: t('{0} reset itself', node),
    'record-ended': t('The record that {0} keeps of itself breaks off here', node),
    booted: t('{0} booted', node),
    panic: t('The kernel of {0} crashed', node),
    oops: t('The kernel of {0} recorded an error', node),
    'watchdog-reset': t('{1} says that it has reset {0}', node, names),
  }[trace];
}

export const probeText = (node: string, answer: string) =>
  ({
    none: t('{0} is silent, and its kernel does not answer', node),
    refused: t('{0} is silent, and refuses connections', node),
    'kernel-only': t('{0} is silent; its kernel answers, but its programs do not', node),
    ccsd: t('{0} is silent, but its ccsd answers', node),
  })[answer];

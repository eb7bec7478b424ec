// Drills and patches in the user's language, and as lanes.
import { type DrillCall, type DrillReportStep, type Walk, type WalkStep, type WalkSummary } from '../api-types';
import { compareNames, t } from '../i18n';
import { type Lane } from '../ui/lanes';
import { groupBy } from './groups';
import { outageLanes } from './incident';
import { shortName } from './tree';

const MOST_SERVICE_LANES = 8;

export const walkTitle = (mode: WalkSummary['mode']) =>
  ({
    services: t('Drill of the services'),
    fence: t('Drill of the fencing'),
    crash: t('Drill of a crash'),
    patch: t('Patch'),
    'patch-and-reboot': t('Patch with reboots'),
  })[mode] ?? mode;

/** The word and the tone of a walk or a step. */
export function walkState(state: WalkSummary['state'] | WalkStep['state']) {
  const [word, tone] = {
    running: [t('running'), 'busy'],
    'cleaning-up': [t('cleaning up'), 'busy'],
    passed: [t('passed'), 'ok'],
    failed: [t('failed'), 'error'],
    aborted: [t('aborted'), 'warn'],
    skipped: [t('skipped'), 'off'],
    'not-taken': [t('not taken'), 'off'],
  }[state] ?? [state, 'unknown'];
  return { word, tone };
}

export function stepText({ action, node, subject }: DrillReportStep) {
  const service = shortName(subject);
  return (
    {
      move: t('Run {0} on {1}', service, node),
      return: t('Put {0} back on {1}', service, node),
      drain: t('Drain {0}', node),
      fence: subject ? t('Fence {0} by method {1}', node, subject) : t('Fence {0} by its watchdog', node),
      crash: subject ? t('Crash {0} by method {1}', node, subject) : t('Crash {0} by its watchdog', node),
      run: t('Run the command on {0}', node),
      reboot: t('Reboot {0}', node),
      resume: t('End the drain of {0}', node),
      ask: t('Ask whether {0} has work', node),
      try: t('Try services on {0}', node),
    }[action] ?? `${action} ${node}`
  );
}

/** The words after `quorate` that do the same in a shell. */
export const drillWords = ({ mode, services, nodes, hold }: DrillCall) => [
  'drill',
  ...(mode === 'services' ? services : ['--' + mode]),
  ...nodes.flatMap((node) => ['--node', node]),
  ...(hold ? ['--hold', hold] : []),
];

/** The services with their outages, and then each node with the steps that were about it. */
export function walkLanes({ summary, steps, outages }: Walk, toMs: number): Lane[] {
  const begun = steps.filter((one) => one.beganMs);
  const nodes = groupBy(begun, (one) => one.node)
    .sort(([a], [b]) => compareNames(a, b))
    .map(([name, own]) => ({
      name,
      spans: own.map((one) => ({
        fromMs: one.beganMs,
        toMs: one.endedMs || toMs,
        tone: one.state === 'passed' ? 'busy' : walkState(one.state).tone,
        text: stepText(one),
      })),
    }));
  return [...outageLanes(outages, summary.id, toMs).slice(0, MOST_SERVICE_LANES), ...nodes];
}

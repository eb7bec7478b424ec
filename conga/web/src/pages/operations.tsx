// Immediate actions on services and nodes. Each says what it will do before it is done.
import { effect } from '@preact/signals';
import { type ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../i18n';
import { commandOf } from '../model/commands';
import { problemsOf } from '../model/health';
import { canSucceed } from '../model/offers';
import { shortName } from '../model/tree';
import { api, atNode, inCluster, may } from '../state/api';
import { live, nodeStatus, serviceStatus } from '../state/live';
import { usePlaces } from '../state/what-if';
import { type Attributes, type ClusterNode, type Service, type Task } from '../types';
import { ask, Choice, Dialog } from '../ui/dialog';
import { Button, Note, Waiting } from '../ui/parts';
import { ConnectNode } from './clusters';
import { Loss, useConsequences } from './what-if';

const PERMISSIONS = { service: 'SERVICE', node: 'NODE', cluster: 'NODE', fence: 'FENCE', daemon: 'NODE' };

interface Operation {
  group: keyof typeof PERMISSIONS;
  action: string;
  subjects: string[];
  verb: string;
  outcome: ComponentChildren;
  /** Asks for a node that can take the service: other than its owner, and this one at first. */
  placed?: { owner: string; first?: string };
  /** The node whose daemon the subject is. */
  machine?: string;
  leavesFirst?: boolean;
  /** The node about which the user confirms something. */
  checked?: string;
}

/** Waits for the result of a task to appear in the live state. */
async function succeeded(id: string) {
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
  if (task?.state !== 'succeeded') throw new Error(t('A step did not succeed. The remaining ones were not started.'));
}

function Confirm({ group, action, subjects, verb, outcome, placed, machine, leavesFirst, checked }: Operation) {
  const { places, error } = usePlaces(!!placed);
  const own = places?.get(subjects[0]);
  const takers = own?.nodes.filter((name) => name !== placed?.owner) ?? [];
  const targets = action === 'migrate' || (action === 'relocate' && !takers.length) ? takers : ['', ...takers];
  const [picked, choose] = useState(placed?.first ?? '');
  const chosen = targets.includes(picked) ? picked : targets[0];
  const ready = !placed || (!!(places || error) && targets.length > 0);
  const leaves = !!leavesFirst || /^(leave|reboot)$/.test(action);
  const consequences = useConsequences(ready && !machine ? action : '', subjects, placed ? chosen : '', leaves);
  const cancelled = useRef(false);
  useLayoutEffect(() => () => void (cancelled.current = true), []);
  async function start({ target }: Attributes) {
    for (const subject of subjects) {
      if (leavesFirst)
        await succeeded((await api<Task>('POST', inCluster('/node-actions'), { action: 'leave', subject })).id);
      if (cancelled.current) return;
      const { id } = await api<Task>(
        'POST',
        machine ? atNode(machine, `${group}-actions`) : inCluster(`/${group}-actions`),
        { action, subject, target: checked ?? target },
      );
      // Nodes must join together to reach quorum. Anything else goes in turn, and ends at the first failure.
      if (action !== 'join' && subject !== subjects.at(-1)) await succeeded(id);
    }
  }
  return (
    <Dialog
      title={[verb, subjects.map(shortName).join(', ')].filter(Boolean).join(': ')}
      verb={ready && consequences.ready ? verb : undefined}
      onSubmit={start}
      danger={/fence|confirm|leave|reboot|disable|stop/.test(action)}
      typed={group === 'fence' ? checked || shortName(subjects[0]) : undefined}
    >
      {outcome && <p>{outcome}</p>}
      {/^(join|reboot|daemon-start)$/.test(action) &&
        live.value &&
        problemsOf(live.value)
          .filter((one) => one.kind.startsWith('override-'))
          .map((one) => <Note tone="warn">{t('{0}. {1}', one.title, one.remedy)}</Note>)}
      {placed && !places && (error ? <Note tone="error">{error.message}</Note> : <Waiting />)}
      {placed && places && !targets.length && <Note tone="warn">{t('No other node can take it.')}</Note>}
      {placed && ready && (
        <Choice
          key={targets.join()}
          initial={chosen}
          name="target"
          onChange={choose}
          label={t('Node')}
          options={targets.map((name) => [name, name || t('the best one')])}
        />
      )}
      {action !== 'enable' &&
        Object.entries(own?.barred ?? {}).map(([node, why]) => (
          <p class="help">
            {node} {t('cannot take it')}: <code>{why}</code>
          </p>
        ))}
      {consequences.view}
      <p class="muted">
        {t('In a shell:')}{' '}
        <code>
          {leavesFirst && commandOf('leave', subjects[0]) + ' && '}
          {subjects.map((one) => commandOf(action, one, machine ?? chosen)).join(action === 'join' ? ' & ' : ' && ')}
        </code>
      </p>
    </Dialog>
  );
}

/** For those of the subjects with which the operation can succeed now; without any, there is no button. */
export function OperationButton(operation: Operation) {
  const subjects = operation.subjects.filter((one) => canSucceed(live.value!, operation.action, one));
  return subjects.length ? (
    <Button
      needs={PERMISSIONS[operation.group]}
      kind={operation.group === 'fence' ? 'danger' : undefined}
      onClick={() => ask(<Confirm {...operation} subjects={subjects} />)}
    >
      {operation.verb}…
    </Button>
  ) : null;
}

export const takesServices = (node: ClusterNode) => node.state === 'member' && node.rgmanager && !node.maintenance;

export const isMovable = (service: Service, state: string) =>
  /^(started|stopped|disabled)$/.test(state) &&
  !service.frozen &&
  may('SERVICE') &&
  canSucceed(live.value!, 'relocate', service.name);

function placing(service: Service, first?: string): Operation {
  const common = { group: 'service' as const, subjects: [service.name], placed: { owner: service.owner, first } };
  return service.owner
    ? {
        ...common,
        action: 'relocate',
        verb: t('Move'),
        outcome: t('It stops on {0} and is down until it has started on the other node.', service.owner),
      }
    : { ...common, action: 'enable', verb: t('Enable'), outcome: t('It starts, and is recovered if it fails.') };
}

export const askToPlace = (service: Service, node?: string) => ask(<Confirm {...placing(service, node)} />);

export function ServiceActions({ service }: { service: Service }) {
  const offer = (action: string, verb: string, outcome: string, placed?: Operation['placed']) => (
    <OperationButton group="service" subjects={[service.name]} {...{ action, verb, outcome, placed }} />
  );
  const started = service.state === 'started';
  if (service.frozen) return offer('unfreeze', t('Unfreeze'), t('It is checked and recovered again.'));
  if (service.state === 'failed') return <FailedStopActions service={service} />;
  return (
    <>
      {/^(started|stopped|disabled)$/.test(service.state) && <OperationButton {...placing(service)} />}
      {started &&
        service.name.startsWith('vm:') &&
        offer('migrate', t('Migrate'), t('It keeps running while it moves.'), { owner: service.owner })}
      {service.partial && offer('convalesce', t('Repair'), t('Its failed resources are started again.'))}
      {started && offer('restart', t('Restart'), t('It is down while it stops and starts on the same node.'))}
      {started && offer('freeze', t('Freeze'), t('It is not checked or recovered until you unfreeze it.'))}
      {started && offer('stop', t('Stop'), t('It is down until the next change in the cluster.'))}
      {service.state !== 'disabled' && offer('disable', t('Disable'), t('It is down until you enable it.'))}
    </>
  );
}

const FailedStopActions = ({ service: { name, lastOwner } }: { service: Service }) => (
  <>
    <OperationButton
      group="service"
      action="disable"
      subjects={[name]}
      verb={t('Disable')}
      outcome={t('The stop is tried again on {0}. If it succeeds, you can enable the service.', lastOwner)}
    />
    <OperationButton
      group="fence"
      action="confirm-stopped"
      subjects={[name]}
      checked={lastOwner}
      verb={t('It is stopped')}
      outcome={t(
        'First make sure that none of its processes, mounts and addresses is left on {0}. It is then disabled, and you can enable it. Whatever is left would run twice, and shared data can be destroyed.',
        lastOwner,
      )}
    />
  </>
);

/** Each action applies to those of the services that are in a state for it. */
export function BulkServiceActions({ names }: { names: string[] }) {
  function offer(states: RegExp, action: string, verb: string, outcome: string) {
    const subjects = names.filter(
      (name) => states.test(serviceStatus(name)?.state ?? '') && !serviceStatus(name)!.frozen,
    );
    return subjects.length > 0 && <OperationButton group="service" {...{ subjects, action, verb, outcome }} />;
  }
  return (
    <>
      {offer(/stopped|disabled/, 'enable', t('Enable'), t('They start one after the other.'))}
      {offer(/started/, 'restart', t('Restart'), t('Each is down while it stops and starts on the same node.'))}
      {offer(/^(?!disabled)./, 'disable', t('Disable'), t('They are down until you enable them.'))}
    </>
  );
}

export function BulkNodeActions({ names }: { names: string[] }) {
  const subjects = names.filter((name) => live.value!.agents[name] === '');
  const offer = (group: Operation['group'], action: string, verb: string, outcome: ComponentChildren) => (
    <OperationButton {...{ subjects, group, action, verb, outcome }} />
  );
  return subjects.length ? (
    <>
      {offer('node', 'join', t('Join'), t('The cluster software starts on these nodes.'))}
      {offer('cluster', 'maintenance-on', t('Maintenance'), t('Their services move away. They keep their votes.'))}
      {offer('node', 'leave', t('Leave'), '')}
      {offer('node', 'reboot', t('Reboot'), '')}
    </>
  ) : null;
}

/** A real fencing, after the node has handed over its services. */
export function FenceDrill({ name }: { name: string }) {
  const node = nodeStatus(name);
  if (node?.state !== 'member') return null;
  const verb = t('Test by fencing');
  const outcome = t('It leaves the cluster, and is then fenced with the applied methods.');
  return <OperationButton group="fence" action="fence" leavesFirst subjects={[name]} {...{ verb, outcome }} />;
}

export const ConfirmOff = ({ name }: { name: string }) => (
  <OperationButton
    group="fence"
    action="confirm-off"
    subjects={[name]}
    verb={t('It is off')}
    outcome={t(
      'Its services start elsewhere at once. If it still runs, they run twice and shared data can be destroyed.',
    )}
  />
);

export function NodeActions({ name }: { name: string }) {
  const node = nodeStatus(name);
  const offer = (group: Operation['group'], action: string, verb: string, outcome: ComponentChildren) => (
    <OperationButton subjects={[name]} {...{ group, action, verb, outcome }} />
  );
  const member = node?.state === 'member';
  const reachable = live.value!.agents[name] === '';
  return (
    <>
      {!reachable && (
        <Button needs="MEMBERSHIP" kind="primary" onClick={() => ask(<ConnectNode name={name} />)}>
          {t('Connect machine…')}
        </Button>
      )}
      {reachable && !node?.rgmanager && offer('node', 'join', t('Join'), t('The cluster software starts on it.'))}
      {node &&
        (node.maintenance
          ? offer('cluster', 'maintenance-off', t('End maintenance'), t('It takes services again.'))
          : offer('cluster', 'maintenance-on', t('Maintenance'), t('Its services move away. It keeps its vote.')))}
      {reachable && member && offer('node', 'leave', t('Leave'), '')}
      {reachable && offer('node', 'reboot', t('Reboot'), '')}
      {node &&
        offer(
          'fence',
          'fence',
          t('Fence'),
          <>
            {t('It is cut off at once, without a shutdown.')} {member && <Loss nodes={[name]} />}
          </>,
        )}
      <ConfirmOff name={name} />
    </>
  );
}

// Fence devices, the methods of each node, and when they were last shown to work.
import { signal } from '@preact/signals';
import { type FenceProofsProof as Proof } from '../api-types';
import { AddDevice } from '../forms/add';
import { hasLabel, labelOf } from '../forms/labels';
import { ElementTree } from '../forms/tree';
import { t, translateMessage } from '../i18n';
import { problemsOf } from '../model/health';
import {
  devicesOf,
  fenceUses,
  findAll,
  fullName,
  hasWatchdog,
  named,
  nameOf,
  nodesOf,
  ownerOf,
  portOf,
  usersOf,
} from '../model/tree';
import { api, inCluster, isFile, may } from '../state/api';
import { activeRoot, draft, draftRoot, loadDraft } from '../state/draft';
import { live } from '../state/live';
import { link } from '../state/router';
import { type Attributes, type ClusterNode, type Tree } from '../types';
import { ask, Dialog } from '../ui/dialog';
import { Age, Button, Loaded, Note, Section, State, Table, useOptional } from '../ui/parts';
import { Collection, Detail } from './collection';
import { ConfirmOff, FenceDrill } from './operations';
import { fencedAt, HasFenced, NotFenced, WatchdogProof } from './proofs';

/** After this time, a test counts as old. */
const PROOF_MS = 30 * 86_400_000;

const FAILED_CHECK = /^(fence-device-fails|wrong-plug|not-unfenced)$/;

const testsDone = signal(0);

const devicesUsedBy = (node?: Tree) => [...new Set(fenceUses(node).map(nameOf))];

/** What a test of a device for a node depends on. */
const settingsOf = (root: Tree | undefined, { node, device }: { node: string; device: string }) =>
  JSON.stringify([
    node,
    ...[...devicesOf(root), ...fenceUses(named(nodesOf(root), node))]
      .filter((one) => nameOf(one) === device)
      .map((one) => one.attributes),
  ]);

/** The editor's tests by their settings. luci keeps its own. */
const testsOfFile = new Map<string, Proof>();
const proofsOfFile = () =>
  [...testsOfFile].flatMap(([settings, proof]) => (settings === settingsOf(draftRoot(), proof) ? proof : []));

/** Of the answers for a node with several plugs, a bad one counts. */
function recordTest(root: Tree, device: string, answers: Attributes[]) {
  for (const { node, state } of [...answers, ...answers.filter((one) => one.state === 'unknown')])
    testsOfFile.set(settingsOf(root, { node, device }), { node, device, state, atMs: Date.now() });
}

/** fenced's own tests that have passed, for the applied settings that the draft keeps. */
const testsOfCluster = (): Proof[] =>
  (live.value?.status.evidence.passedTests ?? [])
    .filter((test) => settingsOf(draftRoot(), test) === settingsOf(activeRoot(), test))
    .map((test) => ({ ...test, state: 'on' }));

/** The latest test of each of the draft's settings, whether the console or fenced has made it. */
export function useProofs() {
  const own = useOptional(
    async () => (isFile() ? proofsOfFile() : api<Proof[]>('GET', inCluster('/fence-proofs'))),
    draft.value!.revision + testsDone.value,
  );
  if (!own || isFile()) return own;
  const oldestFirst = [...own, ...testsOfCluster()].sort((one, other) => one.atMs - other.atMs);
  return [...new Map(oldestFirst.map((one) => [JSON.stringify([one.node, one.device]), one])).values()];
}

/** The failed tests of the draft's fence settings, and fenced's failed checks of the settings that the draft keeps. */
export function FenceWarnings() {
  const proofs = useProofs() ?? [];
  // A test of the device alone counts until there is one for a node.
  const failed = proofs.filter(
    ({ node, device, state }) =>
      state === 'unknown' && (node || !proofs.some((one) => one.node && one.device === device)),
  );
  const checks = (live.value ? problemsOf(live.value) : []).filter(
    ({ kind, names: [node, device] }) =>
      FAILED_CHECK.test(kind) &&
      settingsOf(draftRoot(), { node, device }) === settingsOf(activeRoot(), { node, device }),
  );
  return (
    <>
      {[...new Set(failed.map((one) => one.device))].map((device) => (
        <Note tone="warn">
          <p>
            {t(
              'The last test of fence device {0} failed. A node that cannot be fenced blocks the failover of its services.',
              device,
            )}
          </p>
          <a href={link('fencing', device)}>{t('Check the device')}</a>
        </Note>
      ))}
      {checks.map((one) => (
        <Note tone="warn">{t('{0}. {1}', one.title, one.remedy)}</Note>
      ))}
    </>
  );
}

/** When these uses of devices have really fenced, and what the tests of their connections have found since. */
export function ProofAge({ proofs, uses }: { proofs?: Proof[]; uses: Tree[] }) {
  const automatic = uses.filter(
    (use) => named(devicesOf(draftRoot()), nameOf(use))?.attributes.agent !== 'fence_manual',
  );
  if (uses.length && !automatic.length) return <State word={t('waits for a person')} tone="warn" />;
  if (!proofs || !uses.length) return null;
  const found = automatic.flatMap((use) =>
    proofs.filter((one) => one.device === nameOf(use) && one.node === nameOf(ownerOf(use))),
  );
  const fenced = fencedAt(automatic.map((use) => use.parent!).filter((parent) => parent.name === 'method'));
  if (!fenced) return <TestAge found={found} complete={found.length >= automatic.length} />;
  const later = found.filter((one) => one.atMs > fenced);
  return (
    <>
      <HasFenced atMs={fenced} />
      {later.length > 0 && <TestAge found={later} complete />}
    </>
  );
}

/** The worst result, or else the age of the oldest test. */
function TestAge({ found, complete }: { found: Proof[]; complete: boolean }) {
  const failed = found.find((one) => one.state === 'unknown');
  if (failed)
    return (
      <span>
        <State word={t('test failed')} tone="error" /> <Age ms={failed.atMs} />
      </span>
    );
  if (!complete) return <State word={t('not tested')} tone="warn" />;
  if (found.some((one) => one.state === 'unasked')) return <State word={t('cannot be queried')} tone="unknown" />;
  const oldest = Math.min(...found.map((one) => one.atMs));
  return (
    <span>
      <State word={t('answered')} tone={Date.now() - oldest > PROOF_MS ? 'warn' : 'ok'} /> <Age ms={oldest} />
    </span>
  );
}

export function FenceMethods({ node, proofs }: { node: Tree; proofs?: Proof[] }) {
  const devices = devicesUsedBy(node);
  return devices.length ? (
    <Section
      title={t('Fencing')}
      action={
        <div class="actions">
          <FenceTest devices={devices} />
          <FenceDrill name={nameOf(node)} />
        </div>
      }
    >
      <ElementTree
        top={findAll(node, 'fence')[0]}
        rule={(parent, child) => parent.name === child.parent!.name}
        detail={(use) =>
          use.name === 'device' && (
            <>
              <Outlet use={use} />
              <ProofAge proofs={proofs} uses={[use]} />
            </>
          )
        }
      />
    </Section>
  ) : null;
}

const Outlet = ({ use }: { use: Tree }) => (
  <span class="muted">
    {portOf(use)} {use.attributes.action ?? use.attributes.option}
  </span>
);

export function Fencing() {
  const proofs = useProofs();
  const uses = nodesOf(draftRoot()).flatMap(fenceUses);
  return (
    <Collection
      title={t('Fencing')}
      lead={t('A fence device cuts off a failed node. Assign it on the page of each node.')}
      elements={devicesOf(draftRoot())}
      addLabel={t('Add fence device')}
      addDialog={<AddDevice />}
      heads={[t('Agent'), t('Address'), t('Used by'), ...(proofs ? [t('Last test')] : [])]}
      row={(one) => [
        <>
          {hasLabel(one.attributes.agent) && labelOf(one.attributes.agent)}{' '}
          <code class="muted">{one.attributes.agent}</code>
        </>,
        one.attributes.ip ?? one.attributes.ipaddr,
        usersOf(one),
        ...(proofs ? [<ProofAge proofs={proofs} uses={uses.filter((use) => nameOf(use) === nameOf(one))} />] : []),
      ]}
      detail={(element) => <Detail element={element} actions={<FenceTest devices={[nameOf(element)]} />} />}
    >
      <Coverage proofs={proofs} />
    </Collection>
  );
}

/** Each node's methods, in the order in which they are tried. */
function Coverage({ proofs }: { proofs?: Proof[] }) {
  const nodes = nodesOf(draftRoot());
  const levels = [...Array(Math.max(1, ...nodes.map((node) => findAll(node, 'fence/method').length))).keys()];
  const uses = (parent?: Tree) =>
    findAll(parent, 'device').map((use) => (
      <p>
        {nameOf(use)} <Outlet use={use} />{' '}
      </p>
    ));
  return (
    <Section title={t('Coverage')}>
      <Table
        heads={[t('Node'), ...levels.map((level) => t('Method {0}', level + 1)), t('Unfencing')]}
        items={nodes}
        row={(node) => [
          <a href={link('nodes', fullName(node))}>{nameOf(node)}</a>,
          ...levels
            .map((level) => findAll(node, 'fence/method')[level])
            .map((method, level) =>
              level || fenceUses(node).length ? (
                <>
                  {uses(method)}
                  <ProofAge proofs={proofs} uses={findAll(method, 'device')} />
                  {method && !fencedAt([method]) && <NotFenced />}
                </>
              ) : hasWatchdog(draftRoot()) ? (
                <>
                  {t('Watchdog')} <WatchdogProof node={nameOf(node)} />
                </>
              ) : (
                <State word="none" tone="warn" />
              ),
            ),
          uses(findAll(node, 'unfence')[0]),
        ]}
      />
    </Section>
  );
}

/** What a person can do about a lost node, safest first. fenced works with the applied settings, so those are tested. */
export function LostNodeActions({ name }: { name: string }) {
  const devices = devicesUsedBy(named(nodesOf(activeRoot()), name));
  return (
    <div class="actions">
      {devices.length > 0 && <FenceTest devices={devices} applied />}
      <ConfirmOff name={name} />
    </div>
  );
}

/** A cell for each node: its fence devices, and when they last answered. Needs the draft, whose tests luci reports. */
export function FencingCells({
  nodes,
  shade,
}: {
  nodes: ClusterNode[];
  shade: (node: ClusterNode) => string | undefined;
}) {
  const proofs = useProofs();
  const unchanged = !draft.value!.difference.length;
  const failsCheck = (name: string) =>
    live.value!.problems.some((one) => one.subject === name && FAILED_CHECK.test(one.kind));
  return nodes.map((node) => {
    const element = named(nodesOf(activeRoot()), node.name);
    return (
      <td class={shade(node)} data-node={node.name}>
        {devicesUsedBy(element).join(', ') || t('none')}{' '}
        {failsCheck(node.name) ? (
          <State word={t('test failed')} tone="error" />
        ) : (
          unchanged && <ProofAge proofs={proofs} uses={fenceUses(element)} />
        )}
      </td>
    );
  });
}

/** The devices whose settings for some node are new in the draft. */
const changedDevices = () => [
  ...new Set(
    nodesOf(draftRoot()).flatMap((node) =>
      devicesUsedBy(node).filter((device) => {
        const use = { node: nameOf(node), device };
        return settingsOf(draftRoot(), use) !== settingsOf(activeRoot(), use);
      }),
    ),
  ),
];

async function testDevices(devices: string[], ofDraft: boolean) {
  const answers: Attributes[] = [];
  for (const device of devices) {
    const root = draftRoot();
    const some = await api<Attributes[]>('POST', inCluster(ofDraft ? '/draft/fence-test' : '/fence-test'), { device });
    answers.push(...some.map((one) => ({ ...one, device })));
    if (isFile()) recordTest(root, device, some);
    testsDone.value++;
  }
  return answers;
}

/** Tests the fence devices that a cluster's draft changes. A file may be meant for another network. */
export const testChangedDevices = () => testDevices(!isFile() && may('APPLY') ? changedDevices() : [], true);

export function FenceTest({ devices, applied }: { devices: string[]; applied?: boolean }) {
  const ofDraft = !applied && may('APPLY');
  async function test() {
    if (!applied) await loadDraft();
    return testDevices(devices, ofDraft);
  }
  const dialog = (
    <Dialog title={t('Test of {0}', devices.join(', '))}>
      <p>{t('The device is asked for the state of each node. Nothing is switched.')}</p>
      <Loaded from={test}>
        {(answers) => (
          <Table
            heads={[t('Node'), t('State'), t('Device')]}
            items={answers}
            row={(one) => [
              one.node || t('none'),
              <>
                <State word={one.state} tone={one.state === 'answered' ? 'ok' : undefined} />{' '}
                {translateMessage(one.why)}
              </>,
              one.device,
            ]}
          />
        )}
      </Loaded>
    </Dialog>
  );
  return (
    <Button needs={ofDraft ? 'APPLY' : 'FENCE'} onClick={() => ask(dialog)}>
      {t('Test connection')}
    </Button>
  );
}

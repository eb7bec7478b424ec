// The list of nodes, and one node.
import { AddMethod, AddNode } from '../forms/add';
import { formatTime, t } from '../i18n';
import { nodeState } from '../model/health';
import {
  domainsOf,
  fenceUses,
  findAll,
  named,
  nameOf,
  nodeIdOf,
  nodesOf,
  rankIn,
  rootOf,
  shortName,
} from '../model/tree';
import { activeRoot, listed } from '../state/draft';
import { live, nodeStatus, seats } from '../state/live';
import { clusterName, link } from '../state/router';
import { type Tree } from '../types';
import { ask } from '../ui/dialog';
import { Button, Facts, type Parent, State, Time } from '../ui/parts';
import { Collection, Detail, isDrafted } from './collection';
import { CommandButton } from './command';
import { FenceMethods, ProofAge, useProofs } from './fencing';
import { DeleteClusterButton, FileVersion, Machine, RemovedMachines } from './machine';
import { BulkNodeActions, isPaused, NodeActions, NodeOrders, StartButton } from './operations';
import { problems } from './problems';
import { withRole } from './running';
import { Loss } from './what-if';

const methodsOf = (node: Tree) =>
  findAll(node, 'fence/method')
    .map((method) => [...new Set(method.children.map(nameOf))].join(' + '))
    .join(', ');
const runningOn = (name: string) => seats.value.filter((one) => one.node === name);

function stateOf(name: string) {
  if (!live.value) return undefined;
  if (!named(nodesOf(activeRoot()), name)) return 'not applied';
  const node = nodeStatus(name);
  return node ? nodeState(live.value, node) : live.value.agents[name] === '' ? 'offline' : 'unknown';
}

export function Nodes() {
  const proofs = useProofs();
  const reachable = nodesOf(activeRoot())
    .map(nameOf)
    .filter((name) => live.value?.agents[name] === '');

  const actions = reachable.length > 0 && (
    <>
      {problems.value[0]?.kind === 'stopped' && <DeleteClusterButton />}
      <StartButton names={reachable} label={t('Start all')} />
      <CommandButton commands={[['pause']]} label={t('Pause all')} />
      {live.value!.status.nodes.some((node) => isPaused(node.name)) && (
        <CommandButton commands={[['resume']]} label={t('Resume all')} />
      )}
      {canStopAll() && (
        <CommandButton
          commands={[['stop', '--all']]}
          label={t('Stop all')}
          purpose={t('All services stop, then all nodes leave the cluster.')}
          typed={clusterName.value}
        />
      )}
    </>
  );
  return (
    <Collection
      title={t('Nodes')}
      lead={t('The machines of the cluster.')}
      elements={listed(nodesOf)}
      actions={actions}
      bulk={live.value && ((ticked) => <BulkNodeActions names={ticked.map(nameOf)} />)}
      keywords={(node) => t(stateOf(nameOf(node)) ?? '')}
      addLabel={t('Add node')}
      addDialog={<AddNode />}
      detail={(element) => (
        <NodeDetail element={element}>
          {isDrafted(element) && <FenceMethods node={element} proofs={proofs} />}
        </NodeDetail>
      )}
      heads={[
        ...(live.value ? [t('State'), t('Services'), t('Joined'), 'cluster.conf'] : []),
        t('Node id'),
        t('Votes'),
        t('Fencing'),
      ]}
      row={(node) => [
        ...(live.value ? liveCells(nameOf(node)) : []),
        nodeIdOf(rootOf(node), node),
        node.attributes.votes ?? 1,
        methodsOf(node) ? (
          <>
            {methodsOf(node)} {isDrafted(node) && <ProofAge proofs={proofs} uses={fenceUses(node)} />}
          </>
        ) : (
          <State word="none" tone="warn" />
        ),
      ]}
    >
      <RemovedMachines />
    </Collection>
  );
}

function canStopAll() {
  const { status, agents } = live.value!;
  return !!status.node && status.nodes.every((node) => node.state !== 'member' || agents[node.name] === '');
}

function liveCells(name: string) {
  const node = nodeStatus(name);
  return [
    <>
      <State word={stateOf(name)!} /> <NodeOrders node={node} />
      {node?.state === 'member' && !node.rgmanager && <State word={t('no rgmanager')} tone="warn" />}
    </>,
    runningOn(name).length,
    node?.state === 'member' && <Time ms={node.joinedAtMs} />,
    live.value!.agents[name] === '' ? (
      <FileVersion key={name} name={name} />
    ) : (
      <State word={t('no ricci')} tone="warn" />
    ),
  ];
}

function NodeDetail({ element, children }: Parent & { element: Tree }) {
  const name = nameOf(element);
  const node = nodeStatus(name);
  const problem = problems.value.find((one) => one.page[1] === name);
  const applied = live.value && named(nodesOf(activeRoot()), name);
  return (
    <Detail
      element={element}
      state={stateOf(name)}
      lead={problem ? t('{0}. {1}', problem.title, problem.remedy) : ''}
      actions={applied && <NodeActions name={name} />}
      tools={
        <Button needs="EDIT" onClick={() => ask(<AddMethod node={element} />)}>
          {t('Add fence method')}…
        </Button>
      }
    >
      {node && (
        <Facts
          rows={[
            [
              t('Services'),
              runningOn(name).length ? (
                <div class="actions">
                  {runningOn(name).map(({ service, role }) => (
                    <a href={link('services', service.name)}>{withRole(shortName(service.name), role)}</a>
                  ))}
                </div>
              ) : (
                t('none')
              ),
            ],
            [
              t('Domains'),
              domainsOf(rootOf(element))
                .filter((domain) => named(domain.children, name))
                .map(
                  (domain) =>
                    nameOf(domain) + (Number(domain.attributes.ordered) ? ` (priority ${rankIn(domain, name)})` : ''),
                )
                .join(', '),
            ],
            [t('If it fails'), node.state === 'member' ? <Loss nodes={[name]} /> : ''],
            [t('Addresses'), node.addresses.join(', ')],
            [t('Joined'), formatTime(node.joinedAtMs)],
            [t('Last fenced'), formatTime(node.fencedAtMs)],
            [t('Configuration'), node.configVersion || ''],
            ['ricci', live.value!.agents[name]],
          ]}
        />
      )}
      {children}
      {live.value?.agents[name] === '' && <Machine name={name} />}
    </Detail>
  );
}

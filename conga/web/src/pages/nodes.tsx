// The list of nodes, and one node.
import { AddMethod, AddNode } from '../forms/add';
import { formatTime, t } from '../i18n';
import { findAll, named, nameOf, nodesOf, shortName } from '../model/tree';
import { api, inCluster } from '../state/api';
import { activeRoot, draftRoot } from '../state/draft';
import { live, nodeStatus } from '../state/live';
import { clusterName, link } from '../state/router';
import { type Tree } from '../types';
import { ask, Dialog } from '../ui/dialog';
import { Button, Facts, State } from '../ui/parts';
import { Collection, Detail } from './collection';
import { NodeActions, OperationButton } from './operations';
import { problems } from './overview';

const methodsOf = (node: Tree) =>
  findAll(node, 'fence/method')
    .map((method) => [...new Set(method.children.map(nameOf))].join(' + '))
    .join(', ');
const runningOn = (name: string) => live.value?.status.services.filter((service) => service.owner === name) ?? [];

function stateOf(name: string) {
  if (!live.value) return undefined;
  if (!named(nodesOf(activeRoot()), name)) return 'not applied';
  return nodeStatus(name)?.state ?? (live.value.agents[name] === '' ? 'offline' : 'unknown');
}

export function Nodes() {
  const reachable = nodesOf(activeRoot())
    .map(nameOf)
    .filter((name) => live.value?.agents[name] === '');
  const removed = Object.keys(live.value?.agents ?? {}).filter((name) => !named(nodesOf(activeRoot()), name));
  const actions = reachable.length > 0 && (
    <>
      {removed.map((name) => (
        <Disconnect name={name} />
      ))}
      <OperationButton
        group="node"
        action="join"
        subjects={reachable}
        verb={t('Start all')}
        outcome={t('The cluster software starts on these nodes.')}
      />
      <Button needs="NODE" onClick={() => ask(<StopCluster />)}>
        {t('Stop all')}…
      </Button>
    </>
  );
  return (
    <Collection
      title={t('Nodes')}
      lead={t('The machines of the cluster.')}
      elements={nodesOf(draftRoot())}
      actions={actions}
      addLabel={t('Add node')}
      addDialog={<AddNode />}
      detail={(element) => <NodeDetail element={element} />}
      heads={[...(live.value ? [t('State'), t('Services')] : []), t('Node id'), t('Votes'), t('Fencing')]}
      row={(node) => [
        ...(live.value ? [<State word={stateOf(nameOf(node))!} />, runningOn(nameOf(node)).length] : []),
        node.attributes.nodeid,
        node.attributes.votes ?? 1,
        methodsOf(node) || <State word="none" tone="warn" />,
      ]}
    />
  );
}

const StopCluster = () => (
  <Dialog
    title={t('Stop all')}
    verb={t('Stop all')}
    danger
    typed={clusterName.value}
    onSubmit={() => api('POST', inCluster('/stop'))}
  >
    <p>{t('All services stop, then all nodes leave the cluster.')}</p>
  </Dialog>
);

/** The console's connection to a machine that is no longer a node. */
function Disconnect({ name }: { name: string }) {
  return (
    <Button needs="MEMBERSHIP" onClick={() => api('DELETE', inCluster(`/nodes/${encodeURIComponent(name)}/agent`))}>
      {t('Forget')}: {name}
    </Button>
  );
}

function NodeDetail({ element }: { element: Tree }) {
  const name = nameOf(element);
  const node = nodeStatus(name);
  const applied = live.value && named(nodesOf(activeRoot()), name);
  return (
    <Detail
      element={element}
      state={stateOf(name)}
      lead={problems.value.find((problem) => problem.page[1] === name)?.advice ?? ''}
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
                  {runningOn(name).map((one) => (
                    <a href={link('services', one.name)}>{shortName(one.name)}</a>
                  ))}
                </div>
              ) : (
                t('none')
              ),
            ],
            [t('Addresses'), node.addresses.join(', ')],
            [t('Joined'), formatTime(node.joinedAtMs)],
            [t('Last fenced'), formatTime(node.fencedAtMs)],
            [t('Configuration'), node.configVersion || ''],
            ['ricci', live.value!.agents[name]],
          ]}
        />
      )}
    </Detail>
  );
}

// The cluster as a wiring diagram. It is a table, so that screen readers get the same content.
import { signal } from '@preact/signals';
import { type ComponentChildren } from 'preact';
import { type PredictionsPlaces } from '../api-types';
import { transports } from '../forms/convert';
import { t } from '../i18n';
import { transportOf } from '../model/conversions';
import { instanceTone, nodeState, serviceState, toneOf, worstFirst } from '../model/health';
import { seatsOf } from '../model/seats';
import { devicesOf, fenceUses, fullName, named, nameOf, nodesOf, portOf, shortName } from '../model/tree';
import { quorumDiskOf } from '../model/votes';
import { activeRoot } from '../state/draft';
import { live, seats, serviceStatus } from '../state/live';
import { link } from '../state/router';
import { usePlaces } from '../state/what-if';
import { type ClusterNode, type Service, type Tree } from '../types';
import { download, toPng, toSvg } from '../ui/download';
import { Button, Head, NodeGrid, Section, State, usePaging, Waiting } from '../ui/parts';
import { askToPlace, isMovable, NodeOrders } from './operations';
import { problems } from './problems';

const MOST_CHIPS = 12;
/** The name of the service that is being dragged. */
const dragged = signal('');

/** Why a service cannot move to a node; empty if it can. Until the places are known, the dialog checks that. */
function obstacle(service: Service, node: ClusterNode, places?: Map<string, PredictionsPlaces>) {
  if (service.owner === node.name) return t('runs here already');
  return !places || places.get(service.name)?.nodes.includes(node.name) ? '' : t('cannot take it');
}

function picture() {
  const diagram = document.querySelector('.topology')!;
  // The column of titles would otherwise cover a node.
  diagram.scrollLeft = 0;
  return toSvg(diagram.firstElementChild!);
}

export function Topology() {
  const { places } = usePlaces();
  const { status } = live.value!;
  const root = activeRoot();
  if (!status.node) return <Head title={t('Topology')} lead={problems.value[0]?.title} />;
  if (!root) return <Waiting />;
  const { transport, address } = transportOf(root);
  const disk = quorumDiskOf(root);
  const unplaced = status.services.filter((service) => !seatsOf(status, service).length);
  return (
    <>
      <Head title={t('Topology')} lead={t('To move a service, drag it to a node, or focus it and press M.')}>
        <Button onClick={() => download(status.cluster + '.svg', picture())}>{t('Export {0}', 'SVG')}</Button>
        <Button onClick={async () => download(status.cluster + '.png', await toPng(picture()))}>
          {t('Export {0}', 'PNG')}
        </Button>
      </Head>
      <div class="stack">
        <NodeGrid kind="topology" label={t('Topology')} nodes={status.nodes.length}>
          {' '}
          <tbody>
            {devicesOf(root).map((device) => (
              <Wire
                title={nameOf(device)}
                detail={device.attributes.agent}
                href={link('fencing', fullName(device))}
                tap={(node) => outlet(device, named(nodesOf(root), node.name))}
              />
            ))}
            <tr>
              <th scope="row">
                {t('Nodes')}
                <small>{t('Votes: {0} present, {1} needed.', status.quorum.votes, status.quorum.needed)}</small>
              </th>
              {status.nodes.map((node) => (
                <th scope="col">
                  <Host places={places} node={node} />
                </th>
              ))}
            </tr>
            <Wire
              title={t('Network')}
              detail={`${transports().find(([key]) => key === transport)?.[1] ?? transport} ${transport ? '' : address}`}
              href={link('quorum')}
              tap={(node) => (
                <State word={(node.state === 'member' && node.addresses[0]) || node.state} tone={toneOf(node.state)} />
              )}
            />
            {disk && (
              <Wire
                title={t('Quorum disk')}
                detail={disk.attributes.arbiter ?? disk.attributes.label ?? disk.attributes.device}
                href={link('quorum')}
                tap={(node) =>
                  node.name === status.node && (
                    <State
                      word={`${t('Votes')}: ${Math.max(0, status.quorum.deviceVotes)}`}
                      tone={status.quorum.deviceVotes > 0 ? 'ok' : 'warn'}
                    />
                  )
                }
              />
            )}
          </tbody>
        </NodeGrid>
        {unplaced.length > 0 && (
          <Section title={t('Not running')}>
            <Chips services={unplaced} />
          </Section>
        )}
      </div>
    </>
  );
}

function outlet(device: Tree, node?: Tree) {
  const uses = fenceUses(node).filter((use) => nameOf(use) === nameOf(device));
  const ports = [...new Set(uses.map(portOf))].join(', ');
  return uses.length > 0 && (ports ? `${t('Port')} ${ports}` : t('Fencing'));
}

/** A line across all nodes, with a label where it connects to one. */
function Wire({
  title,
  detail,
  href,
  tap,
}: {
  title: string;
  detail: string;
  href: string;
  tap: (node: ClusterNode) => ComponentChildren;
}) {
  return (
    <tr class="wire">
      <th scope="row">
        <a href={href}>{title}</a>
        <small>{detail}</small>
      </th>
      {live.value!.status.nodes.map((node) => (
        <td class={node.state === 'member' ? undefined : 'cut'}>{tap(node) && <span class="tap">{tap(node)}</span>}</td>
      ))}
    </tr>
  );
}

function Host({ node, places }: { node: ClusterNode; places?: Map<string, PredictionsPlaces> }) {
  const moving = serviceStatus(dragged.value);
  const accepts = moving && !obstacle(moving, node, places);
  function drop(event: DragEvent) {
    event.preventDefault();
    dragged.value = '';
    if (accepts) askToPlace(moving, node.name);
  }
  return (
    <div
      class={'host ' + (accepts ? 'accepts' : toneOf(nodeState(live.value!, node)))}
      onDragOver={(event) => accepts && event.preventDefault()}
      onDrop={drop}
    >
      <a href={link('nodes', node.name)}>{node.name}</a>
      <State word={nodeState(live.value!, node)} /> <NodeOrders node={node} />
      <Chips
        services={seats.value.filter((one) => one.node === node.name).map((one) => one.service)}
        node={node.name}
      />
      <small>{moving ? obstacle(moving, node, places) || t('Move here…') : `${t('Votes')}: ${node.votes}`}</small>
    </div>
  );
}

function Chips({ services, node }: { services: Service[]; node?: string }) {
  const [shown, more] = usePaging(worstFirst(live.value!.status, services), MOST_CHIPS);
  return (
    <div class="actions">
      {shown.map((service) => (
        <Chip key={service.name} service={service} node={node} />
      ))}
      {more}
    </div>
  );
}

/** Of a service with instances, only the primary can be moved. */
function Chip({ service, node }: { service: Service; node?: string }) {
  const { status } = live.value!;
  const instance = status.instances.find((one) => one.service === service.name && one.node === node);
  const known = serviceState(status, service);
  const state = instance && known !== 'unknown' ? instance.state : known;
  const tone = (instance && instanceTone(instance)) ?? toneOf(state);
  const movable = isMovable(service, known) && (!instance || node === service.owner);
  return (
    <a
      class={`chip ${tone} ${instance?.role ?? ''}`}
      href={link('services', service.name)}
      draggable={movable}
      onDragStart={() => movable && (dragged.value = service.name)}
      onDragEnd={() => (dragged.value = '')}
      onKeyUp={(event) => movable && event.key.toLowerCase() === 'm' && askToPlace(service)}
    >
      {shortName(service.name)} <State word={state} tone={tone} />
    </a>
  );
}

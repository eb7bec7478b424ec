// The matrix of services and nodes on the overview.
import { type ComponentChildren } from 'preact';
import { type PredictionsPlaces } from '../api-types';
import { t } from '../i18n';
import { instanceTone, nodeState, serviceState, toneOf, worstFirst } from '../model/health';
import { domainOf, fullName, preferredNodes, servicesOf, shortName } from '../model/tree';
import { activeRoot, draft } from '../state/draft';
import { live } from '../state/live';
import { link } from '../state/router';
import { useForecast, usePlaces } from '../state/what-if';
import { type ClusterNode, type Instance, type Service, type Status } from '../types';
import { ask, Dialog } from '../ui/dialog';
import { Button, NodeGrid, State, usePaging } from '../ui/parts';
import { reasonOn } from './command';
import { FencingCells } from './fencing';
import { askToPlace, isMovable, NodeActions, NodeOrders, ServiceActions } from './operations';
import { Verdict, WhatIf } from './what-if';

/** Each node's failure is predicted on every node. Beyond this many steps, that is done only on request. */
const MOST_WORK = 10_000;
const QUIET_MS = 2000;
/** With more nodes, the board scrolls sideways on a screen of 1280 pixels. */
const NODES_IN_SIGHT = 5;

const shade = (node: ClusterNode) => (node.state === 'member' ? undefined : 'lost');

/** A configured service of which rgmanager says nothing, as without quorum. */
const unreported = (name: string) => ({ name, state: 'unknown', owner: '', lastOwner: '' }) as Service;

export function Board({ status }: { status: Status }) {
  const configured = new Map(servicesOf(activeRoot()).map((service) => [fullName(service), service]));
  const listed = status.servicesKnown ? status.services : [...configured.keys()].map(unreported);
  const [services, more] = usePaging(worstFirst(status, listed));
  const { places } = usePlaces();
  function row(service: Service) {
    const element = configured.get(service.name);
    const domain = element && domainOf(element);
    const preferred = domain ? preferredNodes(element) : [];
    const state = serviceState(status, service);
    const instances = status.instances.filter((one) => one.service === service.name);
    return (
      <tr key={service.name} class={service.owner && 'owned'}>
        <th scope="row">
          <a href={link('services', service.name)}>{shortName(service.name)}</a>
          {/* The owner's column may be scrolled out of sight. */}
          {(!service.owner || status.nodes.length > NODES_IN_SIGHT) && <State word={state} />}
          {service.owner && <small class="owner muted">{service.owner}</small>}
        </th>
        {status.nodes.map((node) => (
          <td class={shade(node)} data-node={node.name}>
            {instances.length
              ? instanceSeat(
                  service,
                  instances.find((one) => one.node === node.name),
                )
              : seat(service, state, node, places?.get(service.name))}
            {preferred.includes(node.name) && (
              <span class="star" role="img" title={t('Preferred')}>
                ★
              </span>
            )}
          </td>
        ))}
      </tr>
    );
  }
  return (
    <section>
      <NodeGrid kind="board" label={t('Services and nodes')} nodes={status.nodes.length}>
        {' '}
        <thead>
          <tr>
            <td />
            {status.nodes.map((node) => (
              <th scope="col" class={shade(node)}>
                <a href={link('nodes', node.name)}>{node.name}</a>
                <State word={nodeState(live.value!, node)} /> <NodeOrders node={node} />{' '}
                <Button
                  kind="inline menu"
                  label={t('Actions for {0}', node.name)}
                  onClick={() => showMenu(node.name, <NodeActions name={node.name} />)}
                >
                  ⋯
                </Button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{services.map(row)}</tbody>
        <tbody class="about">
          {status.quorum.quorate && <FailureRow status={status} places={places && [...places.values()]} />}
          <tr>
            <th scope="row">{t('Fencing')}</th>
            {draft.value ? <FencingCells nodes={status.nodes} shade={shade} /> : status.nodes.map(() => <td />)}
          </tr>
        </tbody>
      </NodeGrid>
      {more}
    </section>
  );
}

function FailureRow({ status, places }: { status: Status; places?: PredictionsPlaces[] }) {
  const down = status.nodes.filter((node) => node.state === 'member').map((node) => node.name);
  // A recovery has better use for the node's processor.
  const atRest =
    status.nodes.every((node) => node.state !== 'lost') && !status.services.some((one) => /ing$/.test(one.state));
  const wanted = atRest && status.servicesKnown && down.length ** 2 * status.services.length <= MOST_WORK;
  const { forecast } = useForecast(
    wanted ? { down, each: true } : undefined,
    QUIET_MS,
    JSON.stringify(places?.map((one) => one.nodes)),
  );
  return (
    <tr>
      <th scope="row">{t('If it fails')}</th>
      {status.nodes.map((node) => (
        <td class={shade(node)} data-node={node.name}>
          {down.includes(node.name) && (
            <div class="loss">
              <Button
                kind="inline"
                label={`${t('What if')}… ${node.name}`}
                onClick={() => ask(<WhatIf nodes={[node.name]} />)}
              >
                {t('What if')}…
              </Button>
              <p>{forecast && <Verdict of={forecast.predictions[down.indexOf(node.name)]} />}</p>
            </div>
          )}
        </td>
      ))}
    </tr>
  );
}

const showMenu = (subject: string, actions: ComponentChildren) =>
  ask(
    <Dialog title={t('Actions for {0}', subject)}>
      <div class="choices">{actions}</div>
    </Dialog>,
  );

const forbiddenSeat = (why = '') => (
  <div class="seat never" title={why}>
    <span class="sr">{t('cannot take it')}</span>
  </div>
);

function takenSeat(service: Service, state: string, note = '', kind = 'here', tone = toneOf(state)) {
  return (
    <button
      class={`seat ${kind} ${tone}`}
      aria-haspopup="dialog"
      onClick={() => showMenu(shortName(service.name), <ServiceActions service={service} />)}
    >
      <State word={state === 'unknown' ? t('may still be running') : state} tone={tone} />
      {note && <small>{note}</small>}
    </button>
  );
}

/** Only the primary is filled, so that it stands out among its replicas. */
function instanceSeat(service: Service, instance?: Instance) {
  if (!instance) return forbiddenSeat();
  const { state, note, score } = instance;
  return takenSeat(
    service,
    state,
    (state === 'stopped' ? reasonOn(instance.node, note) : note) || (score && t('score {0}', score)),
    /replica|stopped/.test(state) ? 'may' : 'here',
    instanceTone(instance),
  );
}

function seat(service: Service, state: string, node: ClusterNode, places?: PredictionsPlaces) {
  // Nothing stands by for a failed service: it starts nowhere until a person acts.
  if (state === 'failed')
    return (service.owner || service.lastOwner) === node.name && takenSeat(service, state, t('may still be running'));
  if (service.owner === node.name) return takenSeat(service, state);
  if (!places || node.state !== 'member') return null;
  if (!places.nodes.includes(node.name)) return forbiddenSeat(reasonOn(node.name, places.barred[node.name]));
  if (!isMovable(service, state)) return <div class="seat may free">{t('stands by')}</div>;
  const verb = service.owner ? t('Move here…') : t('Start here…');
  return (
    <button
      class="seat may free"
      aria-label={`${verb} ${shortName(service.name)}, ${node.name}`}
      onClick={() => askToPlace(service, node.name)}
    >
      {verb}
    </button>
  );
}

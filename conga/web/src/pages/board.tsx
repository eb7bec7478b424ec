// The matrix of services and nodes on the overview.
import { type ComponentChildren } from 'preact';
import { t } from '../i18n';
import { serviceState, toneOf, worstFirst } from '../model/health';
import { domainOf, fullName, preferredNodes, rankIn, servicesOf, shortName } from '../model/tree';
import { activeRoot, draft } from '../state/draft';
import { link } from '../state/router';
import { type ClusterNode, type Instance, type Service, type Status } from '../types';
import { ask, Dialog } from '../ui/dialog';
import { Button, NodeGrid, State, usePaging } from '../ui/parts';
import { FencingCells } from './fencing';
import { askToPlace, effectOfLosing, isMovable, NodeActions, ServiceActions, takesServices } from './operations';

export function Board({ status }: { status: Status }) {
  const configured = new Map(servicesOf(activeRoot()).map((service) => [fullName(service), service]));
  const [services, more] = usePaging(worstFirst(status, status.services));
  const shade = (node: ClusterNode) => (node.state === 'member' ? undefined : 'lost');
  function row(service: Service) {
    const element = configured.get(service.name);
    const domain = element && domainOf(element);
    const preferred = domain ? preferredNodes(element) : [];
    const state = serviceState(status, service);
    const instances = status.instances.filter((one) => one.service === service.name);
    return (
      <tr key={service.name}>
        <th scope="row">
          <a href={link('services', service.name)}>{shortName(service.name)}</a>
          {/* The owner's column may be scrolled out of sight. */}
          {service.owner ? <small class="owner muted">{service.owner}</small> : <State word={state} />}
        </th>
        {status.nodes.map((node) => (
          <td class={shade(node)}>
            {instances.length
              ? instanceSeat(
                  service,
                  instances.find((one) => one.node === node.name),
                )
              : seat(service, state, node, rankIn(domain, node.name) < Infinity)}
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
                <State word={node.state} />{' '}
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
          <tr>
            <th scope="row">{t('If it fails')}</th>
            {status.nodes.map((node) => (
              <td class={shade(node)}>{node.state === 'member' && effectOfLosing(node)}</td>
            ))}
          </tr>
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

const showMenu = (subject: string, actions: ComponentChildren) =>
  ask(
    <Dialog title={t('Actions for {0}', subject)}>
      <div class="choices">{actions}</div>
    </Dialog>,
  );

const forbiddenSeat = () => (
  <div class="seat never">
    <span class="sr">{t('not allowed by its failover domain')}</span>
  </div>
);

function takenSeat(service: Service, state: string, note = '', kind = 'here') {
  return (
    <button
      class={`seat ${kind} ${toneOf(state)}`}
      aria-haspopup="dialog"
      onClick={() => showMenu(shortName(service.name), <ServiceActions service={service} />)}
    >
      <State word={state === 'unknown' ? t('may still be running') : state} tone={toneOf(state)} />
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
    note || (score && t('score {0}', score)),
    /replica|stopped/.test(state) ? 'may' : 'here',
  );
}

function seat(service: Service, state: string, node: ClusterNode, allowed: boolean) {
  if (service.owner === node.name) return takenSeat(service, state);
  if (state === 'failed' && service.lastOwner === node.name)
    return takenSeat(service, state, t('may still be running'));
  if (!allowed) return forbiddenSeat();
  if (!takesServices(node)) return null;
  if (!isMovable(service, state)) return <div class="seat may">{t('stands by')}</div>;
  const verb = service.owner ? t('Move here…') : t('Start here…');
  return (
    <button
      class="seat may"
      aria-label={`${verb} ${shortName(service.name)}, ${node.name}`}
      onClick={() => askToPlace(service, node.name)}
    >
      {verb}
    </button>
  );
}

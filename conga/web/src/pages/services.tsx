// The list of services, and one service with the reasons for its placement.
import { AddService } from '../forms/add';
import { ElementBox } from '../forms/element';
import { formatTime, t } from '../i18n';
import { serviceState } from '../model/health';
import { counterpart, descendants, domainOf, fullName, nameOf, servicesOf, usersOf } from '../model/tree';
import { api, inCluster } from '../state/api';
import { activeRoot, draftRoot } from '../state/draft';
import { live, serviceStatus } from '../state/live';
import { link } from '../state/router';
import { type Service, type Tree } from '../types';
import { Loaded, Note, Section, State, Table, Time } from '../ui/parts';
import { Collection, Detail } from './collection';
import { describeDomain } from './configuration';
import { BulkServiceActions, OperationButton, ServiceActions } from './operations';

interface Explanation {
  waitsFor: string;
  nodes: { name: string; score: string; why: string }[];
  decisions: { when: number; what: string; why: string }[];
}

function stateOf(element: Tree) {
  const service = serviceStatus(fullName(element));
  if (service) return serviceState(live.value!.status, service);
  return live.value && (counterpart(element, activeRoot()) ? 'unknown' : 'not applied');
}

export function Services() {
  const actions =
    live.value &&
    (live.value.status.locked ? (
      <OperationButton
        group="cluster"
        action="unlock"
        subjects={['']}
        verb={t('Unlock starts')}
        outcome={t('Waiting services start.')}
      />
    ) : (
      <OperationButton
        group="cluster"
        action="lock"
        subjects={['']}
        verb={t('Lock starts')}
        outcome={t('No service fails over until you unlock them.')}
      />
    ));
  return (
    <Collection
      title={t('Services')}
      lead={t('Each service runs on one node at a time.')}
      elements={servicesOf(draftRoot())}
      actions={actions}
      bulk={live.value && ((ticked) => <BulkServiceActions names={ticked.map(fullName)} />)}
      keywords={(one) => [t(stateOf(one) ?? ''), serviceStatus(fullName(one))?.owner, one.attributes.domain].join(' ')}
      addLabel={t('Add service')}
      addDialog={<AddService />}
      detail={(element) => <ServiceDetail element={element} />}
      heads={[
        ...(live.value ? [t('State'), t('Node'), t('Restarts'), t('Last change')] : []),
        t('Failover domain'),
        t('Recovery'),
        t('Autostart'),
        t('Resources'),
      ]}
      row={(one) => [
        ...(live.value
          ? [
              <State word={stateOf(one)!} />,
              serviceStatus(fullName(one))?.owner,
              serviceStatus(fullName(one))?.restarts,
              <Time ms={serviceStatus(fullName(one))?.sinceMs ?? 0} />,
            ]
          : []),
        one.attributes.domain ?? t('any node'),
        t(one.attributes.recovery ?? 'restart'),
        /^(0|no)$/.test(one.attributes.autostart) ? t('no') : t('yes'),
        descendants(one)
          .filter((part) => part.name !== 'action')
          .map(nameOf)
          .join(', '),
      ]}
    />
  );
}

function ServiceDetail({ element }: { element: Tree }) {
  const service = serviceStatus(fullName(element));
  const state = stateOf(element);
  const domain = domainOf(element);
  return (
    <Detail
      element={element}
      state={state}
      actions={service && <ServiceActions service={service} />}
      lead={
        service && state === 'started' ? t('Runs on {0} since {1}.', service.owner, formatTime(service.sinceMs)) : ''
      }
    >
      {element.children.length > 0 && (
        <Section title={t('Resources')}>
          <Outline parent={element} />
        </Section>
      )}
      {service && <Reasons service={service} />}
      {domain && (
        <Section title={t('Failover domain')}>
          <p>{describeDomain(domain)}</p>
          <details>
            <summary>{t('Edit the domain of {0}', usersOf(domain))}</summary>
            <ElementBox element={domain} />
          </details>
        </Section>
      )}
    </Detail>
  );
}

function Outline({ parent }: { parent: Tree }) {
  const parts = parent.children.filter((child) => child.name !== 'action');
  return (
    <ul class="outline">
      {parts.map((part) => (
        <li>
          <code class="muted">{part.name}</code>{' '}
          {part.attributes.ref ? <a href={link('resources', fullName(part))}>{nameOf(part)}</a> : nameOf(part)}
          {part.children.length > 0 && <Outline parent={part} />}
        </li>
      ))}
    </ul>
  );
}

function Reasons({ service }: { service: Service }) {
  const { nodes, configVersion } = live.value!.status;
  return (
    <Loaded
      from={() => api<Explanation>('GET', inCluster('/explain?service=' + encodeURIComponent(service.name)))}
      version={JSON.stringify([service, nodes, configVersion])}
    >
      {(why) => (
        <>
          {why.waitsFor && <Note tone="warn">{why.waitsFor}</Note>}
          <div class="halves">
            <Section title={t('Where it can run')}>
              <Table
                heads={[t('Node'), t('Reason')]}
                items={why.nodes}
                row={(node) => [
                  node.name,
                  <>
                    <State
                      word={node.score === 'illegal' ? t('not allowed') : t('possible')}
                      tone={node.score === 'illegal' ? 'off' : 'ok'}
                    />{' '}
                    <span class="muted">({node.why})</span>
                  </>,
                ]}
              />
            </Section>
            <Section title={t('Latest decisions')}>
              <Table
                heads={[t('Time'), t('Decision'), t('Reason')]}
                items={why.decisions.slice(-5).reverse()}
                row={(one) => [<Time ms={one.when * 1000} />, one.what, one.why]}
              />
            </Section>
          </div>
        </>
      )}
    </Loaded>
  );
}

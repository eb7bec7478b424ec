// The services and nodes with their actions, from the cluster's state alone.
import { t } from '../i18n';
import { serviceState } from '../model/health';
import { seatsOf } from '../model/seats';
import { shortName } from '../model/tree';
import { live } from '../state/live';
import { type ClusterState, type Service } from '../types';
import { Section, State, Table } from '../ui/parts';
import { NodeActions, ServiceActions } from './operations';

/** A name, with the role that the service has there. */
export const withRole = (name: string, role: string) => (role ? t('{0} ({1})', name, t(role)) : name);

/** The nodes on which a service runs. */
export const whereOf = (service?: Service) =>
  service && live.value
    ? seatsOf(live.value.status, service)
        .map(({ node, role }) => withRole(node, role))
        .join(', ')
    : (service?.owner ?? '');

export const RunningServices = ({ status }: ClusterState) => (
  <Section title={t('Services')}>
    <Table
      heads={[t('Name'), t('State'), t('Node'), t('Previous node'), t('Restarts'), t('Action')]}
      items={status.services}
      row={(one) => [
        shortName(one.name),
        <State word={serviceState(status, one)} />,
        whereOf(one),
        one.lastOwner,
        one.restarts,
        <div class="actions">
          <ServiceActions service={one} />
        </div>,
      ]}
    />
  </Section>
);

export const RunningNodes = ({ status }: ClusterState) => (
  <Section title={t('Nodes')}>
    <Table
      heads={[t('Name'), t('State'), t('Action')]}
      items={status.nodes}
      row={(node) => [
        node.name,
        <State word={node.state} />,
        <div class="actions">
          <NodeActions name={node.name} />
        </div>,
      ]}
    />
  </Section>
);

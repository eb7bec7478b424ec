// The services and nodes with their actions, from the cluster's state alone.
import { t } from '../i18n';
import { serviceState } from '../model/health';
import { shortName } from '../model/tree';
import { type ClusterState } from '../types';
import { Section, State, Table } from '../ui/parts';
import { NodeActions, ServiceActions } from './operations';

export const RunningServices = ({ status }: ClusterState) => (
  <Section title={t('Services')}>
    <Table
      heads={[t('Name'), t('State'), t('Node'), t('Previous node'), t('Restarts'), t('Action')]}
      items={status.services}
      row={(one) => [
        shortName(one.name),
        <State word={serviceState(status, one)} />,
        one.owner,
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

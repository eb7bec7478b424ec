// The health checks of a service's resources, with their last answers.
import { t } from '../i18n';
import { type Explanation } from '../types';
import { Section, State, Table } from '../ui/parts';

export function HealthChecks({ resources }: { resources: Explanation['resources'] }) {
  // A node of release 0.6.0 does not tell.
  const checked = resources.filter((one) => one.health && one.health !== 'none');
  return checked.length ? (
    <Section title={t('Health checks')}>
      <Table
        heads={[t('Resource'), t('State'), t('Last answer')]}
        items={checked}
        row={(one) => [
          one.path.slice(one.path.lastIndexOf('/') + 1),
          one.health === 'passes' ? (
            <State word={t('passes')} tone="ok" />
          ) : (
            <State word={t('does not pass')} tone={one.health === 'fails' ? 'error' : 'warn'} />
          ),
          <code>{one.answer}</code>,
        ]}
      />
    </Section>
  ) : null;
}

// The outages of an incident or a drill.
import { type IncidentsEntry as Incident, type ServiceOutage } from '../api-types';
import { formatDuration, t } from '../i18n';
import { groupBy } from '../model/groups';
import { valuesOf } from '../model/recorded';
import { shortName } from '../model/tree';
import { link } from '../state/router';
import { Section, State, Table } from '../ui/parts';

const totalOf = (own: ServiceOutage[]) => own.reduce((sum, one) => sum + (one.endedMs && one.endedMs - one.beganMs), 0);

/** Each service with its outages. Those that are not back come first, and then the longest. */
const byService = (outages: ServiceOutage[]) =>
  groupBy(outages, (one) => one.service)
    .map(([service, own]) => ({ service, own, back: own.every((one) => one.endedMs), ms: totalOf(own) }))
    .sort((a, b) => Number(a.back) - Number(b.back) || b.ms - a.ms);

/** The services that an order or an update has stopped for good. Nobody waits for them to come back. */
export const stoppedOnPurpose = ({ kind, events }: Incident) =>
  /^(order|update)$/.test(kind)
    ? events.map(valuesOf).flatMap((one) => (one.step === 'disabled' ? one.service : []))
    : [];

/** The worst outage in a few words. */
export function worstOutage(incident: Incident) {
  const stopped = stoppedOnPurpose(incident);
  const [worst, ...others] = byService(incident.outages);
  if (!worst) return '';
  const text = t(
    '{0}: {1}',
    shortName(worst.service),
    worst.back ? formatDuration(worst.ms) : stopped.includes(worst.service) ? t('stopped by an order') : t('not back'),
  );
  return others.length ? `${text} +${others.length}` : text;
}

export const Outages = ({ all, stopped = [] }: { all: ServiceOutage[]; stopped?: string[] }) => (
  <Section title={t('Outages')}>
    <Table
      heads={[t('Service'), t('Down for'), t('Nodes')]}
      items={byService(all)}
      empty={t('No running service was interrupted.')}
      row={({ service, own, back, ms }) => [
        <a href={link('services', service)}>{shortName(service)}</a>,
        back ? (
          formatDuration(ms)
        ) : stopped.includes(service) ? (
          <State word={t('stopped by an order')} tone="off" />
        ) : (
          <State word={t('not back')} tone="error" />
        ),
        [own[0].from, ...own.map((one) => one.to)].filter(Boolean).join(' → '),
      ]}
    />
  </Section>
);

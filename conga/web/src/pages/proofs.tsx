// What has really worked with its present definition, as the cluster remembers it.
import { t } from '../i18n';
import { draft } from '../state/draft';
import { live } from '../state/live';
import { Age, Facts, Section } from '../ui/parts';

const provenAt = (kind: string, subject: string, node: string) =>
  live.value?.status.evidence.proofs.find((one) => one.kind === kind && one.subject === subject && one.node === node)
    ?.atMs;

/** When a method, by its number, or else the watchdog has last fenced a node. A draft may have other methods. */
export function LastFenced({ node, method }: { node: string; method?: number }) {
  if (!live.value || draft.value?.difference.length) return null;
  const atMs = method ? provenAt('method', String(method), node) : provenAt('watchdog', '', node);
  return (
    <div>
      {atMs ? t('has fenced') : t('has not fenced yet')} {atMs && <Age ms={atMs} />}
    </div>
  );
}

/** When a service has last run on each node. */
export function LastRuns({ service, owner }: { service: string; owner: string }) {
  const when = (node: string) => {
    const atMs = provenAt('service', service, node);
    return node === owner ? t('runs now') : atMs ? <Age ms={atMs} /> : t('not yet');
  };
  return (
    <Section title={t('Last ran')}>
      <Facts rows={(live.value?.status.nodes ?? []).map(({ name }) => [name, when(name)])} />
    </Section>
  );
}

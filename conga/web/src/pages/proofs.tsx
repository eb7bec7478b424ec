// What has really worked with its present definition, as the cluster remembers it.
import { t } from '../i18n';
import { findAll, nameOf, ownerOf } from '../model/tree';
import { draft } from '../state/draft';
import { live } from '../state/live';
import { type Tree } from '../types';
import { Age, Facts, Section, State } from '../ui/parts';

const provenAt = (kind: string, subject: string, node: string) =>
  live.value?.status.evidence.proofs.find((one) => one.kind === kind && one.subject === subject && one.node === node)
    ?.atMs;

/** The cluster's proofs are about the applied settings, which a draft may have changed. */
const showsApplied = () => !!live.value && !draft.value?.difference.length;

/** The oldest of the last real fencings by these methods; 0 if one has never fenced. */
export function fencedAt(methods: Tree[]) {
  const times = methods.map((method) => {
    const node = ownerOf(method);
    return provenAt('method', String(findAll(node, 'fence/method').indexOf(method) + 1), nameOf(node)) ?? 0;
  });
  return showsApplied() && times.length ? Math.min(...times) : 0;
}

export const HasFenced = ({ atMs }: { atMs: number }) => (
  <span>
    <State word={t('has fenced')} tone="ok" /> <Age ms={atMs} />{' '}
  </span>
);

export const NotFenced = () => (showsApplied() ? <div class="muted">{t('has not fenced yet')}</div> : null);

export function WatchdogProof({ node }: { node: string }) {
  const atMs = showsApplied() && provenAt('watchdog', '', node);
  return atMs ? <HasFenced atMs={atMs} /> : <NotFenced />;
}

/** When a service has last run on each node. For a service with a primary, only that role counts. */
export function LastRuns({ service, owner, primary }: { service: string; owner: string; primary: boolean }) {
  const when = (node: string) => {
    const atMs = provenAt('service', service, node);
    return node === owner ? t('runs now') : atMs ? <Age ms={atMs} /> : t('not yet');
  };
  return (
    <Section title={primary ? t('Last ran as the primary') : t('Last ran')}>
      <Facts rows={(live.value?.status.nodes ?? []).map(({ name }) => [name, when(name)])} />
    </Section>
  );
}

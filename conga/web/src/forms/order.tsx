// The order of the nodes in a failover domain.
import { type ComponentChildren } from 'preact';
import { t } from '../i18n';
import { nameOf, rankIn, set } from '../model/tree';
import { applyEdits } from '../state/draft';
import { type Tree } from '../types';
import { Button } from '../ui/parts';

interface Ranking {
  names: string[];
  item?: (name: string) => ComponentChildren;
  onChange: (names: string[]) => unknown;
}

/** A numbered list whose items can be moved up. */
export const Ranked = ({ names, item = (name) => name, onChange }: Ranking) => (
  <ol class="ranked">
    {names.map((name, at) => (
      <li key={name}>
        {item(name)}{' '}
        {at > 0 && (
          <Button
            kind="inline"
            needs="EDIT"
            label={`${t('Move up')} ${name}`}
            onClick={() => onChange(names.toSpliced(at - 1, 2, name, names[at - 1]))}
          >
            {t('Move up')}
          </Button>
        )}
      </li>
    ))}
  </ol>
);

/** A change gives each node a priority of its own. */
export function NodeOrder({ domain }: { domain: Tree }) {
  const names = domain.children.map(nameOf).sort((a, b) => rankIn(domain, a) - rankIn(domain, b));
  const reorder = (next: string[]) =>
    applyEdits(domain.children.map((one) => set(one, { priority: String(next.indexOf(nameOf(one)) + 1) })));
  return Number(domain.attributes.ordered) ? <Ranked names={names} onChange={reorder} /> : null;
}

// The page of failover domains.
import { AddDomain } from '../forms/add';
import { labelOf } from '../forms/labels';
import { t } from '../i18n';
import { domainsOf, nameOf, rankIn, usersOf } from '../model/tree';
import { draftRoot } from '../state/draft';
import { type Tree } from '../types';
import { Collection, Detail } from './collection';
import { Later } from './later';

/** What a domain's rules mean, in the order in which nodes are tried. */
export function describeDomain(domain: Tree) {
  const members = domain.children.map(nameOf);
  const ranks = [...new Set(members.map((node) => rankIn(domain, node)))].sort((a, b) => a - b);
  const order = ranks.map((rank) => members.filter((node) => rankIn(domain, node) === rank).join(' / '));
  if (!Number(domain.attributes.restricted)) order.push(t('any other node'));
  const returns = order.length > 1 && !Number(domain.attributes.nofailback);
  return (
    t('Order: {0}.', order.join(' → ')) +
    ' ' +
    (returns
      ? t('A service moves back when an earlier node returns.')
      : t('A service stays where it is when a node returns.'))
  );
}

export const Domains = () => (
  <Collection
    title={t('Domains')}
    lead={t('A failover domain says which nodes a service may use, and which it prefers.')}
    elements={domainsOf(draftRoot())}
    addLabel={t('Add failover domain')}
    addDialog={<AddDomain />}
    detail={(element) => (
      <Detail element={element}>
        <p>{describeDomain(element)}</p>
        <Later part="NodeOrder" domain={element} />
        <Later part="AwayFromPreferred" domain={nameOf(element)} />
      </Detail>
    )}
    heads={[t('Nodes'), t('Rules'), t('Used by')]}
    row={(domain) => [
      domain.children
        .map(nameOf)
        .sort((a, b) => rankIn(domain, a) - rankIn(domain, b))
        .join(', '),
      ['restricted', 'ordered', 'nofailback']
        .filter((rule) => Number(domain.attributes[rule]))
        .map((rule) => labelOf('failoverdomain.' + rule))
        .join(', '),
      usersOf(domain),
    ]}
  />
);

// The named things of a cluster, and which of them a search text means.
import { type Tree } from '../types';
import { devicesOf, domainsOf, formPageOf, nameOf, nodesOf, resourcesOf, servicesOf } from './tree';

export interface Place {
  name: string;
  /** The element's name in cluster.conf; empty for a page. */
  kind: string;
  page: string[];
}

export const placesIn = (root?: Tree): Place[] =>
  [nodesOf, servicesOf, devicesOf, domainsOf, resourcesOf]
    .flatMap((elementsOf) => elementsOf(root))
    .map((element) => ({ name: nameOf(element), kind: element.name, page: formPageOf(element) }));

/** Whole names first, then those that begin with the text, then those that contain it. */
export function bestMatches(places: Place[], text: string) {
  const wanted = text.trim().toLowerCase();
  const rank = ({ name }: Place) => (name.toLowerCase() === wanted ? 0 : name.toLowerCase().startsWith(wanted) ? 1 : 2);
  return places.filter(({ name }) => name.toLowerCase().includes(wanted)).sort((a, b) => rank(a) - rank(b));
}

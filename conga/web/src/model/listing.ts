// The elements of a list page: all that are active, and those that a draft adds.
import { type Draft, type Tree } from '../types';
import { fullName, rootOf } from './tree';

type Trees = Pick<Draft, 'root' | 'base' | 'active'>;

export const activeTree = ({ active, base, root }: Trees): Tree | undefined => active[0] ?? base[0] ?? root[0];

/** An element comes from the draft if the draft has it. */
export function listing(draft: Trees, elementsOf: (root?: Tree) => Tree[]) {
  const drafted = elementsOf(draft.root[0]);
  const names = new Set(drafted.map(fullName));
  return [...drafted, ...elementsOf(activeTree(draft)).filter((one) => !names.has(fullName(one)))];
}

/** Why a listed element is not from the draft; undefined if it is. */
export function absenceOf(draft: Trees, element: Tree) {
  if (rootOf(element) === draft.root[0]) return undefined;
  if (!draft.root.length) return 'malformed';
  const lists = draft.base[0]?.children.filter((one) => one.name === element.parent!.name) ?? [];
  return lists.some((list) => list.children.some((one) => fullName(one) === fullName(element))) ? 'removed' : 'newer';
}

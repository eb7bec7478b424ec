// Where an element of a tree can move.
import { type Edit, type Tree } from '../types';

/** Below a parent, before the child with this index or after the last. */
export interface Place {
  parent: Tree;
  index: number;
}

export type NestingRule = (parent: Tree, child: Tree) => boolean;

/** The children that are shown in a tree. An action is a setting of its parent. */
export const branchesOf = (parent: Tree) => parent.children.filter((child) => child.name !== 'action');

export const placeBefore = (element: Tree): Place => ({ parent: element.parent!, index: element.path.at(-1)! });
export const placeAfter = (element: Tree): Place => ({ parent: element.parent!, index: element.path.at(-1)! + 1 });
export const placeBelow = (parent: Tree): Place => ({ parent, index: parent.children.length });

const isWithin = (element: Tree | undefined, top: Tree): boolean =>
  !!element && (element === top || isWithin(element.parent, top));

/** Whether the move changes something, stays below the top and follows the rule. */
export function canMove(element: Tree, { parent, index }: Place, top: Tree, rule: NestingRule) {
  const stays = parent === element.parent && [0, 1].includes(index - element.path.at(-1)!);
  return !stays && isWithin(parent, top) && !isWithin(parent, element) && rule(parent, element);
}

export function placeForKey(element: Tree, key: string): Place | undefined {
  const siblings = branchesOf(element.parent!);
  const [previous, next] = [-1, 1].map((step) => siblings[siblings.indexOf(element) + step]);
  return {
    ArrowUp: previous && placeBefore(previous),
    ArrowDown: next && placeAfter(next),
    ArrowRight: previous && placeBelow(previous),
    ArrowLeft: placeAfter(element.parent!),
  }[key];
}

export const moveTo = (element: Tree, { parent, index }: Place): Edit => ({
  op: 'move',
  path: element.path,
  to: [...parent.path, index],
});

/** The element's later siblings close the gap, and the new place may be below one of them. */
export function pathAfterMove(element: Tree, { parent, index }: Place) {
  const path = [...parent.path, index];
  const depth = element.path.length - 1;
  if (isWithin(parent, element.parent!) && path[depth] > element.path[depth]) path[depth]--;
  return path;
}

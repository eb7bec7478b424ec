// The resources of a service: their order, and the change between private and shared.
import { type Attributes, type Edit, type Form, type Tree } from '../types';
import { branchesOf, moveTo } from './moves';
import {
  addElement,
  descendants,
  findAll,
  named,
  nameOf,
  ownerOf,
  referencesTo,
  rootOf,
  servicesOf,
  set,
} from './tree';

/** The resources below a parent, in the order in which rgmanager starts or stops them. */
export function runOrder(parent: Tree, operation: 'start' | 'stop', types: Form[]): Tree[] {
  const levels = types.find((type) => type.name === parent.name)?.levels ?? [];
  const starts = operation === 'start';
  const children = starts ? branchesOf(parent) : branchesOf(parent).reverse();
  const levelled = levels
    .filter((level) => level[operation])
    .sort((a, b) => a[operation] - b[operation])
    .flatMap((level) => children.filter((child) => child.name === level.type));
  const others = children.filter((child) => !levelled.includes(child));
  return starts
    ? [...levelled, ...others].flatMap((child) => [child, ...runOrder(child, operation, types)])
    : [...others, ...levelled].flatMap((child) => [...runOrder(child, operation, types), child]);
}

/** rgmanager's name for one use of a resource, such as `service:web/fs:data`. */
export function pathOfUse(use: Tree, types: Form[]): string {
  const primary = types.find((type) => type.name === use.name)?.fields.find((one) => one.traits.includes('primary'));
  const own = `${use.name}:${use.attributes.ref ?? use.attributes[primary?.name ?? 'name']}`;
  return use.parent!.name === 'rm' ? own : `${pathOfUse(use.parent!, types)}/${own}`;
}

/**
 * A resource's state among those that rgmanager reports. In a service with a primary, it nests the resources below
 * `<primary>` in those that it promotes, so only the last part of the path is the same as in cluster.conf.
 */
export function stateOfUse(use: Tree, types: Form[], states: { path: string; state: string }[]) {
  const path = pathOfUse(use, types);
  const own = path.slice(pathOfUse(use.parent!, types).length);
  const moved = findAll(ownerOf(use), 'primary').length > 0;
  return states.find((one) => (moved ? one.path.endsWith(own) : one.path === path))?.state;
}

/** Attributes that begin with __ belong to a use, not to the resource. */
const parametersOf = (resource: Tree) => Object.entries(resource.attributes).filter(([key]) => !key.startsWith('__'));

const copyActions = (from: Tree, path: number[]) =>
  findAll(from, 'action').map(({ name, attributes }): Edit => ({ op: 'add', path, name, attributes }));

const definitionOf = (use: Tree) => named(findAll(rootOf(use), 'rm/resources/' + use.name), use.attributes.ref);

export function shareResource(use: Tree): Edit[] {
  const parameters = parametersOf(use);
  const { edits, path } = addElement(rootOf(use), 'rm/resources/' + use.name, Object.fromEntries(parameters));
  return [
    ...edits,
    set(use, { ...Object.fromEntries(parameters.map(([key]) => [key, ''])), ref: nameOf(use) }),
    ...findAll(use, 'action')
      .reverse()
      .map((action): Edit => ({ op: 'move', path: action.path, to: [...path, 0] })),
  ];
}

/** Whether it is the only use, and has no settings that rgmanager ignores on a reference but would then apply. */
export function canBePrivate(use: Tree) {
  const definition = definitionOf(use);
  return (
    !!definition &&
    referencesTo(definition).length === 1 &&
    parametersOf(use).length === 1 &&
    !findAll(use, 'action').length
  );
}

export function makePrivate(use: Tree): Edit[] {
  const definition = definitionOf(use)!;
  return [
    set(use, { ...Object.fromEntries(parametersOf(definition)), ref: '' }),
    ...findAll(definition, 'action')
      .reverse()
      .map((action) => moveTo(action, { parent: use, index: 0 })),
    { op: 'remove', path: definition.path },
  ];
}

/** A sibling with some other values. The resources below the original are not copied: most can be used only once. */
export function copyResource(resource: Tree, values: Attributes) {
  const { edits, path } = addElement(resource.parent!, resource.name, {
    ...resource.attributes,
    ...values,
  });
  return [...edits, ...copyActions(resource, path)];
}

/** Groups of private resources that differ only in their names. */
export function duplicateResources(root: Tree) {
  const groups = new Map<string, Tree[]>();
  for (const one of servicesOf(root).flatMap(descendants)) {
    const parameters = parametersOf(one)
      .filter(([key]) => key !== 'name')
      .sort();
    if (one.name === 'action' || one.attributes.ref || !parameters.length) continue;
    const key = JSON.stringify([one.name, parameters]);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(one);
  }
  return [...groups.values()].filter((group) => group.length > 1);
}

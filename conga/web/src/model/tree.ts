// Queries and edits on the tree of cluster.conf. No state, no requests.
import { type Attributes, type Edit, type Tree } from '../types';

const LIST_PAGES = new Map(
  Object.entries({
    clusternodes: 'nodes',
    fencedevices: 'fencing',
    failoverdomains: 'domains',
    resources: 'resources',
  }),
);

/** The attributes by which a service names others. */
const RELATIONS = ['depend', 'with', 'apart'];

export function connectTree(element: Tree, path: number[], parent?: Tree) {
  Object.assign(element, { path, parent });
  element.children.forEach((child, index) => connectTree(child, [...path, index], element));
}

/** The elements at a path of names, such as `rm/resources`; a step may be a star. */
export const findAll = (from: Tree | undefined, path: string) =>
  path
    .split('/')
    .reduce(
      (found, name) => found.flatMap((one) => one.children.filter((child) => name === '*' || child.name === name)),
      from ? [from] : [],
    );

export const descendants = (element: Tree): Tree[] => element.children.flatMap((one) => [one, ...descendants(one)]);

export const keyAttribute = (element: Tree) =>
  ['ref', 'name', 'address', 'InstanceName', 'SID', 'program'].find((key) => key in element.attributes) ?? 'name';
export const nameOf = (element: Tree) => element.attributes[keyAttribute(element)] ?? '';
export const fullName = (element: Tree) => `${element.name}:${nameOf(element)}`;
/** The outlet, blade or VM that a use of a fence device names. */
export const portOf = ({ attributes }: Tree) =>
  attributes.plug ?? attributes.port ?? attributes.blade ?? attributes.domain ?? '';
export const shortName = (service: string) => service.replace(/^service:/, '');

export const nodesOf = (root?: Tree) => findAll(root, 'clusternodes/clusternode');
/** In a file without any nodeid, a node's id is its position. */
const idsArePositions = (root?: Tree) => nodesOf(root).every((node) => !node.attributes.nodeid);
export const nodeIdOf = (root: Tree | undefined, node: Tree) =>
  idsArePositions(root) ? String(nodesOf(root).indexOf(node) + 1) : node.attributes.nodeid;
export const devicesOf = (root?: Tree) => findAll(root, 'fencedevices/fencedevice');
export const domainsOf = (root?: Tree) => findAll(root, 'rm/failoverdomains/failoverdomain');
export const resourcesOf = (root?: Tree) => findAll(root, 'rm/resources/*');
export const servicesOf = (root?: Tree) => [...findAll(root, 'rm/service'), ...findAll(root, 'rm/vm')];
export const fenceUses = (node?: Tree) => findAll(node, 'fence/method/device');
export const nextMethodName = (node: Tree) =>
  String(Math.max(0, ...findAll(node, 'fence/method').map((one) => Number(nameOf(one)) || 0)) + 1);
export const named = (elements: Tree[], name?: string) => elements.find((one) => nameOf(one) === name);

export const rootOf = (element: Tree): Tree => (element.parent ? rootOf(element.parent) : element);

/** The same element in another version of the file. */
export function counterpart(element: Tree, otherRoot?: Tree): Tree | undefined {
  if (!element.parent) return otherRoot;
  const alike = (one: Tree) => fullName(one) === fullName(element);
  return counterpart(element.parent, otherRoot)?.children.filter(alike)[
    element.parent.children.filter(alike).indexOf(element)
  ];
}

/** The node, service or domain that an element is part of. */
export const ownerOf = (element: Tree): Tree =>
  !element.parent || /^(clusternode|service|vm|failoverdomain)$/.test(element.name) ? element : ownerOf(element.parent);

/** The full names in `depend`. A name may contain blanks, so only the next type ends it. */
export const splitDependencies = (list = '') => list.split(/\s+(?=(?:service|vm):)/).filter(Boolean);
export const dependenciesOf = (service: Tree) => splitDependencies(service.attributes.depend);

/** The services in `with` or `apart`, where a name may lack its type. */
export const namedBy = (service: Tree, rule: string) =>
  splitDependencies(service.attributes[rule]?.trim()).flatMap((names) =>
    /^(service|vm):/.test(names) ? [names] : names.split(/\s+/),
  );

/** The attributes elsewhere that name an element, in document order, and their values after a new name or none. */
export function referencesTo(element: Tree) {
  const where = (types: string[], key: string) =>
    descendants(rootOf(element))
      .filter((one) => types.includes(one.name) && one.attributes[key] === nameOf(element))
      .map((from) => ({ from, key, renamed: (name: string) => name }));
  const isMeant = (name: string) => shortName(name) === shortName(fullName(element));
  // A name without a type ends at a blank, and belongs to the typed name before it.
  const inList = (from: Tree, key: string) => (name: string) => {
    const names = namedBy(from, key)
      .map((one) => (isMeant(one) ? name && `${element.name}:${name}` : one))
      .filter(Boolean);
    const bare = !/(^|\s)(service|vm):/.test(from.attributes[key]) && !/\s/.test(name);
    return names.map((one) => (bare ? shortName(one) : /^(service|vm):/.test(one) ? one : 'service:' + one)).join(' ');
  };
  switch (element.parent?.name) {
    case 'clusternodes':
      return where(['failoverdomainnode', 'master'], 'name');
    case 'fencedevices':
      return where(['device'], 'name');
    case 'failoverdomains':
      return where(['service', 'vm'], 'domain');
    case 'resources':
      return where([element.name], 'ref');
    case 'rm':
      return servicesOf(rootOf(element)).flatMap((from) =>
        RELATIONS.filter((key) => namedBy(from, key).some(isMeant)).map((key) => ({
          from,
          key,
          renamed: inList(from, key),
        })),
      );
    default:
      return [];
  }
}

export const usersOf = (element: Tree) =>
  [...new Set(referencesTo(element).map((one) => nameOf(ownerOf(one.from))))].join(', ');

export const set = (element: Tree, attributes: Attributes): Edit => ({ op: 'set', path: element.path, attributes });

/** Sets an attribute. References follow a new name. */
export function setAttribute(element: Tree, key: string, value: string) {
  const references = key === keyAttribute(element) && value ? referencesTo(element) : [];
  return [set(element, { [key]: value }), ...references.map((one) => set(one.from, { [one.key]: one.renamed(value) }))];
}

/** Adds an element at a path of names, with any parents that are missing. Also returns where it will be. */
export function addElement(from: Tree, names: string, attributes: Attributes) {
  const edits: Edit[] = [];
  let { path, children } = from;
  names.split('/').forEach((name, step, steps) => {
    const last = step === steps.length - 1;
    const present = last ? undefined : children.find((child) => child.name === name);
    if (!present) edits.push({ op: 'add', path, name, attributes: last ? attributes : {} });
    path = present?.path ?? [...path, children.length];
    children = present?.children ?? [];
  });
  return { edits, path };
}

const isOptional = ({ key }: { key: string }) => key === 'domain' || RELATIONS.includes(key);

/** An element, and the references that mean nothing without it. */
const removedWith = (element: Tree) =>
  new Set([element, ...referencesTo(element).flatMap((one) => (isOptional(one) ? [] : one.from))]);

/** The other resources that services have below a resource, or below the uses of a shared one. */
export function nestedResources(element: Tree) {
  const gone = removedWith(element);
  const uses = [...gone].filter((one) => one.parent && /^(service|vm)$/.test(ownerOf(one.parent).name));
  return [...new Set(uses.flatMap(descendants))].filter((one) => one.name !== 'action' && !gone.has(one));
}

/**
 * Removes an element and what refers to it, from the end of the file backwards so that the paths stay valid. The nested
 * resources take its place, unless they are to go too.
 */
export function removeElement(element: Tree, keepNested = true): Edit[] {
  if (element.name === 'clusternode' && element.parent?.name === 'clusternodes')
    return [{ op: 'remove-node', path: [], name: nameOf(element) }];
  const root = rootOf(element);
  const optional = referencesTo(element).filter(isOptional);
  const gone = removedWith(element);
  const kept = keepNested ? nestedResources(element) : [];
  const childrenByThen = (parent: Tree): Tree[] =>
    parent.children.flatMap((one) =>
      gone.has(one) ? childrenByThen(one).filter((below) => kept.includes(below)) : one,
    );
  const lift = (use: Tree) =>
    childrenByThen(use)
      .flatMap((one, index): Edit[] =>
        kept.includes(one)
          ? [{ op: 'move', path: [...use.path, index], to: use.path.with(-1, use.path.at(-1)! + 1) }]
          : [],
      )
      .reverse();
  return [
    ...optional.map((one) => set(one.from, { [one.key]: one.renamed('') })),
    ...descendants(root)
      .filter((one) => gone.has(one))
      .reverse()
      .flatMap((one): Edit[] => [...lift(one), { op: 'remove', path: one.path }]),
  ];
}

/** Sets attributes of the element at a path of names, and adds it if it is missing. */
export function setOrAdd(from: Tree, names: string, attributes: Attributes) {
  const [present] = findAll(from, names);
  return present ? [set(present, attributes)] : addElement(from, names, attributes).edits;
}

export const hasWatchdog = (root?: Tree) => findAll(root, 'fence_daemon').some((one) => one.attributes.watchdog);

/** Lets the server set two-node mode and the expected votes for the nodes that the draft then has. */
export const FIT_VOTES: Edit = { op: 'fit-votes', path: [] };

/** How a failover domain ranks a node: lower is better, Infinity is forbidden. */
export function rankIn(domain: Tree | undefined, node: string) {
  if (!domain) return 0;
  const member = named(domain.children, node);
  if (!member) return Number(domain.attributes.restricted) ? Infinity : 1000;
  return Number(domain.attributes.ordered) ? Number(member.attributes.priority ?? 0) : 0;
}

export const domainOf = (service: Tree) =>
  domainsOf(rootOf(service)).find((one) => nameOf(one).toLowerCase() === service.attributes.domain?.toLowerCase());

/** The nodes that a service's domain ranks first; none if all are equal. */
export function preferredNodes(service: Tree) {
  const domain = domainOf(service);
  const names = nodesOf(rootOf(service)).map(nameOf);
  const best = Math.min(...names.map((name) => rankIn(domain, name)));
  const first = names.filter((name) => rankIn(domain, name) === best);
  return first.length < names.length ? first : [];
}

/** The page that has an element's form, and the object on it. */
export function formPageOf(element: Tree): string[] {
  const { parent, name } = element;
  if (!parent) return ['settings'];
  const list = LIST_PAGES.get(parent.name);
  if (list) return [list, fullName(element)];
  if (parent.name === 'rm' && /^(service|vm)$/.test(name)) return ['services', fullName(element)];
  if (/^(cman|quorumd)$/.test(name)) return ['quorum'];
  return LIST_PAGES.has(name) ? [LIST_PAGES.get(name)!] : formPageOf(parent);
}

// Changes of cluster.conf that touch several elements: another transport, and the syntax of RHEL 4.
import { type Edit, type Tree } from '../types';
import { descendants, findAll, FIT_VOTES, nodesOf, set, setOrAdd } from './tree';

/** From the end of the file backwards, so that the paths stay valid. These edits must come last. */
const removals = (root: Tree, gone: Tree[]) =>
  descendants(root)
    .filter((one) => gone.includes(one))
    .reverse()
    .map((one): Edit => ({ op: 'remove', path: one.path }));
const multicastsOf = (root: Tree) => [
  ...findAll(root, 'cman/multicast'),
  ...findAll(root, 'clusternodes/clusternode/multicast'),
];

/** The transport, which is empty for multicast, and the multicast address if one is set. */
export function transportOf(root: Tree) {
  const cman = findAll(root, 'cman')[0]?.attributes ?? {};
  return {
    transport: cman.broadcast === 'yes' ? 'udpb' : (cman.transport ?? '').replace(/^udp$/, ''),
    address:
      multicastsOf(root)
        .map((one) => one.attributes.addr)
        .find(Boolean) ?? '',
  };
}

/** Ports and interfaces stay, because they apply to every transport. */
export function convertTransport(root: Tree, transport: string, address = '') {
  const addr = transport ? '' : address;
  const obsolete = multicastsOf(root).filter((one) => !addr || one.parent!.name !== 'cman');
  return [
    ...(transport || findAll(root, 'cman').length ? setOrAdd(root, 'cman', { transport, broadcast: '' }) : []),
    ...(addr ? setOrAdd(root, 'cman/multicast', { addr }) : []),
    ...obsolete.map((one) => set(one, { addr: '' })),
    ...removals(
      root,
      obsolete.filter((one) => Object.keys(one.attributes).every((key) => key === 'addr')),
    ),
  ];
}

/** The edits for each kind of old syntax, to be applied in this order. A current file needs none. */
export const legacyConversions = (root: Tree) => ({
  nodeIds: numberNodes(root),
  actions: renameOptions(root),
  gulm: replaceGulm(root),
});

function numberNodes(root: Tree) {
  const nodes = nodesOf(root);
  const free = nodes
    .map((_, index) => index + 1)
    .filter((id) => !nodes.some((node) => Number(node.attributes.nodeid) === id));
  return nodes
    .filter((node) => !node.attributes.nodeid)
    .map((node, index) => set(node, { nodeid: String(free[index]) }));
}

const renameOptions = (root: Tree) =>
  nodesOf(root)
    .flatMap(descendants)
    .filter(({ name, attributes }) => name === 'device' && attributes.option && !attributes.action)
    .map((use) => set(use, { action: use.attributes.option, option: '' }));

function replaceGulm(root: Tree) {
  const gulm = findAll(root, 'gulm');
  if (!gulm.length) return [];
  return [
    ...nodesOf(root).map((node) => set(node, { votes: '1' })),
    ...setOrAdd(root, 'cman', {}),
    ...removals(root, gulm),
    FIT_VOTES,
  ];
}

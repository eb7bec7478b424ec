// The edits of the start page's steps: the nodes, their fencing, and a first service.
import { type Attributes, type Edit, type Tree } from '../types';
import { fenceUses, hasWatchdog, nameOf, nextMethodName, nodesOf, resourcesOf, set, FIT_VOTES } from './tree';

/** An element to write. A section is merged with the one that exists. */
interface Part {
  name: string;
  attributes: Attributes;
  children: Part[];
  section?: boolean;
}

const part = (name: string, attributes: Attributes, ...children: Part[]): Part => ({ name, attributes, children });
const section = (...all: Parameters<typeof part>): Part => ({ ...part(...all), section: true });
const when = (condition: unknown, one: Part) => (condition ? [one] : []);

function write(parent: Pick<Tree, 'path' | 'children'>, ...parts: Part[]): Edit[] {
  let count = parent.children.length;
  return parts.flatMap(({ name, attributes, children, section }): Edit[] => {
    const present = section && parent.children.find((child) => child.name === name);
    return present
      ? [set(present, attributes), ...write(present, ...children)]
      : [
          { op: 'add', path: parent.path, name, attributes },
          ...write({ path: [...parent.path, count++], children: [] }, ...children),
        ];
  });
}

export const unfencedNodes = (root: Tree) =>
  hasWatchdog(root) ? [] : nodesOf(root).filter((node) => !fenceUses(node).length);

/** Only a node's own multicast element can name an interface. */
export function startCluster(root: Tree, nodes: string[], { name, transport = '', addr = '', link = '' }: Attributes) {
  const node = (name: string, index: number) =>
    part(
      'clusternode',
      { name, nodeid: String(index + 1), votes: '1' },
      ...when(link, part('multicast', { addr, interface: link })),
    );
  return [
    set(root, { name }),
    ...write(
      root,
      section('clusternodes', {}, ...nodes.map(node)),
      section('cman', { transport, broadcast: '' }, ...when(addr, section('multicast', { addr }))),
    ),
    FIT_VOTES,
  ];
}

/** What identifies a node to its fence device. With an address, it has a device of its own. */
export interface Wiring {
  node: Tree;
  address?: Attributes;
  use: Attributes;
}

export function startFencing(root: Tree, device: Attributes, wirings: Wiring[], daemon: Attributes) {
  const deviceOf = ({ node, address }: Wiring) =>
    address ? { ...device, ...address, name: `${device.name}-${nameOf(node)}` } : device;
  // A node must register its key before it can write to reserved disks.
  const unfences = /^fence_(scsi|mpath)$/.test(device.agent);
  return [
    ...write(
      root,
      section('fence_daemon', daemon),
      section('fencedevices', {}, ...[...new Set(wirings.map(deviceOf))].map((one) => part('fencedevice', one))),
    ),
    ...wirings.flatMap((wiring) => {
      const use = { name: deviceOf(wiring).name, ...wiring.use };
      return write(
        wiring.node,
        section('fence', {}, part('method', { name: nextMethodName(wiring.node) }, part('device', use))),
        ...when(unfences, section('unfence', {}, part('device', { ...use, action: 'on' }))),
      );
    }),
  ];
}

/** A path is an init script; anything else is a systemd unit. */
export const programResource = (name: string, program: string) =>
  program.startsWith('/') ? part('script', { name, file: program }) : part('systemd', { name, unit: program });

/** The resources are shared, and nested so that the program starts last and stops first. */
export function startService(root: Tree, values: Attributes, onlyOn: string[]) {
  const { name, address, monitor_link, device, mountpoint, program } = values;
  const resources = [
    ...when(device || mountpoint, part('fs', { name, device, mountpoint })),
    ...when(address, part('ip', { address, monitor_link })),
    ...when(program, programResource(program.split('/').at(-1)!, program)),
  ];
  const isDefined = ({ name, attributes: { monitor_link: _, ...identity } }: Part) =>
    resourcesOf(root).some(
      (one) => one.name === name && Object.keys(identity).every((key) => one.attributes[key] === identity[key]),
    );
  const uses = resources.reduceRight<Part[]>(
    (below, one) => [part(one.name, { ref: one.attributes.name ?? address }, ...below)],
    [],
  );
  const members = onlyOn.map((node) => part('failoverdomainnode', { name: node, priority: '1' }));
  const domain = part('failoverdomain', { name, ordered: '0', restricted: '1' }, ...members);
  return write(
    root,
    section(
      'rm',
      {},
      ...when(members.length, section('failoverdomains', {}, domain)),
      section('resources', {}, ...resources.filter((one) => !isDefined(one))),
      part('service', { name, domain: members.length ? name : '', autostart: '1' }, ...uses),
    ),
  );
}

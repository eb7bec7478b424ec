// Quorum as a cluster.conf sets it (cman(5), qdisk(5)), once all nodes have been members.
import { type Tree } from '../types';
import { findAll, nameOf, nodesOf } from './tree';

export interface Voting {
  nodes: { name: string; votes: number }[];
  diskVotes: number;
  needed: number;
  twoNode: boolean;
}

const whole = (text: string | undefined, otherwise: number) => (/^\d+$/.test(text ?? '') ? Number(text) : otherwise);
const total = (nodes: Voting['nodes']) => nodes.reduce((sum, node) => sum + node.votes, 0);

export const quorumDiskOf = (root?: Tree) =>
  findAll(root, 'quorumd').find((one) => one.attributes.label || one.attributes.device || one.attributes.arbiter);

export function votingOf(root: Tree): Voting {
  const cman = findAll(root, 'cman')[0]?.attributes ?? {};
  const nodes = nodesOf(root).map((node) => ({ name: nameOf(node), votes: whole(node.attributes.votes, 1) }));
  const twoNode = whole(cman.two_node, 0) > 0 && nodes.length <= 2;
  const disk = quorumDiskOf(root);
  const diskVotes = disk && !twoNode ? whole(disk.attributes.votes, nodes.length - 1) : 0;
  const expected = Math.max(whole(cman.expected_votes, 0), total(nodes) + diskVotes);
  return { nodes, diskVotes, twoNode, needed: twoNode ? 1 : Math.floor(expected / 2) + 1 };
}

/** The votes that remain. The disk votes only through a node. */
export function votesLeft({ nodes, diskVotes }: Voting, failed: string[], diskWorks: boolean) {
  const left = nodes.filter((node) => !failed.includes(node.name));
  return total(left) + (left.length && diskWorks ? diskVotes : 0);
}

/** How many nodes may fail, whichever they are; -1 if even all together have no quorum. */
export function toleratedFailures(voting: Voting, diskWorks: boolean) {
  const heaviestFirst = voting.nodes.toSorted((a, b) => b.votes - a.votes).map((node) => node.name);
  return heaviestFirst.findLastIndex(
    (_, count) => votesLeft(voting, heaviestFirst.slice(0, count), diskWorks) >= voting.needed,
  );
}

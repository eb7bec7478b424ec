// The quorum disk of a cluster.conf. Votes are counted by the server.
import { type Tree } from '../types';
import { findAll } from './tree';

export const quorumDiskOf = (root?: Tree) =>
  findAll(root, 'quorumd').find((one) => one.attributes.label || one.attributes.device || one.attributes.arbiter);

// The versions of cluster.conf that ccsd keeps.
import { personOf } from '../model/persons';
import { type Version } from '../types';
import { api, inCluster } from './api';

export const loadVersions = async () =>
  (await api<Version[]>('GET', inCluster('/versions'))).map((one) => ({ ...one, by: personOf(one.by) }));

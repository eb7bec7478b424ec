// The API's types under the names that the pages use, and what the pages add to them.
import type * as api from './api-types';

export type {
  ClusterState,
  ClusterStatusInstance as Instance,
  ClusterStatusNode as ClusterNode,
  ClusterStatusService as Service,
  Explanation,
  Finding,
  Form,
  FormField as Field,
  HealthProblem,
  HistoryVersion as Version,
  Impact,
  NodeAgentsCatalogue as Catalogue,
  NodeStatus as Status,
  ObjectChange,
  RicciClientAddress as AgentAddress,
  Task,
  TimelineEvent as ClusterEvent,
} from './api-types';

export type Attributes = Record<string, string>;

/** An element of cluster.conf. The page adds `path` and `parent`. */
export interface Tree extends api.DraftTree {
  children: Tree[];
  path: number[];
  parent?: Tree;
}

export interface Draft extends api.DraftView {
  root: Tree[];
  base: Tree[];
  active: Tree[];
}

export type Edit = Pick<api.Edit, 'op' | 'path'> & Partial<api.Edit>;

/** The editor's session has a file instead of a log-in. */
export type Session = Pick<api.SessionSession, 'user' | 'permissions'> &
  Partial<api.SessionSession & { file: string; member: boolean }>;

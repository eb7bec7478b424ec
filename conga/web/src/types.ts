// The JSON of the API. Each type mirrors a Java record.

export interface ClusterNode {
  name: string;
  id: number;
  votes: number;
  state: 'member' | 'lost' | 'offline';
  rgmanager: boolean;
  maintenance: boolean;
  configVersion: number;
  joinedAtMs: number;
  fencedAtMs: number;
  addresses: string[];
}

export interface Service {
  name: string;
  state: string;
  owner: string;
  lastOwner: string;
  restarts: number;
  sinceMs: number;
  frozen: boolean;
  partial: boolean;
}

export interface Instance {
  service: string;
  node: string;
  state: string;
  score: string;
  note: string;
}

export interface HealthProblem {
  kind: string;
  severity: string;
  subject: string;
  names: string[];
  title: string;
  cause: string;
  remedy: string;
  sinceMs: number;
  seenBy: string;
}

export interface Status {
  cluster: string;
  node: string;
  configVersion: number;
  nodes: ClusterNode[];
  servicesKnown: boolean;
  locked: boolean;
  services: Service[];
  instances: Instance[];
  quorum: { epoch: number; quorate: boolean; votes: number; needed: number; expected: number; deviceVotes: number };
}

export interface Task {
  id: string;
  operation: { action: string; subject: string; target: string };
  by: string;
  atMs: number;
  state: string;
  output: string;
}

export interface ClusterEvent {
  atMs: number;
  kind: string;
  subject: string;
  state: string;
  node: string;
}

export interface ClusterState {
  name: string;
  status: Status;
  agents: Record<string, string>;
  tasks: { node: string; task: Task }[];
  events: ClusterEvent[];
  problems: HealthProblem[];
}

export type Attributes = Record<string, string>;

/** An element of cluster.conf. The page adds `path` and `parent`. */
export interface Tree {
  name: string;
  line: number;
  attributes: Attributes;
  children: Tree[];
  path: number[];
  parent?: Tree;
}

export interface Finding {
  line: number;
  column: number;
  severity: string;
  what: string;
  remedy: string;
}

export interface Draft {
  revision: string;
  text: string;
  root: Tree[];
  base: Tree[];
  findings: Finding[];
  difference: string[];
  outdated: boolean;
  canUndo: boolean;
}

export interface Edit {
  op: 'set' | 'add' | 'remove' | 'up' | 'move';
  to?: number[];
  path: number[];
  name?: string;
  attributes?: Attributes;
}

export interface Field {
  name: string;
  help: string;
  type: string;
  preset: string;
  choices: string[];
  traits: string[];
  effect: string;
  aliases: string[];
}

export interface Form {
  name: string;
  help: string;
  repeats: boolean;
  fields: Field[];
  children: Form[];
  levels: { type: string; start: number; stop: number }[];
  forbidden: string[];
}

export interface Catalogue {
  cluster: Form;
  resources: Form[];
  anyResource: Field[];
  fenceAgents: string[];
}

export interface Impact {
  refusals: string[];
  dangers: string[];
  notices: string[];
  services: { name: string; kind: string; interrupts: boolean; lines: string[] }[];
}

export interface Explanation {
  waitsFor: string;
  nodes: { name: string; score: string; why: string }[];
  decisions: { when: number; what: string; why: string }[];
  resources?: { path: string; state: string }[];
}

export interface Version {
  version: number;
  atMs: number;
  by: string;
  how: string;
}

export interface ObjectChange {
  path: string;
  object: string;
  kind: string;
}

export interface AgentAddress {
  host: string;
  port: number;
  fingerprint: string;
}

export interface Session {
  user: string;
  permissions: Record<string, string[]>;
  csrf?: string;
  system?: boolean;
  method?: string;
  file?: string;
  member?: boolean;
}

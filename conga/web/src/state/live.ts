// The state of clusters, from an event stream, or by polling while there is no stream.
import { computed, signal } from '@preact/signals';
import { allSeats } from '../model/seats';
import { type ClusterState } from '../types';
import { api, inCluster, interruption } from './api';

const STALE_MS = 10_000;

export const live = signal<ClusterState | undefined>(undefined);
export const allClusters = signal<ClusterState[] | undefined>(undefined);
export const now = signal(Date.now());
export const heardAt = signal(Date.now());
export const isStale = computed(() => !!(live.value ?? allClusters.value) && now.value - heardAt.value > STALE_MS);

// The clock drives the polls, which would pile up while they wait for a log-in.
setInterval(() => interruption.peek() || (now.value = Date.now()), 1000);

/** Changes every 5 s, for data that no event announces. */
export const pollRound = computed(() => Math.floor(now.value / 5000));

/** A patch is a whole state, except that it has only the services that changed. */
function patched(before: ClusterState, patch: ClusterState) {
  const changed = new Map(patch.status.services.map((one) => [one.name, one]));
  patch.status.services = before.status.services.map((one) => changed.get(one.name) ?? one);
  return patch;
}

/** Follows the open cluster until the result is called. */
export const followCluster = () =>
  follow(
    inCluster('/stream'),
    async () => [await api<ClusterState>('GET', inCluster('/state'))],
    (states) => (live.value = states?.[0]),
  );

export const followAll = () =>
  follow(
    '/stream',
    () => api('GET', '/clusters'),
    (states) => (allClusters.value = states),
  );

function follow(path: string, poll: () => Promise<ClusterState[]>, show: (states?: ClusterState[]) => void) {
  let source: EventSource;
  let stopped = false;
  const accept = (states?: ClusterState[]) => {
    if (stopped) return;
    heardAt.value = Date.now();
    show(states);
  };
  const connect = () => {
    source = new EventSource('/api/v1' + path);
    // Patches follow the stream's own state; a poll may have shown another meanwhile.
    const streamed = new Map<string, ClusterState>();
    const on = (name: string, update: (data: ClusterState) => unknown) =>
      source.addEventListener(name, (event) => {
        update(JSON.parse(event.data));
        accept([...streamed.values()]);
      });
    source.addEventListener('open', () => streamed.clear());
    on('snapshot', (state) => streamed.set(state.name, state));
    on('patch', (patch) => streamed.set(patch.name, patched(streamed.get(patch.name)!, patch)));
    on('gone', ({ name }) => streamed.delete(name));
    on('alive', () => {});
  };
  const timer = setInterval(() => {
    if (interruption.peek() || (source.readyState === EventSource.OPEN && !isStale.peek())) return;
    source.close();
    connect();
    // A failure shows as stale data.
    poll().then(accept, () => {});
  }, 4000);
  connect();
  return () => {
    accept(undefined);
    stopped = true;
    clearInterval(timer);
    source.close();
  };
}

export const nodeStatus = (name: string) => live.value?.status.nodes.find((node) => node.name === name);

export const seats = computed(() => (live.value ? allSeats(live.value.status) : []));

const servicesByName = computed(() => new Map(live.value?.status.services.map((one) => [one.name, one])));
export const serviceStatus = (name: string) => servicesByName.value.get(name);

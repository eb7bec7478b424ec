// The state of the open cluster, from its event stream, or by polling while there is no stream.
import { computed, signal } from '@preact/signals';
import { type ClusterState } from '../types';
import { api, inCluster } from './api';

const STALE_MS = 10_000;

export const live = signal<ClusterState | undefined>(undefined);
export const now = signal(Date.now());
export const heardAt = signal(Date.now());
export const isStale = computed(() => !!live.value && now.value - heardAt.value > STALE_MS);

setInterval(() => (now.value = Date.now()), 1000);

/** A patch is a whole state, except that it has only the services that changed. */
function patched(before: ClusterState, patch: ClusterState) {
  const changed = new Map(patch.status.services.map((one) => [one.name, one]));
  patch.status.services = before.status.services.map((one) => changed.get(one.name) ?? one);
  return patch;
}

/** Follows the open cluster until the result is called. */
export function followCluster() {
  let source: EventSource;
  let stopped = false;
  const accept = (state?: ClusterState) => {
    if (stopped) return;
    heardAt.value = Date.now();
    live.value = state;
  };
  const connect = () => {
    source = new EventSource('/api/v1' + inCluster('/stream'));
    // Patches follow the stream's own state; a poll may have shown another meanwhile.
    let streamed: ClusterState;
    source.addEventListener('snapshot', (event) => accept((streamed = JSON.parse(event.data))));
    source.addEventListener('patch', (event) => accept((streamed = patched(streamed, JSON.parse(event.data)))));
    source.addEventListener('alive', () => accept(streamed));
  };
  const timer = setInterval(() => {
    if (source.readyState === EventSource.OPEN && !isStale.peek()) return;
    source.close();
    connect();
    // A failure shows as stale data.
    api<ClusterState>('GET', inCluster('/state')).then(accept, () => {});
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

const servicesByName = computed(() => new Map(live.value?.status.services.map((one) => [one.name, one])));
export const serviceStatus = (name: string) => servicesByName.value.get(name);

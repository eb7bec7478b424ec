// The drills and patches of the open cluster. No event announces a step, so an open one is polled.
import { useEffect, useState } from 'preact/hooks';
import { type Walk, type Walks } from '../api-types';
import { openWalk } from '../model/health';
import { api, inCluster } from './api';
import { live } from './live';

const PAUSE_MS = 1500;

/**
 * Loads data, and again after a pause while it is unfinished or cannot be loaded. A drill resets nodes, so a request
 * may be slow or fail: there is only one at a time, and the last data stays.
 */
function useFollowed<T>(path: string, isUnfinished: (data: T) => boolean, version: unknown) {
  const [state, setState] = useState<{ data?: T; failure?: Error }>({});
  useEffect(() => {
    let stopped = false;
    let timer: number;
    async function load() {
      const next = await api<T>('GET', inCluster(path)).then(
        (data) => ({ data, failure: undefined }),
        (failure: Error) => ({ failure }),
      );
      if (stopped) return;
      setState((old) => ({ ...old, ...next }));
      if (next.failure || isUnfinished(next.data)) timer = setTimeout(load, PAUSE_MS * (next.failure ? 3 : 1));
    }
    load();
    return () => {
      stopped = true;
      clearTimeout(timer);
    };
  }, [path, version]);
  return state;
}

export const useWalk = (id: string | number) => useFollowed<Walk>('/walks/' + id, (one) => !one.summary.endedMs, 0);

/** The list is read again when a walk begins or ends. A short one may only show as an event. */
export const useWalks = () =>
  useFollowed<Walks>(
    '/walks',
    () => false,
    `${!!(live.value && openWalk(live.value))} ${live.value?.status.servicesKnown} ${
      live.value?.events.find((one) => one.kind === 'walk')?.atMs
    }`,
  );

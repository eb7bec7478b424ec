// The server's answers to where services can run and would run. They are asked again when the cluster changes.
import { computed } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { type Forecast, type PredictionsPlaces } from '../api-types';
import { api, inCluster } from './api';
import { draft } from './draft';
import { live, now } from './live';

export interface Supposition {
  down: string[];
  each?: boolean;
  disk?: boolean;
  clean?: boolean;
  draft?: boolean;
  votesOnly?: boolean;
}

/** Changes with everything in the live state that the answers depend on. */
const situation = computed(() => {
  if (!live.value) return '';
  const { quorum, configVersion, locked, nodes, services, instances } = live.value.status;
  const problems = live.value.problems.map((one) => [one.kind, one.subject]);
  const scores = instances.map((one) => [one.state, one.score]);
  return JSON.stringify([quorum, configVersion, locked, nodes, services, scores, problems]);
});

/** No event announces the result of a check. */
const halfMinute = computed(() => Math.floor(now.value / 30_000));

/** Asks once the key has been the same for the delay, and never twice at a time. An empty path asks nothing. */
function useAnswer<T>(path: string, version: string, delayMs: number) {
  const key = path + version;
  const [last, setLast] = useState<{ key?: string; path?: string; data?: T; error?: Error }>({});
  const [busy, setBusy] = useState(false);
  useEffect(() => {
    if (!path || busy || last.key === key) return;
    const timer = setTimeout(async () => {
      setBusy(true);
      setLast(
        await api<T>('GET', path).then(
          (data) => ({ key, path, data }),
          (error) => ({ key, path, error }),
        ),
      );
      setBusy(false);
    }, delayMs);
    return () => clearTimeout(timer);
  }, [key, busy, last]);
  return { ...last, current: last.key === key, retry: () => setLast({}) };
}

/** The places by service. Those of a moment ago stay while new ones load. */
export function usePlaces(wanted = true) {
  const path = wanted && live.value?.status.servicesKnown ? inCluster('/places') : '';
  const { data, error } = useAnswer<PredictionsPlaces[]>(path, situation.value + halfMinute.value, 0);
  return { places: path ? data && new Map(data.map((one) => [one.service, one])) : new Map<string, never>(), error };
}

const pathOf = (route: string, query?: object) =>
  query
    ? inCluster(
        `/${route}?${new URLSearchParams(Object.entries(query).map(([name, value]) => [name, String(value ?? '')]))}`,
      )
    : '';

/** The answer for a dialog. That of a moment ago stays while a new one loads, so that the dialog keeps still. */
function useSteady<T>(path: string) {
  const last = useAnswer<T>(path, situation.value, 0);
  return path && last.path === path ? last : { data: undefined, error: undefined };
}

/** The effect if each of these nodes leaves alone. */
export const useLeave = (down: string[]) =>
  useSteady<Forecast>(pathOf('what-if', down.length ? { down, clean: true, each: true } : undefined));

/** The forecast for the cluster as it is now; nothing while that loads. */
export function useForecast(supposed: Supposition | undefined, delayMs = 200, version = '') {
  const { data, error, current, retry } = useAnswer<Forecast>(
    pathOf('what-if', supposed),
    situation.value + version + (supposed?.draft ? draft.value?.revision : ''),
    delayMs,
  );
  return current ? { forecast: data, error, retry } : { retry };
}

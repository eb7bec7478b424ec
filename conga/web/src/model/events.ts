// Selections and sums over the events of a cluster, which come newest first.
import { type ClusterEvent } from '../types';

/** The events since a time, and for each subject the state that it had then, dated to that time. */
export function clipEvents(events: ClusterEvent[], fromMs: number) {
  const earlier = events.filter((event) => event.atMs < fromMs).reverse();
  const latest = new Map(earlier.map((event) => [event.kind + event.subject, { ...event, atMs: fromMs }]));
  return [...events.filter((event) => event.atMs >= fromMs), ...latest.values()];
}

/** The share of time in which one service was started. Time while it was disabled does not count. */
export function availability(events: ClusterEvent[], nowMs: number) {
  const total = (counts: (state: string) => boolean) =>
    events.reduce(
      (sum, event, index) =>
        sum + (counts(event.state) ? Math.max(0, (events[index - 1]?.atMs ?? nowMs) - event.atMs) : 0),
      0,
    );
  return total((state) => /^(started|migrating)$/.test(state)) / total((state) => state !== 'disabled');
}

/** Failures, and the starts of a service on another node than before. */
export function failuresAndMoves(events: ClusterEvent[]) {
  const owners = new Map<string, string>();
  return events
    .toReversed()
    .filter(({ subject, state, node }) => {
      if (state !== 'started') return /lost|fenced|inquorate|failed|recover/.test(state);
      const before = owners.get(subject) ?? node;
      owners.set(subject, node);
      return before !== node;
    })
    .reverse();
}

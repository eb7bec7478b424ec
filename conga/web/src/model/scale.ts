// The axis of a picture over time.

const SECOND = 1000;
const STEPS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 43_200, 86_400];

/** Round distances from the beginning of a period, 0 included. There are at most `most` after the first. */
export function ticksOf(lengthMs: number, most: number) {
  const day = 86_400 * SECOND;
  const step =
    STEPS.map((one) => one * SECOND).find((one) => one * most >= lengthMs) ?? Math.ceil(lengthMs / most / day) * day;
  return Array.from({ length: Math.floor(lengthMs / step) + 1 }, (_, index) => Math.round(index * step));
}

// A picture of what nodes and services did over a period: a lane for each, on one axis.
import { formatDuration, formatTime } from '../i18n';
import { groupBy } from '../model/groups';
import { ticksOf } from '../model/scale';
import { Time } from './parts';

/** A state from one time to another. If both are the same, it is drawn as a mark. */
export interface Span {
  fromMs: number;
  toMs: number;
  tone: string;
  text: string;
  /** Its word in the legend, if the text says more. */
  state?: string;
}

export interface Lane {
  name: string;
  spans: Span[];
}

interface Picture {
  /** For those who do not see it. The page must also have its facts as text. */
  label: string;
  lanes: Lane[];
  fromMs: number;
  toMs: number;
  /** The axis counts from this time. Without it, the axis has the times of both ends. */
  zeroMs?: number;
}

const MOST_LANES = 24;
const MOST_TICKS = 6;

/** Over a long period, most spans are too narrow for their words. */
const Legend = ({ spans }: { spans: Span[] }) => (
  <>
    <span />
    <div class="legend">
      {groupBy(spans, (one) => one.tone).map(([tone, own]) => (
        <span>
          <i class={tone} />
          {[...new Set(own.map((one) => one.state ?? one.text))].join(', ')}
        </span>
      ))}
    </div>
  </>
);

export function Lanes({ label, lanes, fromMs, toMs, zeroMs }: Picture) {
  const shown = lanes.slice(0, MOST_LANES);
  const percent = (ms: number) =>
    (100 * Math.min(Math.max(0, ms - fromMs), toMs - fromMs)) / Math.max(1, toMs - fromMs);
  const draw = (span: Span) => (
    <div
      class={`${span.fromMs === span.toMs ? 'moment' : 'span'} ${span.tone}`}
      style={{ left: percent(span.fromMs) + '%', width: percent(span.toMs) - percent(span.fromMs) + '%' }}
      title={`${formatTime(span.fromMs)} ${span.text}`}
    >
      <code>{span.text}</code>
    </div>
  );
  return (
    <div class="lanes" role="img" aria-label={label}>
      {shown.map(({ name, spans }) => (
        <>
          <span>{name}</span>
          <div class="lane">{spans.filter((one) => one.toMs >= fromMs && one.fromMs <= toMs).map(draw)}</div>
        </>
      ))}
      <span>{lanes.length > shown.length && `+${lanes.length - shown.length}`}</span>
      {zeroMs ? (
        <div class="axis">
          {ticksOf(toMs - zeroMs, MOST_TICKS)
            .filter((ms) => percent(zeroMs + ms) < 90)
            .map((ms) => (
              <span style={{ left: percent(zeroMs + ms) + '%' }}>{ms ? formatDuration(ms) : 0}</span>
            ))}
        </div>
      ) : (
        <div class="ends">
          <Time ms={fromMs} />
          <Time ms={toMs} />
        </div>
      )}
      {!zeroMs && <Legend spans={shown.flatMap((one) => one.spans)} />}
    </div>
  );
}

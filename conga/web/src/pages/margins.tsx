// The longest times of each day, as small graphs against their limits.
import { type MarginCharts, type MarginChartsChart as MarginChart } from '../api-types';
import { formatDay, formatDuration, formatTime, t } from '../i18n';
import { problemsOf } from '../model/health';
import { shortName } from '../model/tree';
import { api, inCluster } from '../state/api';
import { live, now } from '../state/live';
import { useQuery } from '../state/router';
import { Choice } from '../ui/dialog';
import { Filter, Head, Loaded, Note, State, Table, Time, usePaging } from '../ui/parts';
import { Unanswered } from './incident';

const DAY_MS = 86_400_000;
const FIRST_SHOWN = 12;

const kinds = (): Record<string, string> => ({
  silence: t('Silence of a node'),
  agent: t('Resource agent'),
  fence: t('Fence agent'),
  disk: t('Quorum disk'),
  arbiter: t('Arbiter'),
});

const namesOf = ({ part, action }: MarginChart) => `${part} ${action}`.trim();

/** A bar for each day, below the line of the limit. */
function Graph({ of: { days, limitMs, longestMs }, count, label }: { of: MarginChart; count: number; label: string }) {
  const today = Math.max(Math.floor(Date.now() / DAY_MS), ...days.map((one) => Math.floor(one.atMs / DAY_MS)));
  const share = (ms: number) => ((limitMs ? 92 : 40) * ms) / Math.max(1, limitMs, longestMs);
  return (
    <div role="img" aria-label={label}>
      <svg class="graph">
        {days.map(({ atMs, ms, close }) => {
          const height = Math.max(2, share(ms));
          return (
            <rect
              class={close ? (ms >= limitMs ? 'error' : 'warn') : limitMs ? 'busy' : 'off'}
              x={(100 * (count - 1 - today + Math.floor(atMs / DAY_MS))) / count + '%'}
              y={100 - height + '%'}
              width={80 / count + '%'}
              height={height + '%'}
            >
              <title>{`${formatTime(atMs)} ${formatDuration(ms)}`}</title>
            </rect>
          );
        })}
        {limitMs > 0 && <line x1="0" x2="100%" y1={100 - share(limitMs) + '%'} y2={100 - share(limitMs) + '%'} />}
      </svg>
      <div class="ends muted">
        <span>{formatDay(Date.now() - (count - 1) * DAY_MS)}</span>
        <span>{t('today')}</span>
      </div>
    </div>
  );
}

function Card({ of, count }: { of: MarginChart; count: number }) {
  const { kind, subject, limitMs, longestMs, setting, days } = of;
  const close = days.filter((one) => one.close).length;
  const longest = limitMs
    ? t('{0}, limit {1}', formatDuration(longestMs), formatDuration(limitMs))
    : t('{0}, no limit', formatDuration(longestMs));
  return (
    <li>
      <h2>
        {t('{0}: {1}', kinds()[kind] ?? kind, shortName(subject))} <code class="muted">{namesOf(of)}</code>
      </h2>
      <p>
        <State word={longest} tone={close ? 'warn' : limitMs ? 'ok' : 'off'} />{' '}
        {close > 0 && '· ' + t('days close to it: {0}', close)}
      </p>
      <Graph of={of} count={count} label={longest} />
      <details>
        <summary>{t('Each day')}</summary>
        {setting && (
          <p>
            {t('The limit is set by:')} <code>{setting}</code>
          </p>
        )}
        <Table
          heads={[t('Time'), t('Longest'), t('Seen from')]}
          items={days.toReversed()}
          row={(one) => [<Time ms={one.atMs} />, formatDuration(one.ms), one.seenBy]}
        />
      </details>
    </li>
  );
}

function Cards({ all, count }: { all: MarginChart[]; count: number }) {
  const [shown, more] = usePaging(all, FIRST_SHOWN);
  return all.length ? (
    <div>
      <ul class="graphs">
        {shown.map((one) => (
          <Card key={[one.kind, one.subject, namesOf(one)].join()} of={one} count={count} />
        ))}
      </ul>
      {more}
    </div>
  ) : (
    <p class="empty">{t('Nothing yet.')}</p>
  );
}

export function Margins() {
  const [filter, setFilter] = useQuery('filter');
  const [kind, setKind] = useQuery('kind');
  const warnings = [false, true]
    .flatMap((notices) => problemsOf(live.value!, notices))
    .filter((one) => one.page[0] === 'margins');
  const matches = (one: MarginChart) =>
    (!kind || one.kind === kind) && `${one.subject} ${namesOf(one)}`.toLowerCase().includes(filter);
  return (
    <>
      <Head
        title={t('Margins')}
        lead={t('The longest time of each day, below the line of its limit. The tightest come first.')}
      />
      <div class="filters">
        <Choice
          name=""
          label={t('Type')}
          initial={kind}
          onChange={setKind}
          options={[['', t('all')], ...Object.entries(kinds())]}
        />
        <Filter value={filter} onInput={setFilter} />
      </div>
      <Loaded from={() => api<MarginCharts>('GET', inCluster('/margins'))} version={Math.floor(now.value / 60_000)}>
        {({ all, days, unanswered }) => (
          <div class="rows">
            {warnings.map((one) => (
              <Note tone={one.tone}>
                <b>{one.title}</b>
                <p>{one.remedy}</p>
              </Note>
            ))}
            <Unanswered nodes={unanswered} />
            <Cards all={all.filter(matches)} count={days} />
          </div>
        )}
      </Loaded>
    </>
  );
}

// The versions that ccsd keeps, their differences, and the way back to one.
import { useState } from 'preact/hooks';
import { type BlameLine, type HistoryDifference, type HistoryVersionChanges } from '../api-types';
import { formatTime, t } from '../i18n';
import { api, banner, inCluster } from '../state/api';
import { draft, draftRequest, rollback } from '../state/draft';
import { live } from '../state/live';
import { clusterName, go, link, route, useQuery } from '../state/router';
import { loadVersions } from '../state/versions';
import { type Attributes, type Version } from '../types';
import { Check, Choice } from '../ui/dialog';
import { Difference } from '../ui/difference';
import { download } from '../ui/download';
import { Button, Filter, Head, Loaded, Section, State, Table, Time, useOptional } from '../ui/parts';

const SIGNS: Attributes = { added: '+', changed: '~', removed: '−' };
const MOST_NAMED = 4;

async function rollBack(version: number) {
  await draftRequest('POST', `/versions/${version}/rollback`);
  rollback.value = { version, revision: draft.value!.revision };
  go(link('review'));
}

async function save(version: number) {
  const { text } = await api<Attributes>('GET', inCluster(`/versions/${version}/text`));
  // The file is written in UTF-8, whatever the original was in.
  download(`${clusterName.value}-${version}.conf`, text.replace(/^(<\?xml[^>]*encoding\s*=\s*["'])[^"']*/, '$1UTF-8'));
  if (text.includes('"hidden:'))
    banner.value = {
      tone: 'warn',
      text: t('The file has placeholders instead of passwords. Do not install it as it is.'),
    };
}

export function Versions() {
  const [filter, setFilter] = useQuery('filter');
  return (
    <>
      <Head title={t('History')} lead={t('Going back makes a draft with the old content, which you review and apply.')}>
        <Filter value={filter} onInput={setFilter} />
      </Head>
      <Loaded from={loadVersions} version={live.value?.status.configVersion}>
        {(all) => {
          const chosen = all.find((one) => String(one.version) === route.value[3]) ?? all[0];
          const parts = [
            <VersionList key="list" all={all} filter={filter} />,
            chosen && <VersionDetail key={chosen.version} all={all} chosen={chosen} />,
          ];
          // A version that was asked for must not end up below a long list.
          return <div class="stack">{route.value[3] ? parts.reverse() : parts}</div>;
        }}
      </Loaded>
    </>
  );
}

function VersionList({ all, filter }: { all: Version[]; filter: string }) {
  const changes = useOptional(() => api<HistoryVersionChanges[]>('GET', inCluster('/changes')), all[0]?.version);
  const objectsOf = ({ version }: Version) =>
    changes?.find((one) => one.version === version)?.objects.map((one) => SIGNS[one.kind] + one.object) ?? [];
  return (
    <Table
      heads={[t('Version'), t('Time'), t('User'), t('Reason'), t('Changes'), t('Action')]}
      items={all.filter((one) => [one.by, one.how, ...objectsOf(one)].join(' ').toLowerCase().includes(filter))}
      empty={t('Nothing matches the filter.')}
      row={(one) => [
        <a class="nowrap" href={link('history', String(one.version))}>
          {t('Version')} {one.version}
        </a>,
        <Time ms={one.atMs} />,
        one.by,
        one.how,
        <code>
          {objectsOf(one).slice(0, MOST_NAMED).join(' ')}
          {objectsOf(one).length > MOST_NAMED && ` … (${objectsOf(one).length})`}
        </code>,
        one === all[0] ? (
          <State word="active" tone="ok" />
        ) : (
          <Button needs="APPLY" onClick={() => rollBack(one.version)}>
            {t('Go back to {0}', one.version)}
          </Button>
        ),
      ]}
    />
  );
}

function VersionDetail({ all, chosen }: { all: Version[]; chosen: Version }) {
  const { version } = chosen;
  const [from, setFrom] = useState(String(all[all.indexOf(chosen) + 1]?.version ?? ''));
  const [blames, setBlames] = useState(false);
  const path = `/versions/${version}?from=${from}`;
  const others = all.filter((one) => one !== chosen).map((one) => String(one.version));
  return (
    <Section
      title={t('Changes in version {0}', version)}
      action={<Button onClick={() => save(version)}>{t('Download')}</Button>}
    >
      <div class="filters">
        <Check name="" label={t('Who changed each line')} onChange={setBlames} />
        {!blames && (
          <Choice
            name=""
            label={t('Compared with')}
            initial={from}
            onChange={setFrom}
            options={[['', t('an empty file')], ...others]}
          />
        )}
      </div>
      {blames ? (
        <Blame all={all} version={version} />
      ) : (
        <Loaded key={path} from={() => api<HistoryDifference>('GET', inCluster(path))}>
          {({ difference }) => <Difference lines={difference} />}
        </Loaded>
      )}
    </Section>
  );
}

function Blame({ all, version }: { all: Version[]; version: number }) {
  /** A line of the oldest kept version may be older still. */
  function origin(number: number) {
    const one = all.slice(0, -1).find((each) => each.version === number);
    return one ? <i title={`${formatTime(one.atMs)} ${one.how}`}>{`${number} ${one.by}`}</i> : <i>≤ {number}</i>;
  }
  return (
    <Loaded from={() => api<BlameLine[]>('GET', inCluster(`/versions/${version}/blame`))}>
      {(lines) => (
        <div class="code" tabIndex={0}>
          <ol class="blame">
            {lines.map((line, index) => (
              <li class={line.version === version ? 'add' : undefined} data-n={index + 1}>
                {origin(line.version)}
                <code>{line.text}</code>
              </li>
            ))}
          </ol>
        </div>
      )}
    </Loaded>
  );
}

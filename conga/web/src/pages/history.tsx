// The versions that ccsd keeps, their differences, and the way back to one.
import { useState } from 'preact/hooks';
import { t } from '../i18n';
import { api, inCluster } from '../state/api';
import { draftRequest } from '../state/draft';
import { live } from '../state/live';
import { go, link, route } from '../state/router';
import { Choice } from '../ui/dialog';
import { Button, Difference, Head, Loaded, Section, State, Table, Time } from '../ui/parts';

interface Version {
  version: number;
  atMs: number;
  by: string;
  how: string;
}

async function rollBack(version: number) {
  await draftRequest('POST', `/versions/${version}/rollback`);
  go(link('review'));
}

export const Versions = () => (
  <>
    <Head title={t('History')} lead={t('Going back makes a draft with the old content, which you review and apply.')} />
    <Loaded from={() => api<Version[]>('GET', inCluster('/versions'))} version={live.value?.status.configVersion}>
      {(all) => <VersionList key={`${route.value[3]} ${all[0]?.version}`} all={all} />}
    </Loaded>
  </>
);

function VersionList({ all }: { all: Version[] }) {
  const at = Math.max(
    0,
    all.findIndex((one) => String(one.version) === route.value[3]),
  );
  const [from, setFrom] = useState(String(all[at + 1]?.version ?? ''));
  const path = `/versions/${all[at]?.version}?from=${from}`;
  return (
    <div class="stack">
      <Table
        heads={[t('Version'), t('Time'), t('User'), t('Reason'), t('Action')]}
        items={all}
        row={(one, index) => [
          <a href={link('history', String(one.version))}>
            {t('Version')} {one.version}
          </a>,
          <Time ms={one.atMs} />,
          one.by,
          one.how,
          index ? (
            <Button needs="APPLY" onClick={() => rollBack(one.version)}>
              {t('Go back to {0}', one.version)}
            </Button>
          ) : (
            <State word="active" tone="ok" />
          ),
        ]}
      />
      {all[at] && (
        <Section
          title={t('Changes in version {0}', all[at].version)}
          action={
            <Choice
              name=""
              label={t('Compared with')}
              initial={from}
              onChange={setFrom}
              options={[
                ['', t('an empty file')],
                ...all.filter((one) => one !== all[at]).map((one) => String(one.version)),
              ]}
            />
          }
        >
          <Loaded key={path} from={() => api<{ difference: string[] }>('GET', inCluster(path))}>
            {({ difference }) => <Difference lines={difference} />}
          </Loaded>
        </Section>
      )}
    </div>
  );
}

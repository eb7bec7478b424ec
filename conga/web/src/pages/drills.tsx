// The drills that can be started, the open drill or patch, and the reports of past ones.
import { type DrillCall, type WalkSummary } from '../api-types';
import { formatDuration, t } from '../i18n';
import { problemsOf } from '../model/health';
import { personOf } from '../model/persons';
import { shortName } from '../model/tree';
import { walkState, walkTitle } from '../model/walks';
import { live } from '../state/live';
import { link, route } from '../state/router';
import { useWalks } from '../state/walks';
import { ask } from '../ui/dialog';
import { Button, Head, Note, Section, State, Table, Time, usePaging, Waiting } from '../ui/parts';
import { DrillPlan } from './drill-plan';
import { WalkPage, WalkProgress } from './walk';

const UNPROVEN_SHOWN = 4;

/** `unproven` is the kind of the notices that this drill ends. */
function Offer({ mode, purpose, unproven }: { mode: DrillCall['mode']; purpose: string; unproven?: string }) {
  const notices = problemsOf(live.value!, true).filter((one) => one.kind === unproven);
  const [shown, more] = usePaging(notices, UNPROVEN_SHOWN);
  return (
    <li>
      <h2>{walkTitle(mode)}</h2>
      <p>{purpose}</p>
      {shown.map((one) => (
        <p class="help">{one.title}</p>
      ))}
      {more}
      <Button
        needs={mode === 'services' ? 'SERVICE' : 'FENCE'}
        label={`${t('Show the plan')}… ${walkTitle(mode)}`}
        onClick={() => ask(<DrillPlan mode={mode} />)}
      >
        {t('Show the plan')}…
      </Button>
    </li>
  );
}

const Offers = () => (
  <ul class="offers">
    <Offer
      mode="services"
      unproven="service-unproven"
      purpose={t('Each service moves to each node that could get it, and then back. Each move interrupts it.')}
    />
    <Offer
      mode="fence"
      unproven="fencing-unproven"
      purpose={t('Each node is drained, and then reset by each of its fence methods.')}
    />
    <Offer mode="crash" purpose={t('Each node is reset while it runs its services, which then fail over.')} />
  </ul>
);

const outagesOf = ({ longest }: WalkSummary) =>
  longest
    .map(({ service, ms, down }) => t('{0}: {1}', shortName(service), down ? t('not back') : formatDuration(ms)))
    .join(' · ');

const Reports = ({ all }: { all: WalkSummary[] }) => (
  <Table
    heads={[t('Kind'), t('Time'), t('Result'), t('Down for'), t('User')]}
    items={all}
    first={10}
    empty={t('No drill or patch has run yet.')}
    row={(one) => [
      <a href={link('drills', String(one.id))}>{walkTitle(one.mode)}</a>,
      <Time ms={one.id} />,
      <State {...walkState(one.state)} />,
      outagesOf(one),
      personOf(one.by),
    ]}
  />
);

function AllDrills() {
  const { data, failure } = useWalks();
  const open = data?.all.find((one) => !one.endedMs);
  const works = live.value!.status.quorum.quorate;
  return (
    <>
      <Head title={t('Drills')} lead={t('A drill really tries what the cluster would do after a failure.')} />
      <div class="stack">
        {failure && <Note tone="error">{failure.message}</Note>}
        {!works && <Note tone="warn">{t('A drill needs a running cluster with quorum.')}</Note>}
        {works && data?.problem && (
          <Note tone="warn">
            <code>{data.problem}</code>
          </Note>
        )}
        {open && (
          <Section title={walkTitle(open.mode)}>
            <WalkProgress key={open.id} id={open.id} />
          </Section>
        )}
        {works && data && !open && <Offers />}
        {data ? (
          <Section title={t('Reports')}>
            <Reports all={data.all.filter((one) => one.endedMs)} />
          </Section>
        ) : (
          !failure && <Waiting />
        )}
        <Section title={t('Patch day')}>
          <p>
            {t('A patch runs your command as root on each node, so you start it in a shell. It then shows here.')}{' '}
            <code>quorate node patch --reboot -- COMMAND</code>
          </p>
        </Section>
      </div>
    </>
  );
}

export const Drills = () => (route.value[3] ? <WalkPage key={route.value[3]} id={route.value[3]} /> : <AllDrills />);

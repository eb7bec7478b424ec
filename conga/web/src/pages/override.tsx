// The way out of lost quorum. It first asks the fence devices, because the absent nodes may be the working cluster.
import { type OverridePlan } from '../api-types';
import { t } from '../i18n';
import { api, inCluster } from '../state/api';
import { clusterName } from '../state/router';
import { ask, Check, Dialog } from '../ui/dialog';
import { Button, Facts, Note, State, useResult, Waiting } from '../ui/parts';

export const AbsentNodesButton = ({ minority }: { minority: boolean }) => (
  <Button needs="FENCE" onClick={() => ask(<AbsentNodes />)}>
    {minority ? t('Check their power') : t('Go on without the absent nodes')}…
  </Button>
);

function AbsentNodes() {
  const { result } = useResult(() => api<OverridePlan>('GET', inCluster('/quorum-override')), 0);
  if (result && !(result instanceof Error))
    return result.data.blockedBy.length ? <Refusal plan={result.data} /> : <Override plan={result.data} />;
  return (
    <Dialog title={t('The absent nodes')}>
      <p>{t('Their fence devices are asked for the power. Nothing is switched. A silent device takes a minute.')}</p>
      {result ? <Note tone="error">{result.message}</Note> : <Waiting />}
    </Dialog>
  );
}

function Power({ plan }: { plan: OverridePlan }) {
  const states = {
    reached: <State word={t('runs, and answers the console')} tone="warn" />,
    on: <State word={t('has power')} tone="warn" />,
    off: <State word={t('has no power')} tone="off" />,
    unknown: <State word={t('no fence device tells')} tone="unknown" />,
  };
  return <Facts rows={plan.switchedOff.map((one) => [one.node, states[one.state]])} />;
}

const Refusal = ({ plan }: { plan: OverridePlan }) => (
  <Dialog title={t('Switch nothing off')}>
    <Power plan={plan} />
    <p>
      {t(
        'The services are probably running on {0}. Run clustat there, and repair the network of {1}.',
        plan.blockedBy.join(', '),
        plan.node,
      )}
    </p>
  </Dialog>
);

function Override({ plan }: { plan: OverridePlan }) {
  const { node, epoch, unverified, switchedOff } = plan;
  const running = switchedOff.filter((one) => one.state === 'reached').map((one) => one.node);
  return (
    <Dialog
      title={unverified.length ? t('Find out first whether they run') : t('Go on without the absent nodes')}
      verb={t('Switch them off and go on')}
      danger
      typed={clusterName.value}
      onSubmit={(values) =>
        api('POST', inCluster('/quorum-override'), {
          node,
          epoch,
          seenOff: unverified.filter((name) => values['off ' + name]),
        })
      }
    >
      <Power plan={plan} />
      {unverified.length > 0 && (
        <Note tone="warn">
          {t('If only the network of {0} has failed, the services still run on the others. Cancel then.', node)}
        </Note>
      )}
      {unverified.map((name) => (
        <Check name={'off ' + name} label={t('I have seen that {0} has no power', name)} required />
      ))}
      {running.length > 0 && (
        <Note tone="warn">
          {t('Try first to let {0} join, unless another node has gone on alone by an override.', running.join(', '))}
        </Note>
      )}
      <p>
        <b>{t('This switches off {0}.', switchedOff.map((one) => one.node).join(', '))}</b>{' '}
        {plan.stayOff
          ? t('They stay off. Do not switch them on until they can reach {0}.', node)
          : t('Fencing may switch them on again afterwards.')}{' '}
        {t('When all of them are fenced, the services start. One that was disabled may start too.')}
      </p>
      {plan.risk !== 'none' && (
        <Note tone="warn">
          {plan.risk === 'run-twice'
            ? t('If they start without a link to {0}, as after a power cut, they would run the services twice.', node)
            : t(
                'If they start without a link to {0}, as after a power cut, they would switch it off and take over. They would go on with older data if it is off by then, or if post_join_delay is set.',
                node,
              )}{' '}
          {t('To rule that out in future, set wait_for_all in cluster.conf.')}
        </Note>
      )}
      <p class="muted">
        {t('In a shell on {0}:', node)} <code>cman_tool expected -e {plan.votes}</code>
      </p>
    </Dialog>
  );
}

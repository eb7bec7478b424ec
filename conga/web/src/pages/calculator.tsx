// Which failures the votes of the draft survive, starting from the present members.
import { t } from '../i18n';
import { nodesOf } from '../model/tree';
import { quorumDiskOf } from '../model/votes';
import { draftRoot } from '../state/draft';
import { useForecast } from '../state/what-if';
import { ask } from '../ui/dialog';
import { Button, Facts, Note, Section, State } from '../ui/parts';
import { NoForecast, Notes, quorumText, useFailures, WhatIf } from './what-if';

const spare = (count: number) => (count < 0 ? <State word="inquorate" /> : count);

export function QuorumCalculator() {
  const { boxes, down, disk } = useFailures(draftRoot());
  const hasNodes = nodesOf(draftRoot()).length > 0;
  const { forecast, ...pending } = useForecast(hasNodes ? { down, disk, draft: true, votesOnly: true } : undefined);
  if (!hasNodes) return null;
  const after = forecast?.predictions[0];
  return (
    <Section
      title={t('What survives')}
      action={<Button onClick={() => ask(<WhatIf nodes={down} drafted />)}>{t('Predict the services…')}</Button>}
    >
      <div class="halves calculator">
        <div class="rows">
          {boxes}
          <div class="rows" aria-live="polite">
            {after ? (
              <>
                <Note tone={after.votes.quorate ? 'ok' : 'warn'}>
                  <b>
                    {forecast.votes.quorate || !forecast.seenBy
                      ? quorumText(after)
                      : t('{0} sees no quorum.', forecast.seenBy)}
                  </b>{' '}
                  {t('Votes: {0} present, {1} needed.', after.votes.present, after.votes.needed)}
                </Note>
                <Notes of={after} />
              </>
            ) : (
              <NoForecast {...pending} />
            )}
          </div>
        </div>
        {forecast && (
          <Facts
            rows={[
              [t('Votes before the failure'), t('{0} ({1} needed)', forecast.votes.present, forecast.votes.needed)],
              [t('Nodes that may fail'), spare(forecast.spareNodes)],
              [t('The same without the disk'), quorumDiskOf(draftRoot()) && spare(forecast.spareNodesWithoutDisk)],
            ]}
          />
        )}
      </div>
    </Section>
  );
}

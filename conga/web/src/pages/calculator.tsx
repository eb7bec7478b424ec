// Which failures the votes of the draft survive.
import { useState } from 'preact/hooks';
import { t } from '../i18n';
import { toleratedFailures, votesLeft, votingOf } from '../model/votes';
import { draftRoot } from '../state/draft';
import { Check } from '../ui/dialog';
import { Facts, Note, Section, State, useSelection } from '../ui/parts';

export function QuorumCalculator() {
  const [failed, setFailed] = useSelection();
  const [diskFails, setDiskFails] = useState(false);
  const voting = votingOf(draftRoot());
  if (!voting.nodes.length) return null;
  const left = votesLeft(voting, failed, !diskFails);
  const quorate = left >= voting.needed;
  function spare(diskWorks: boolean) {
    const count = toleratedFailures(voting, diskWorks);
    return count < 0 ? <State word="inquorate" /> : count;
  }
  return (
    <Section title={t('What survives')}>
      <div class="halves">
        <div class="rows">
          <Facts
            rows={[
              [t('Votes in your draft'), t('{0} ({1} needed)', votesLeft(voting, [], true), voting.needed)],
              [t('Nodes that may fail'), spare(true)],
              [t('The same without the disk'), voting.diskVotes ? spare(false) : ''],
            ]}
          />
          {voting.twoNode && (
            <p class="muted">
              {t('In two-node mode, each node is quorate alone. If they lose contact, fencing decides.')}
            </p>
          )}
        </div>
        <div class="rows">
          <fieldset>
            <legend class="label">{t('Suppose these fail')}</legend>
            <div class="choices">
              {voting.nodes.map(({ name }) => (
                <Check key={name} name="" label={name} onChange={(on) => setFailed(name, on)} />
              ))}
              {voting.diskVotes > 0 && (
                <Check name="" label={t('Quorum disk')} on={diskFails} onChange={setDiskFails} />
              )}
            </div>
          </fieldset>
          <div aria-live="polite">
            <Note tone={quorate ? 'ok' : 'warn'}>
              <b>
                {quorate
                  ? t('The cluster would keep quorum.')
                  : t('The cluster would lose quorum and stop all services.')}
              </b>{' '}
              {t('Votes: {0} present, {1} needed.', left, voting.needed)}
            </Note>
          </div>
        </div>
      </div>
    </Section>
  );
}

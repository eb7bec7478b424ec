// The votes of the nodes beside what quorum needs.
import { t } from '../i18n';
import { nodeState, toneOf } from '../model/health';
import { live } from '../state/live';
import { type Status } from '../types';
import { Icon, Section } from '../ui/parts';

export function Votes({ status: { quorum, nodes } }: { status: Status }) {
  return (
    <Section title={t('Quorum')}>
      <ul class="votes">
        {nodes.map((node) => (
          <li class={toneOf(nodeState(live.value!, node))}>
            <Icon name={toneOf(nodeState(live.value!, node))} />
            {node.name}
          </li>
        ))}
      </ul>
      <p>
        {t('Votes: {0} present, {1} needed.', quorum.votes, quorum.needed)}{' '}
        {quorum.votes === quorum.needed && <b>{t('No node to spare.')}</b>}
        {quorum.votes > quorum.needed && t('It can lose {0} more.', quorum.votes - quorum.needed)}
      </p>
      {quorum.deviceVotes > 0 && <p>{t('Votes of the quorum disk: {0}.', quorum.deviceVotes)}</p>}
    </Section>
  );
}

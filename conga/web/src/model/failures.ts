// The failure of a resource in the user's language, from its values.
import { type Failure } from '../api-types';
import { t } from '../i18n';

function subjectOf({ action, resource }: Failure) {
  const texts: Record<string, string> = {
    start: t('The start of {0}', resource),
    stop: t('The stop of {0}', resource),
    status: t('The status check of {0}', resource),
    monitor: t('The status check of {0}', resource),
    health: t('The health check of {0}', resource),
  };
  return texts[action] ?? t('The action {0} of {1}', action, resource);
}

/** The program's own words are not part of it. */
export function failureText(failure: Failure) {
  const { kind, nodes, amount, output } = failure;
  const [what, where] = [subjectOf(failure), nodes.join(', ')];
  if (kind === 'timed-out') return t('{0} did not succeed on {1} within {2} s.', what, where, amount);
  if (kind === 'awaited') return t('{0} does not pass on {1}.', what, where);
  return kind === 'exited' && !output
    ? t('{0} failed on {1} with exit status {2}.', what, where, amount)
    : t('{0} failed on {1}.', what, where);
}

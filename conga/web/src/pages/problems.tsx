// What is wrong with the cluster, and the words that explain one problem.
import { computed } from '@preact/signals';
import { t } from '../i18n';
import { type Problem, problemsOf } from '../model/health';
import { live } from '../state/live';
import { Age } from '../ui/parts';

export const problems = computed(() => (live.value ? problemsOf(live.value) : []));

/** In Chinese, a command ends with the Latin letters, so it can be set as code. */
export function Remedy({ text }: { text: string }) {
  const parts = /\p{Script=Han}/u.test(text) ? text.split(/((?:quorate|[a-z]+_[a-z]+)(?: [!-~]+)+)/) : [text];
  return <>{parts.map((part, index) => (index % 2 ? <code>{part}</code> : part))}</>;
}

/** The words of a daemon or an agent, which are not translated. */
export const Cause = ({ text }: { text: string }) =>
  text ? (
    <p class="cause">
      <code>{text}</code>
    </p>
  ) : null;

export const Explained = ({ cause, remedy, sinceMs, seenBy }: Problem) => (
  <>
    <p>
      <Remedy text={remedy} />
    </p>
    <Cause text={cause} />
    <p class="help">
      <Age ms={sinceMs} /> {seenBy && `· ${t('Seen from')} ${seenBy}`}
    </p>
  </>
);

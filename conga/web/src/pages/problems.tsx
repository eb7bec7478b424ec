// What is wrong with the cluster, and the words that explain one problem.
import { computed } from '@preact/signals';
import { t } from '../i18n';
import { failureText } from '../model/failures';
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

const MOST_FAILURES = 3;

/** What has failed, and the program's own words. A problem without such values has the sentence of a daemon. */
export const Causes = ({ cause, failures }: Problem) =>
  failures.length ? (
    <>
      {failures.slice(0, MOST_FAILURES).map((one) => (
        <p class="cause">
          {failureText(one)} {one.output && <code>{one.output}</code>}
        </p>
      ))}
    </>
  ) : (
    <Cause text={cause} />
  );

export const Explained = ({ hasCauses = true, ...problem }: Problem & { hasCauses?: boolean }) => (
  <>
    {hasCauses && <Causes {...problem} />}
    <p>
      <Remedy text={problem.remedy} />
    </p>
    <p class="help">
      <Age ms={problem.sinceMs} /> {problem.seenBy && `· ${t('Seen from')} ${problem.seenBy}`}
    </p>
  </>
);

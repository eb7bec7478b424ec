// A difference between two texts, unified or side by side. The browser remembers which.
import { signal } from '@preact/signals';
import { t } from '../i18n';
import { type DiffLine, parseDiff, sideBySide } from '../model/diff';
import { type Attributes } from '../types';
import { Check } from './dialog';

const KINDS: Attributes = { '+': 'add', '-': 'cut', '@': 'gap' };

export const twoColumns = signal(localStorage.twoColumns === 'true');

const Line = ({ line, side }: { line?: DiffLine; side: number }) => (
  <li class={line && KINDS[line.sign]} data-n={line?.sign === '@' ? '⋯' : line?.numbers[side]}>
    <i>{line?.sign.replace('@', '')}</i>
    <code>{line?.text}</code>
  </li>
);

export function Difference({ lines }: { lines: string[] }) {
  const parsed = parseDiff(lines);
  return (
    <>
      <Check
        name=""
        label={t('Side by side')}
        on={twoColumns.value}
        onChange={(on) => (localStorage.twoColumns = twoColumns.value = on)}
      />
      <div class="code" tabIndex={0}>
        {twoColumns.value ? (
          <ol class="pairs">
            {sideBySide(parsed).flatMap((row) => row.map((line, side) => <Line line={line} side={side} />))}
          </ol>
        ) : (
          <ol>
            {parsed.map((line) => (
              <Line line={line} side={1} />
            ))}
          </ol>
        )}
      </div>
    </>
  );
}

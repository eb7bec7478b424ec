// Language and theme. The English text is the key of its translation.
import { computed, signal } from '@preact/signals';
import { recognise } from './model/messages';

export const language = signal('en');
const dictionary = signal<Record<string, string>>({});

export async function setLanguage(code: string) {
  dictionary.value = code === 'zh' ? (await import('./zh')).default : {};
  language.value = document.documentElement.lang = localStorage.language = code;
}

const fill = (text: string, values: (string | number)[]) =>
  text.replace(/\{(\d)\}/g, (_, index) => String(values[index]));

/** The translation under a key, if there is one. */
export const translate = (key: string, values: (string | number)[]) =>
  Object.hasOwn(dictionary.value, key) ? fill(dictionary.value[key], values) : undefined;

/** Translates a text and fills in {0}, {1}, ... */
export const t = (text: string, ...values: (string | number)[]) => translate(text, values) ?? fill(text, values);

const messageTemplates = computed(() =>
  Object.keys(dictionary.value).flatMap((key) => /^message\.(.*)/.exec(key)?.[1] ?? []),
);

/** Translates a sentence of the server and its remedy. One without a template stays as it is. */
export function translateMessage(message: string, remedy = ''): string {
  const known = recognise(message, messageTemplates.value);
  const text = known ? translate('message.' + known.template, known.values)! : message;
  return remedy ? t('{0}; {1}', text, translateMessage(remedy)) : text;
}

const timeFormat = computed(
  () =>
    new Intl.DateTimeFormat(language.value, {
      month: 'short',
      day: 'numeric',
      hour: '2-digit',
      minute: '2-digit',
      second: '2-digit',
      hourCycle: 'h23',
    }),
);

export const formatTime = (ms: number) => (ms ? timeFormat.value.format(ms) : '');

export const formatDay = (ms: number) =>
  new Date(ms).toLocaleDateString(language.value, { month: 'short', day: 'numeric' });

/** A length of time, in one unit. */
export function formatDuration(ms: number) {
  const rounded = (unitMs: number) => Math.round((10 * ms) / unitMs) / 10;
  if (ms > 0 && ms < 100) return t('{0} ms', Math.round(ms));
  if (ms < 120_000) return t('{0} s', rounded(1000));
  return ms < 7_200_000 ? t('{0} min', rounded(60_000)) : t('{0} h', rounded(3_600_000));
}

export function formatBytes(bytes: number) {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${Math.round(bytes / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

/** "3 hours ago", in the largest unit that fits. */
export function formatAge(ageMs: number) {
  const units = [
    ['day', 86_400_000],
    ['hour', 3_600_000],
    ['minute', 60_000],
  ] as const;
  const [unit, ms] = units.find(([, length]) => ageMs >= length) ?? [];
  return unit ? new Intl.RelativeTimeFormat(language.value).format(-Math.floor(ageMs / ms!), unit) : t('just now');
}

export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

export function toggleTheme() {
  const dark = localStorage.theme ? localStorage.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  document.documentElement.dataset.theme = localStorage.theme = dark ? 'light' : 'dark';
}

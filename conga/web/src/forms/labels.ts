// What people call elements, attributes and agents. The English is in labels.json and the schema, the Chinese in zh/.
import { t, translate } from '../i18n';
import { type Field } from '../types';
import table from './labels.json';

/** A label, and a help text where the schema has none for a form. */
const ENGLISH = new Map<string, string[]>(Object.entries(table));
/** The elements that share the labels of another's attributes. */
const RELATIVES = new Map(
  Object.entries({ vm: 'service', device: 'agent', fencedevice: 'agent', logging_daemon: 'logging' }),
);

export const hasLabel = (key: string) => ENGLISH.has(key);
export const labelOf = (key: string) => translate('label.' + key, []) ?? ENGLISH.get(key)?.[0] ?? key;
export const helpOf = (key: string, otherwise = '') =>
  translate('help.' + key, []) ?? ENGLISH.get(key)?.[1] ?? otherwise;
/** For a name without a label, the spelling matters. */
export const titleOf = (key: string) =>
  hasLabel(key) ? labelOf(key).replace(/^(?!systemd)./, (one) => one.toUpperCase()) : key;

/** labels.json lists the most used ones first. */
export const usualFirst = (names: string[]) => [
  ...[...ENGLISH.keys()].filter((key) => names.includes(key)),
  ...names.filter((name) => !hasLabel(name)),
];

/** The texts of an attribute. The general ones do not apply to somebody's own agent, where a name can mean anything. */
export function wordsFor(type: string, field: Field) {
  const scopes = [type, RELATIVES.get(type) ?? (hasLabel(type) && field.help ? '*' : type)];
  const key = scopes
    .flatMap((scope) => [field.name, ...field.aliases].map((name) => `${scope}.${name}`))
    .find(hasLabel);
  return key ? { label: labelOf(key), help: helpOf(key, field.help) } : { label: field.name, help: field.help };
}

/** A value of a list, in words if there are any. */
export const choiceText = ({ name }: Field, value: string) =>
  hasLabel(`${name}=${value}`) ? `${labelOf(`${name}=${value}`)} (${value})` : value;

/** A default is a value, or a phrase such as "sum of all votes". */
export const presetText = (field: Field) => translate('default.' + field.preset, []) ?? choiceText(field, field.preset);

export const unsetText = (field: Field) => (field.preset ? t('default: {0}', presetText(field)) : t('not set'));

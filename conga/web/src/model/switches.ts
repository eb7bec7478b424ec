// Attributes that are on or off, in the many spellings of cluster.conf.
import { type Field } from '../types';

const SPELLINGS = [
  ['1', '0'],
  ['yes', 'no'],
  ['on', 'off'],
];
/** Agents take these for on, although their meta-data gives no default. */
const UNSTATED_DEFAULTS = ['allow_recover', 'use_findmnt'];

/**
 * The state of a check box for a value, and the values that it writes. There is none if a box could mislead: the default
 * depends on other settings, or the value is one that programs read differently, such as autostart="false".
 */
export function switchOf({ name, choices, preset, type, traits }: Field, value: string) {
  const words = SPELLINGS.find((pair) => pair.every((word) => choices.includes(word)));
  const onByDefault = /^(1|yes|on|true)$/i.test(preset);
  const defaultKnown =
    !UNSTATED_DEFAULTS.includes(name) &&
    !traits.includes('inherited') &&
    (onByDefault || /^(|0|no|off|false)$/i.test(preset));
  const clear = ['', ...choices, ...(/^(yes or no|boolean)$/.test(type) ? ['yes', 'no'] : [])].includes(value);
  if (!words || !defaultKnown || !clear || choices.some((word) => !SPELLINGS.flat().includes(word))) return undefined;
  // Fence agents take some switches for on as soon as they are present, even with 0.
  return { checked: value ? /^(1|yes|on)$/.test(value) : onByDefault, on: words[0], off: onByDefault ? words[1] : '' };
}

// The control for one attribute, with its label, its name in the XML and its help.
import { useId, useState } from 'preact/hooks';
import { t } from '../i18n';
import { switchOf } from '../model/switches';
import { splitDependencies } from '../model/tree';
import { type Field } from '../types';
import { type Parent } from '../ui/parts';
import { choiceText, presetText, unsetText, wordsFor } from './labels';
import { isRequired } from './schema';

interface Subject {
  /** The name of the element. */
  type: string;
  field: Field;
  label?: string;
  help?: string;
  /** Under which a form submits the value. */
  name?: string;
  required?: boolean;
}

interface Editing extends Subject, Parent {
  value: string;
  readOnly?: boolean;
  onInput: (value: string) => void;
  /** The value is complete. */
  onChange?: (value: string) => void;
}

/** Its children follow the help. */
export function Control({ type, field, name = field.name, value, required, readOnly, ...given }: Editing) {
  const id = useId();
  const words = wordsFor(type, field);
  const { label = words.label, help = words.help, onInput, onChange, children } = given;
  const hidden = value.startsWith('hidden:');
  const secret = hidden || field.traits.includes('secret');
  const toggle = switchOf(field, value);
  const common = { id, name, 'aria-describedby': id + 'h' };
  function commit(next: string) {
    onInput(next);
    onChange?.(next);
  }

  function editor() {
    if (toggle) return !toggle.checked && toggle.off && <input type="hidden" name={name} value={toggle.off} />;
    if (field.traits.includes('list'))
      return (
        <fieldset {...common} aria-label={label} class="ticks" disabled={readOnly}>
          <Ticks choices={field.choices} ticked={splitDependencies(value)} onChange={(all) => commit(all.join(' '))} />
        </fieldset>
      );
    if (field.choices.length)
      return (
        <select {...common} value={value} disabled={readOnly} onChange={(event) => commit(event.currentTarget.value)}>
          {[...new Set([...(required ? [] : ['']), ...field.choices, value])].map((choice) => (
            <option value={choice}>{choice ? choiceText(field, choice) : unsetText(field)}</option>
          ))}
        </select>
      );
    return (
      <input
        {...common}
        {...(secret ? { type: 'password' as const } : { type: 'text' as const })}
        value={hidden ? '' : value}
        required={required}
        readOnly={readOnly}
        spellcheck={false}
        autocomplete={secret ? 'new-password' : 'off'}
        placeholder={hidden ? t('set, never shown') : presetText(field)}
        onInput={(event: Event) => onInput((event.target as HTMLInputElement).value)}
        onChange={(event: Event) => onChange?.((event.target as HTMLInputElement).value)}
      />
    );
  }

  return (
    <div>
      <div class="caption">
        {toggle && (
          <input
            {...common}
            type="checkbox"
            value={toggle.on}
            checked={toggle.checked}
            disabled={readOnly}
            onChange={(event) => commit(event.currentTarget.checked ? toggle.on : toggle.off)}
          />
        )}
        <label for={id}>{label}</label>
        {label !== field.name && <code>{field.name}</code>}
      </div>
      {editor()}
      <p class="help" id={id + 'h'}>
        {help} {rangeOf(field) && <code class="nowrap">{rangeOf(field)}</code>} {children}
      </p>
    </div>
  );
}

/** The bounds and the unit of a number, in signs that need no translation. */
function rangeOf({ type }: Field) {
  const [, least, most, unit = ''] = /^(\d+) (?:or more|to 2147483647|to (\d+))(?: cycles|( \w+))?$/.exec(type) ?? [];
  return least && `[${most ? `${least}–${most}` : '≥' + least}${unit}]`;
}

/** A ticked name that is no choice is shown too, so that it can be taken out. */
export function Ticks({
  choices,
  ticked,
  onChange,
}: {
  choices: string[];
  ticked: string[];
  onChange: (ticked: string[]) => void;
}) {
  const all = [...new Set([...choices, ...ticked])];
  if (!all.length) return <span class="muted">{t('none')}</span>;
  return all.map((one) => (
    <label key={one} class="check">
      <input
        type="checkbox"
        checked={ticked.includes(one)}
        onChange={(event) =>
          onChange(event.currentTarget.checked ? [...ticked, one] : ticked.filter((other) => other !== one))
        }
      />
      <span>{one}</span>
    </label>
  ));
}

/** An attribute in a form that is submitted as a whole. */
export function Entry({ initial, ...subject }: Subject & { initial?: string }) {
  const { field, required = isRequired(field) } = subject;
  const suggested = required && !switchOf(field, '') ? field.preset || field.choices[0] : '';
  const [value, setValue] = useState(initial ?? suggested ?? '');
  return <Control {...subject} required={required} value={value} onInput={setValue} />;
}

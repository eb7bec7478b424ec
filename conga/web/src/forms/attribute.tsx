// The field of one attribute. A change goes into the draft when the field is left.
import { useId, useState } from 'preact/hooks';
import { t } from '../i18n';
import { counterpart, fullName, keyAttribute, setAttribute } from '../model/tree';
import { may, showFailure } from '../state/api';
import { applyEdits, draft } from '../state/draft';
import { go, link, pageName, route } from '../state/router';
import { type Field, type Tree } from '../types';
import { Button } from '../ui/parts';

export function AttributeField({ element, field }: { element: Tree; field: Field }) {
  const id = useId();
  const stored = element.attributes[field.name] ?? '';
  const [typed, setTyped] = useState<string | undefined>(undefined);
  const hidden = stored.startsWith('hidden:');
  const secret = hidden || field.traits.includes('secret');
  const original = counterpart(element, draft.value!.base[0]);
  const before = original ? (original.attributes[field.name] ?? '') : stored;
  const editable = may('EDIT');

  async function save(value: string) {
    const renames = field.name === keyAttribute(element) && route.value[3] === fullName(element);
    try {
      await applyEdits(setAttribute(element, field.name, value));
      if (renames && route.value[3] === fullName(element)) go(link(pageName.value, `${element.name}:${value}`), true);
    } catch (error) {
      showFailure(error as Error);
    }
    setTyped((current) => (current === value ? undefined : current));
  }

  const control = {
    id,
    value: typed ?? (hidden ? '' : stored),
    'aria-describedby': id + 'h',
    onInput: (event: Event) => setTyped((event.target as HTMLInputElement).value),
    onChange: (event: Event) => save((event.target as HTMLInputElement).value),
  };
  return (
    <div class={before === stored ? undefined : 'changed'}>
      <div class="label-row">
        <label for={id}>{field.name}</label>
        <code>{field.choices.length ? '' : field.type.replace(/^(\d+) (or more|to 2147483647)/, '≥$1')}</code>
      </div>
      {field.choices.length && field.name !== 'agent' ? (
        <select {...control} disabled={!editable}>
          {[...new Set(['', ...field.choices, stored])].map((choice) => (
            <option value={choice}>{choice || (field.preset ? t('default: {0}', field.preset) : t('not set'))}</option>
          ))}
        </select>
      ) : (
        <input
          {...control}
          {...(secret ? { type: 'password' as const } : { type: 'text' as const })}
          readOnly={!editable}
          spellcheck={false}
          autocomplete={secret ? 'new-password' : 'off'}
          placeholder={hidden ? t('set, never shown') : field.preset}
        />
      )}
      <p class="help" id={id + 'h'}>
        {field.help} {!['', 'at once'].includes(field.effect) && <i>({t(field.effect)})</i>}
        {hidden && editable && (
          <Button kind="inline" onClick={() => save('')}>
            {t('Clear')}
          </Button>
        )}
      </p>
      {before !== stored && (
        <p class="help">
          {secret ? t('Changed.') : t('Was: {0}.', before || t('not set'))}
          <Button kind="inline" onClick={() => save(before)}>
            {t('Undo')}
          </Button>
        </p>
      )}
    </div>
  );
}

// The field of one attribute. A change goes into the draft when the field is left.
import { useState } from 'preact/hooks';
import { t } from '../i18n';
import { counterpart, fullName, keyAttribute, setAttribute } from '../model/tree';
import { may, showFailure } from '../state/api';
import { applyEdits, draft } from '../state/draft';
import { go, link, pageName, route } from '../state/router';
import { type Field, type Tree } from '../types';
import { Button } from '../ui/parts';
import { Control } from './control';

export function AttributeField({ element, field }: { element: Tree; field: Field }) {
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

  return (
    <div class={before === stored ? undefined : 'changed'}>
      <Control
        type={element.name}
        field={{ ...field, traits: secret ? ['secret'] : field.traits }}
        value={typed ?? stored}
        readOnly={!editable}
        onInput={setTyped}
        onChange={save}
      >
        {!['', 'at once'].includes(field.effect) && <i>({t(field.effect)})</i>}
        {hidden && editable && (
          <Button kind="inline" onClick={() => save('')}>
            {t('Clear')}
          </Button>
        )}
      </Control>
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

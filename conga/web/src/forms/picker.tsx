// The choice of one among many described things, with a search.
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../i18n';
import { hasWords } from '../model/search';

export interface Option {
  value: string;
  title: string;
  description: string;
  /** More words by which it is found. */
  keywords?: string;
  /** Listed only when it is searched for. */
  rare?: boolean;
}

interface Picking {
  label: string;
  /** The attribute that it sets, if any. */
  name?: string;
  options: Option[];
  value: string;
  onChange: (value: string) => void;
}

export function Picker({ label, name, options, value, onChange }: Picking) {
  const id = useId();
  const search = useRef<HTMLInputElement>(null);
  const [text, setText] = useState('');
  useLayoutEffect(() => search.current!.setCustomValidity(value ? '' : t('Choose one from the list.')));
  const found = options.filter((one) =>
    text.trim() ? hasWords([one.title, one.description, one.value, one.keywords].join(), text) : !one.rare,
  );
  // What would be submitted stays in sight.
  const shown = [...new Set([...found, ...options.filter((one) => one.value === value)])];
  function takeFirst(event: KeyboardEvent) {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    if (found.length) onChange(found[0].value);
  }
  return (
    <fieldset class="picker" name={name} aria-label={label}>
      <div class="caption">
        <span class="label">{label}</span>
        {name && <code>{name}</code>}
      </div>
      <input
        ref={search}
        type="search"
        aria-label={t('Search')}
        placeholder={t('Search')}
        onInput={(event) => setText(event.currentTarget.value)}
        onKeyDown={takeFirst}
      />
      <div class="options">
        {!found.length && <p class="muted">{t('Nothing matches the filter.')}</p>}
        {shown.map((one) => (
          <label key={one.value} class="check">
            {/* They belong to no form, so that their group's name is not submitted. */}
            <input
              type="radio"
              form=""
              name={id}
              value={one.value}
              checked={one.value === value}
              onChange={() => onChange(one.value)}
            />
            <span>
              {one.title} <small>{one.description}</small>
            </span>
            <code>{one.value}</code>
          </label>
        ))}
      </div>
    </fieldset>
  );
}

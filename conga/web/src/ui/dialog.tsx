// Forms that are submitted as a whole, and the dialogs that hold them.
import { signal } from '@preact/signals';
import { type ComponentChildren, Fragment } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../i18n';
import { type Attributes } from '../types';
import { Button, Note, type Parent, Waiting } from './parts';

interface Submission extends Parent {
  verb?: string;
  danger?: boolean;
  onSubmit?: (values: Attributes) => unknown;
  onCancel?: () => void;
}

export const openDialog = signal<ComponentChildren>(undefined);
export const ask = (dialog: ComponentChildren) => void (openDialog.value = <Fragment key={{}}>{dialog}</Fragment>);

export function SubmitForm({ verb, danger, onSubmit, onCancel, children }: Submission) {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState('');
  async function submit(event: Event) {
    event.preventDefault();
    // The Enter key also submits a form that has no button yet.
    if (busy || !verb) return;
    setBusy(true);
    setError('');
    try {
      await onSubmit?.(
        withoutRepetition(Object.fromEntries(new FormData(event.target as HTMLFormElement)) as Attributes),
      );
    } catch (failure) {
      setError((failure as Error).message);
    }
    setBusy(false);
  }
  return (
    <form class="rows" onSubmit={submit}>
      {children}
      {error && <Note tone="error">{error}</Note>}
      <div class="actions">
        {onCancel && <Button onClick={onCancel}>{verb ? t('Cancel') : t('Close')}</Button>}
        {verb && (
          <button class={danger ? 'danger' : 'primary'} aria-disabled={busy}>
            {verb}
          </button>
        )}
      </div>
      {busy && <Waiting />}
    </form>
  );
}

/** A modal question. With `typed`, the user must enter that name to confirm. */
export function Dialog({
  title,
  typed,
  onClose,
  ...form
}: Submission & { title: string; typed?: string; onClose?: () => void }) {
  const element = useRef<HTMLDialogElement>(null);
  const [own] = useState(() => openDialog.peek());
  useLayoutEffect(() => element.current!.showModal(), []);
  const close = () => element.current?.close();
  async function submit(values: Attributes) {
    if (typed && values.typed !== typed) throw new Error(t('Type {0} to confirm', typed));
    await form.onSubmit?.(values);
    close();
  }
  return (
    <dialog ref={element} aria-label={title} onClose={onClose ?? (() => openDialog.peek() === own && ask(undefined))}>
      <h2>{title}</h2>
      <SubmitForm {...form} onSubmit={submit} onCancel={close}>
        {form.children}
        {typed && <Input name="typed" label={t('Type {0} to confirm', typed)} />}
      </SubmitForm>
    </dialog>
  );
}

interface Labelled {
  name: string;
  label: string;
  initial?: string;
  help?: string;
}

export function Input({
  name,
  label,
  initial,
  help,
  optional,
  secret,
  complete = 'off',
}: Labelled & { optional?: boolean; secret?: boolean; complete?: string }) {
  const [capsLock, setCapsLock] = useState(false);
  const id = useId();
  return (
    <div>
      <label for={id}>{label}</label>
      <input
        id={id}
        name={name}
        defaultValue={initial}
        required={!optional}
        {...(secret ? { type: 'password' as const } : { type: 'text' as const })}
        autocomplete={complete}
        spellcheck={false}
        onKeyUp={(event: KeyboardEvent) => setCapsLock(event.getModifierState?.('CapsLock'))}
        aria-describedby={help && id + 'h'}
      />
      {secret && capsLock && (
        <p class="help" role="alert">
          {t('Caps Lock is on.')}
        </p>
      )}
      {help && (
        <p class="help" id={id + 'h'}>
          {help}
        </p>
      )}
    </div>
  );
}

/** A new password, which is typed twice. */
export const NewPassword = ({ label, optional }: { label: string; optional?: boolean }) => (
  <>
    <Input
      name="password"
      label={label}
      secret
      optional={optional}
      complete="new-password"
      help={optional ? t('At least 10 characters. Leave it empty for a system account.') : undefined}
    />
    <Input name="repeated" label={t('Repeat the password')} secret optional={optional} complete="new-password" />
  </>
);

/** The values of a form without the second copy of its new password. */
function withoutRepetition({ repeated, ...values }: Attributes) {
  if (repeated !== undefined && repeated !== values.password)
    throw new Error(t('The two passwords differ. Type them again.'));
  return values;
}

/** An option is a value, or a value and its label. */
export function Choice({
  name,
  label,
  initial,
  options,
  onChange,
}: Labelled & { options: (string | string[])[]; onChange?: (value: string) => void }) {
  const id = useId();
  const pairs = options.map((option) => (typeof option === 'string' ? [option, option] : option));
  const [value, setValue] = useState(initial ?? pairs[0]?.[0]);
  return (
    <div>
      <label for={id}>{label}</label>
      <select
        id={id}
        name={name}
        value={value}
        onChange={({ currentTarget }) => {
          setValue(currentTarget.value);
          onChange?.(currentTarget.value);
        }}
      >
        {pairs.map(([key, text]) => (
          <option value={key}>{text}</option>
        ))}
      </select>
    </div>
  );
}

export const Check = ({
  name,
  label,
  on,
  required,
  onChange,
}: Labelled & { on?: boolean; required?: boolean; onChange?: (on: boolean) => void }) => (
  <label class="check">
    <input
      type="checkbox"
      name={name}
      value="1"
      defaultChecked={on}
      required={required}
      onChange={(event) => onChange?.(event.currentTarget.checked)}
    />
    <span>{label}</span>
  </label>
);

// The warning before a session ends, and the log-in above the page after it has.
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { t } from '../i18n';
import { api, interruption, loadSession, renewSession, session } from '../state/api';
import { type Attributes } from '../types';
import { Input, SubmitForm } from '../ui/dialog';
import { Button, Note } from '../ui/parts';

/** Below the shortest limit that luci accepts. */
const WARNING_MS = 55_000;
const RECHECK_MS = 5000;
const LONGEST_WAIT_MS = 3_600_000;

export function SessionWarning() {
  const { idleLeftMs = Infinity, totalLeftMs = Infinity } = session.value ?? {};
  const leftMs = Math.min(idleLeftMs, totalLeftMs);
  // Other requests and other tabs put the end off, so the server is asked again.
  useEffect(() => {
    const waitMs = Math.min(Math.max(leftMs - WARNING_MS, RECHECK_MS), LONGEST_WAIT_MS);
    const timer = setInterval(() => interruption.peek() || renewSession().catch(() => {}), waitMs);
    return () => clearInterval(timer);
  }, [leftMs]);
  return leftMs > WARNING_MS ? null : (
    <Note
      tone="warn"
      action={totalLeftMs > WARNING_MS && <Button onClick={renewSession}>{t('Stay logged in')}</Button>}
    >
      {t('Your session ends within a minute. What you have typed is kept.')}
    </Note>
  );
}

/** It covers the page, which is no longer live and which a passer-by must not read. It cannot be closed. */
export function LogInAgain() {
  const element = useRef<HTMLDialogElement>(null);
  const show = () => element.current?.showModal();
  useLayoutEffect(show, []);
  const { user, method } = session.value!;
  const certificate = method === 'CERTIFICATE';
  async function enter({ password }: Attributes) {
    await api('POST', '/session', { user, password, certificate });
    await loadSession();
    interruption.value?.end(true);
  }
  return (
    <dialog ref={element} class="cover" aria-label={t('Your session has ended')} onClose={show}>
      <h2>{t('Your session has ended')}</h2>
      <SubmitForm verb={certificate ? t('Log in with your certificate') : t('Log in')} onSubmit={enter}>
        <p>{t('Log in as {0} to go on where you were. What you have typed is kept.', user)}</p>
        {!certificate && <Input name="password" label={t('Password')} secret complete="current-password" />}
      </SubmitForm>
      <Button kind="inline" onClick={() => location.reload()}>
        {t('Log in as someone else')}
      </Button>
    </dialog>
  );
}

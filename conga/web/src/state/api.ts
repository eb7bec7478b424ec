// Requests to the server, and the session that they belong to.
import { signal } from '@preact/signals';
import { type LuciAbout } from '../api-types';
import { t } from '../i18n';
import { type Attributes, type Session } from '../types';
import { clusterName } from './router';

export const about = signal<LuciAbout>({ mode: '', setup: false, fingerprint: '', certificate: false, methods: [] });
export const session = signal<Session | undefined>(undefined);
/** Set while a request waits for the user to enter the password again. */
export const passwordWanted = signal<((entered: boolean) => void) | undefined>(undefined);
/** Set from the end of a session until its user has logged in again. The page stays as it is meanwhile. */
export const interruption = signal<{ resumed: Promise<boolean>; end: (resumed: boolean) => void } | undefined>(
  undefined,
);
/** The outcome of the last action outside a dialog. It stays until it is dismissed. */
export const banner = signal<{ tone: string; text: string } | undefined>(undefined);

export const isFile = () => about.value.mode === 'file';
export const inCluster = (path: string) => '/clusters/' + encodeURIComponent(clusterName.peek()) + path;
export const atNode = (name: string, path: string) => inCluster(`/nodes/${encodeURIComponent(name)}/${path}`);
export const may = (permission: string) =>
  ['*', clusterName.value].some((scope) => session.value?.permissions[scope]?.some((one) => one === permission));

let lastInput = Date.now();
for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => (lastInput = Date.now()));

export async function api<T = unknown>(method: string, path: string, body?: unknown): Promise<T> {
  const headers: Attributes = { 'Content-Type': 'application/json', 'X-CSRF-Token': session.peek()?.csrf ?? '' };
  if (sessionStorage.bearer) headers.Authorization = 'Bearer ' + sessionStorage.bearer;
  if (Date.now() - lastInput > 60_000) headers['X-Unattended'] = '1';
  const response = await fetch('/api/v1' + path, { method, headers, body: JSON.stringify(body) }).catch(() => {
    throw new Error(t('The console does not answer. Check that it runs, then try again.'));
  });
  const answer = await response.json().catch(() => ({ title: 'HTTP ' + response.status }));
  if (response.ok) return answer;
  if (answer.code === 'login' && isFile()) session.value = undefined;
  if (answer.code === 'login' && session.peek()) {
    const resumed = interrupt();
    // The log-in may come hours later, when an action is no longer right. Only reads and edits wait for it.
    if (method !== 'GET' && !(/PUT|PATCH/.test(method) && path.endsWith('/draft')))
      throw new Error(t('Nothing was done, because your session had ended. Try again.'));
    if (await resumed) return api(method, path, body);
  }
  // Another tab has logged in again.
  if (answer.code === 'csrf') {
    await renewSession();
    if (session.peek()?.csrf !== headers['X-CSRF-Token']) return api(method, path, body);
  }
  if (answer.code === 'fresh-login' && (await new Promise<boolean>((done) => (passwordWanted.value = done)))) {
    return api(method, path, body);
  }
  throw new Error(t(answer.title), { cause: answer.code });
}

function interrupt() {
  if (!interruption.peek()) {
    let end: (resumed: boolean) => void;
    const resumed = new Promise<boolean>((done) => (end = done)).finally(() => (interruption.value = undefined));
    interruption.value = { resumed, end: end! };
  }
  return interruption.peek()!.resumed;
}

/** Reads the session again. This page's work must not go on under another user's name. */
export async function renewSession() {
  const next = await api<Session>('GET', '/session');
  if (next.user === session.peek()?.user) session.value = next;
  else if (session.peek()) interrupt();
}

export async function loadSession() {
  session.value = await api<Session>('GET', '/session');
}

export function showFailure(error: Error) {
  banner.value = { tone: 'error', text: error.message };
}

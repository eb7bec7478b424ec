// Starts the page: preferences, the server's mode, and the session if there is one.
import { effect } from '@preact/signals';
import { render } from 'preact';
import { setLanguage } from './i18n';
import { startIfEmpty } from './pages/start-offer';
import { App } from './shell';
import { about, api, isFile, loadSession, passwordWanted, session } from './state/api';
import { clusterName, go } from './state/router';
import { type Attributes } from './types';
import { ask } from './ui/dialog';

if (localStorage.theme) document.documentElement.dataset.theme = localStorage.theme;
await setLanguage(localStorage.language ?? (navigator.language.startsWith('zh') ? 'zh' : 'en'));

try {
  about.value = await api('GET', '/about');
  const opensFile = isFile() && !clusterName.value;
  if (opensFile) {
    const token = location.hash.slice(1);
    go('/c/file/nodes', true);
    if (token) sessionStorage.bearer = (await api<Attributes>('POST', '/session', { token })).bearer;
  }
  await loadSession();
  if (opensFile) await startIfEmpty();
} catch {
  // Without a session, the log-in page is shown.
}

effect(() => void (session.value || ask(undefined)));
addEventListener('popstate', () => {
  ask(undefined);
  passwordWanted.value?.(false);
  passwordWanted.value = undefined;
});
render(<App />, document.getElementById('app')!);

// The address bar as a signal. A cluster's pages are /c/CLUSTER/PAGE/NAME.
import { computed, signal } from '@preact/signals';

const readAddress = () => location.pathname.split('/').slice(1).map(decodeURIComponent);

export const route = signal(readAddress());
export const clusterName = computed(() => (route.value[0] === 'c' ? (route.value[1] ?? '') : ''));
export const pageName = computed(() => route.value[clusterName.value ? 2 : 0] ?? '');

export const link = (...parts: string[]) => '/c/' + [clusterName.value, ...parts].map(encodeURIComponent).join('/');

export function go(address: string, replace = false) {
  history[replace ? 'replaceState' : 'pushState'](null, '', address);
  route.value = readAddress();
  if (!replace) {
    document.getElementById('main')?.focus();
    scrollTo(0, 0);
  }
}

addEventListener('popstate', () => (route.value = readAddress()));
addEventListener('click', (event) => {
  const address = (event.target as Element).closest('a')?.getAttribute('href');
  if (address?.startsWith('/') && !address.startsWith('/api/') && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    go(address);
  }
});

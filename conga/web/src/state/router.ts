// The address bar as a signal. A cluster's pages are /c/CLUSTER/PAGE/NAME.
import { computed, signal } from '@preact/signals';
import { useState } from 'preact/hooks';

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

/** A page's setting that is kept in the address, so that a view can be shared. */
export function useQuery(name: string): [string, (value: string) => void] {
  const given = new URLSearchParams(location.search).get(name) ?? '';
  // Filters are matched in lower case.
  const [value, setValue] = useState(name === 'filter' ? given.toLowerCase() : given);
  function change(next: string) {
    const address = new URL(location.href);
    if (next) address.searchParams.set(name, next);
    else address.searchParams.delete(name);
    history.replaceState(null, '', address);
    setValue(next);
  }
  return [value, change];
}

addEventListener('popstate', () => (route.value = readAddress()));
addEventListener('click', (event) => {
  const address = (event.target as Element).closest('a')?.getAttribute('href');
  if (address?.startsWith('/') && !address.startsWith('/api/') && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    go(address);
  }
});

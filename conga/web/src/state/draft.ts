// The user's draft of cluster.conf. The server holds it; requests go one at a time, each with the latest revision.
import { signal } from '@preact/signals';
import { t } from '../i18n';
import { connectTree } from '../model/tree';
import { type Catalogue, type Draft, type Edit } from '../types';
import { api, banner, inCluster } from './api';

export const draft = signal<Draft | undefined>(undefined);
export const catalogue = signal<Catalogue | undefined>(undefined);
export const pendingEdits = signal(0);
export const draftRoot = () => draft.value!.root[0];
/** The configuration without the draft's changes. */
export const activeRoot = () => draft.value?.base[0] ?? draft.value?.root[0];

let queue: Promise<unknown> = Promise.resolve();
/** Counts the changes after which the path of an element may mean another one. */
let shape = 0;

export function draftRequest(method: string, path: string, body?: () => object, keepsPaths = false) {
  const address = inCluster(path);
  pendingEdits.value++;
  const request = queue
    .then(async () => {
      const revision = draft.peek()?.revision;
      const next = await api<Draft>(method, address, body && { revision, ...body() });
      if (address !== inCluster(path)) return;
      [...next.root, ...next.base].forEach((tree) => connectTree(tree, []));
      if (!keepsPaths && next.revision !== revision) shape++;
      draft.value = next;
      // "Saved" would seem to cover the new changes.
      if (next.difference.length && banner.peek()?.tone === 'ok') banner.value = undefined;
    })
    .finally(() => pendingEdits.value--);
  queue = request.catch(() => {});
  return request;
}

export const loadDraft = () => draftRequest('GET', '/draft');

export async function applyEdits(edits: Edit[]) {
  const seen = shape;
  const body = () => {
    if (seen !== shape) throw new Error(t('The draft has changed meanwhile. Check it and try again.'));
    return { edits };
  };
  try {
    await draftRequest(
      'PATCH',
      '/draft',
      body,
      edits.every((one) => one.op === 'set' || one.op === 'add'),
    );
  } catch (error) {
    await loadDraft();
    throw error;
  }
}

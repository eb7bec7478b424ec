// The user's draft of cluster.conf. The server holds it; requests go one at a time, each with the latest revision.
import { signal } from '@preact/signals';
import { t } from '../i18n';
import { activeTree, listing } from '../model/listing';
import { connectTree } from '../model/tree';
import { type Catalogue, type Draft, type Edit, type Tree } from '../types';
import { api, banner, inCluster, isFile } from './api';

export const draft = signal<Draft | undefined>(undefined);
export const catalogue = signal<Catalogue | undefined>(undefined);
/** The earlier version that the draft was made from. It counts as long as the draft has this revision. */
export const rollback = signal<{ version: number; revision: string } | undefined>(undefined);
/** Text of the XML editor that the server has refused, by the address of its draft. It stays until the user decides. */
export const refusedText = signal<{ address: string; text: string } | undefined>(undefined);
export const ownRefusedText = () =>
  refusedText.value?.address === inCluster('/draft') ? refusedText.value.text : undefined;
export const pendingEdits = signal(0);
export const draftRoot = () => draft.value!.root[0];
/** The configuration that is active now, however old the draft is. */
export const activeRoot = () => draft.value && activeTree(draft.value);
/** The draft's elements of a kind, and for a cluster also the active ones that the draft lacks. */
export const listed = (elementsOf: (root?: Tree) => Tree[]) =>
  isFile() ? elementsOf(draftRoot()) : listing(draft.value!, elementsOf);

addEventListener('beforeunload', (event) => {
  // A field goes into the draft when it is left.
  if (document.activeElement instanceof HTMLInputElement) document.activeElement.blur();
  if (unsentEdits || refusedText.peek() || (isFile() && draft.peek()?.difference.length)) event.preventDefault();
});

let queue: Promise<unknown> = Promise.resolve();
/** Counts the changes after which the path of an element may mean another one. */
let shape = 0;
/** Unlike pendingEdits, it leaves out the reads. */
let unsentEdits = 0;

export function draftRequest(method: string, path: string, body?: () => object, keepsPaths = false) {
  const address = inCluster(path);
  pendingEdits.value++;
  if (body) unsentEdits++;
  const request = queue
    .then(async () => {
      const revision = draft.peek()?.revision;
      const next = await api<Draft>(method, address, body && { revision, ...body() });
      if (address !== inCluster(path)) return;
      [...next.root, ...next.base, ...next.active].forEach((tree) => connectTree(tree, []));
      if (!keepsPaths && next.revision !== revision) shape++;
      draft.value = next;
      // "Saved" would seem to cover the new changes.
      if (next.difference.length && banner.peek()?.tone === 'ok') banner.value = undefined;
    })
    .finally(() => {
      pendingEdits.value--;
      if (body) unsentEdits--;
    });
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

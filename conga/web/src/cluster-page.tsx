// Keeps a cluster's state and the draft loaded, and shows a page once it has what the page needs.
import { type ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { t } from './i18n';
import { api, inCluster, isFile } from './state/api';
import { catalogue, draft, draftRoot, loadDraft } from './state/draft';
import { followCluster, live } from './state/live';
import { link } from './state/router';
import { type Catalogue, type ClusterState } from './types';
import { Button, Note, Waiting } from './ui/parts';

export interface Page {
  path: string;
  label: string;
  icon: string;
  View: () => ComponentChildren;
  /** What it shows: the draft's text, or its tree, which only a well-formed text has. */
  needs?: 'text' | 'tree';
  /** For a page that lists what runs: its stand-in while no configuration can be read. It needs no well-formed draft. */
  StateOnly?: (state: ClusterState) => ComponentChildren;
}

const PATIENCE_MS = 3000;

export function ClusterPage({ current: { View, StateOnly, needs, path } }: { current: Page }) {
  const [failure, setFailure] = useState('');
  const [slow, setSlow] = useState(false);
  async function load() {
    try {
      await loadDraft();
      catalogue.value ??= await api<Catalogue>('GET', inCluster('/forms'));
      setFailure('');
    } catch (error) {
      setFailure((error as Error).message);
    }
  }
  useLayoutEffect(() => {
    const stop = isFile() ? undefined : followCluster();
    const timer = setTimeout(setSlow, PATIENCE_MS, true);
    return () => {
      stop?.();
      clearTimeout(timer);
      draft.value = catalogue.value = undefined;
    };
  }, []);
  const status = live.value?.status;
  useEffect(
    () => void load(),
    [status?.configVersion, status?.quorum.deviceVotes, path === 'review', failure && status?.node],
  );
  const standIn = StateOnly && live.value?.status.node && <StateOnly {...live.value} />;
  // After a failure, the draft that the page has may lack a new service.
  if (needs ? !draft.value || !catalogue.value || (failure && standIn) : !live.value) {
    return (
      <div class="stack">
        {failure ? (
          <Note tone="error" action={<Button onClick={load}>{t('Try again')}</Button>}>
            {failure}
          </Note>
        ) : (
          <Waiting />
        )}
        {(failure || slow) && standIn}
      </div>
    );
  }
  return (
    <>
      {needs === 'tree' && <DraftTrouble />}
      {(needs !== 'tree' || draftRoot() || (StateOnly && !isFile())) && <View />}
    </>
  );
}

function DraftTrouble() {
  if (draftRoot() && !draft.value!.outdated) return null;
  return (
    <div class="gap-below">
      {draftRoot() ? (
        <Note tone="warn">
          {t('The configuration has changed since you began your draft.')}{' '}
          <a href={link('review')}>{t('Update or discard it')}</a>
        </Note>
      ) : (
        <Note tone="error">
          {t('The draft is not well-formed XML.')} <a href={link('source')}>{t('Edit the text')}</a>
        </Note>
      )}
    </div>
  );
}

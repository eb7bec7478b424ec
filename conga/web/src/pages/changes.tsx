// The objects that a draft changes, and its merge with a newer configuration.
import { type DraftChanges } from '../api-types';
import { t } from '../i18n';
import { api, inCluster } from '../state/api';
import { draft, draftRequest, loadDraft } from '../state/draft';
import { type Attributes } from '../types';
import { SubmitForm } from '../ui/dialog';
import { Button, Loaded, Note, Section, Table } from '../ui/parts';

export const Changes = () => (
  <Loaded
    key={draft.value!.revision}
    from={() => api<DraftChanges>('GET', inCluster('/draft/changes'))}
    version={draft.value}
  >
    {(changes) => (
      <>
        {draft.value!.outdated && <MergeForm key={changes.activeVersion} {...changes} />}
        {changes.objects.length > 0 && (
          <Section title={t('Changes')}>
            <Table
              heads={[t('Subject'), t('State'), t('Action')]}
              items={changes.objects}
              row={({ path, object, kind }) => [
                object,
                t(kind),
                <Button
                  kind="inline"
                  needs="EDIT"
                  label={`${t('Revert')} ${object}`}
                  onClick={() => draftRequest('POST', '/draft/revert', () => ({ path }))}
                >
                  {t('Revert')}
                </Button>,
              ]}
            />
          </Section>
        )}
      </>
    )}
  </Loaded>
);

function MergeForm({ activeVersion, conflicts }: DraftChanges) {
  const shown = (value: string) => (value.startsWith('hidden:') ? t('set, never shown') : value || t('not set'));
  const option = (path: string, side: string, value: string) => (
    <label class="check">
      <input type="radio" name={path} value={side} required />
      <span>{shown(value)}</span>
    </label>
  );
  const merge = (choices: Attributes) =>
    draftRequest('POST', '/draft/merge', () => ({ activeVersion, choices })).finally(loadDraft);
  return (
    <SubmitForm verb={t('Update the draft')} onSubmit={merge}>
      <Note tone="warn">{t('The configuration has changed since you began.')}</Note>
      {conflicts.length > 0 && (
        <Table
          heads={[t('Changed by both'), t('Before'), t('Yours'), `${t('Version')} ${activeVersion}`]}
          items={conflicts}
          row={({ path, base, mine, theirs }) => [
            path.split('/').slice(1).join(' / '),
            shown(base),
            option(path, 'mine', mine),
            option(path, 'theirs', theirs),
          ]}
        />
      )}
    </SubmitForm>
  );
}

// cluster.conf as text. The editor is loaded when this page is opened.
import { effect } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { ImportButton } from '../forms/convert';
import { t } from '../i18n';
import { may, showFailure } from '../state/api';
import { catalogue, draft, draftRequest, pendingEdits } from '../state/draft';
import { Findings, Head, Loaded } from '../ui/parts';

type EditorModule = typeof import('../xml-editor');

const SAVE_AFTER_MS = 400;

export const Source = () => (
  <>
    <Head
      title="cluster.conf"
      lead={t('Passwords appear as placeholders. Leave them to keep the passwords. Ctrl+Space completes names.')}
    >
      <ImportButton />
    </Head>
    <Loaded from={() => import('../xml-editor')}>{(module) => <Editor module={module} />}</Loaded>
    <div aria-live="polite">
      <Findings items={draft.value!.findings} />
    </div>
  </>
);

function Editor({ module }: { module: EditorModule }) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    let timer = 0;
    /** Whether the editor holds text that the server has not accepted. It is never overwritten then. */
    let unsaved = false;
    let revision = '';
    const editor = module.createEditor(host.current!, catalogue.value!, may('EDIT'), () => {
      unsaved = true;
      clearTimeout(timer);
      timer = setTimeout(save, SAVE_AFTER_MS);
    });
    let saving = Promise.resolve();
    function save() {
      timer = 0;
      const text = editor.text();
      pendingEdits.value++;
      saving = saving
        .then(async () => {
          await draftRequest('PUT', '/draft', () => ({ text, revision }));
          revision = draft.value!.revision;
          unsaved = editor.text() !== text;
          editor.mark(draft.value!.findings);
        })
        .catch(showFailure)
        .finally(() => pendingEdits.value--);
    }
    const stop = effect(() => {
      if (!draft.value || unsaved || draft.value.revision === revision) return;
      revision = draft.value.revision;
      editor.show(draft.value.text);
      editor.mark(draft.value.findings);
    });
    return () => {
      stop();
      clearTimeout(timer);
      if (timer) save();
      editor.destroy();
    };
  }, []);
  return <div class="editor" ref={host} />;
}

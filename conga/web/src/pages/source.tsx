// cluster.conf as text. The editor is loaded when this page is opened.
import { effect } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { ImportButton } from '../forms/convert';
import { language, t } from '../i18n';
import { descendants, formPageOf, nameOf } from '../model/tree';
import { inCluster, may, showFailure } from '../state/api';
import {
  catalogue,
  draft,
  draftRequest,
  draftRoot,
  loadDraft,
  ownRefusedText,
  pendingEdits,
  refusedText,
} from '../state/draft';
import { go, link, route } from '../state/router';
import { type Tree } from '../types';
import { Button, Findings, Head, Loaded, Note, Section, usePaging } from '../ui/parts';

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
    <Loaded from={() => import('../xml-editor')}>{(module) => <Editor key={language.value} module={module} />}</Loaded>
  </>
);

/** By CodeMirror's own words. */
const searchPhrases = () => ({
  Find: t('Find'),
  Replace: t('Replace'),
  next: t('next'),
  previous: t('previous'),
  all: t('all'),
  'match case': t('match case'),
  regexp: t('pattern'),
  'by word': t('whole words'),
  replace: t('replace'),
  'replace all': t('replace all'),
  close: t('Close'),
});

/** Sections and their objects. */
function Outline({ parent }: { parent: Tree }) {
  const [shown, more] = usePaging(parent.children);
  return (
    <>
      <ul class="outline">
        {shown.map((one) => (
          <li>
            <a href={link('source', String(one.line))}>
              {one.name} {nameOf(one)}
            </a>
            {one.children.length > 0 && formPageOf(one).length < 2 && <Outline parent={one} />}
          </li>
        ))}
      </ul>
      {more}
    </>
  );
}

function showForm(line: number) {
  const root = draftRoot();
  if (!root) throw new Error(t('The draft is not well-formed XML.'));
  go(link(...formPageOf(descendants(root).findLast((one) => one.line <= line) ?? root)));
}

function Editor({ module }: { module: EditorModule }) {
  const host = useRef<HTMLDivElement>(null);
  const controls = useRef<ReturnType<EditorModule['createEditor']>>(null);
  const settle = useRef<(keep: boolean) => Promise<void>>(null);
  useLayoutEffect(() => {
    const address = inCluster('/draft');
    let timer = 0;
    /** Whether the editor holds text that the server has not accepted. It is never overwritten then. */
    let unsaved = false;
    let revision = '';
    const editor = module.createEditor(host.current!, catalogue.value!, may('EDIT'), searchPhrases(), () => {
      unsaved = true;
      clearTimeout(timer);
      timer = setTimeout(save, SAVE_AFTER_MS);
    });
    controls.current = editor;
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
          refusedText.value = undefined;
          editor.mark(draft.value!.findings);
        })
        .catch((failure: Error) => {
          refusedText.value = { address, text };
          if (failure.cause !== 'version-conflict') showFailure(failure);
        })
        .finally(() => pendingEdits.value--);
    }
    function showDraft() {
      revision = draft.value!.revision;
      editor.show(draft.value!.text);
      editor.mark(draft.value!.findings);
    }
    settle.current = async (keep) => {
      await loadDraft();
      revision = draft.value!.revision;
      if (keep) return save();
      unsaved = false;
      refusedText.value = undefined;
      showDraft();
    };
    if (ownRefusedText() !== undefined) {
      unsaved = true;
      editor.show(ownRefusedText()!);
    }
    const stop = effect(() => {
      if (draft.value && !unsaved && draft.value.revision !== revision) showDraft();
    });
    const askFirst = (event: Event) => unsaved && event.preventDefault();
    addEventListener('beforeunload', askFirst);
    return () => {
      removeEventListener('beforeunload', askFirst);
      stop();
      clearTimeout(timer);
      if (timer) save();
      editor.destroy();
    };
  }, []);
  useEffect(() => {
    const line = parseInt(route.value[3]);
    if (line) controls.current!.goTo(line);
  }, [route.value]);
  return (
    <div class="split">
      <div class="rows">
        <div class="actions">
          <Button onClick={() => controls.current!.find()}>{t('Find')}</Button>
          <Button needs="EDIT" onClick={() => controls.current!.indent()}>
            {t('Indent selection')}
          </Button>
          <Button onClick={() => showForm(controls.current!.line())}>{t('Show form')}</Button>
        </div>
        {ownRefusedText() !== undefined && (
          <Note tone="warn">
            <p>{t('This text is not saved. The draft may have been changed in another window.')}</p>
            <div class="actions">
              <Button onClick={() => settle.current!(true)}>{t('Replace the draft with this text')}</Button>
              <Button onClick={() => settle.current!(false)}>{t('Drop this text and show the draft')}</Button>
            </div>
          </Note>
        )}
        <div class="editor" ref={host} />
        <div aria-live="polite">
          <Findings items={draft.value!.findings} />
        </div>
      </div>
      {draftRoot() && (
        <Section title={t('Outline')}>
          <div class="contents">
            <Outline parent={draftRoot()} />
          </div>
        </Section>
      )}
    </div>
  );
}

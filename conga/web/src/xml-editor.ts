// CodeMirror, with completion from the schema and findings in place.
import { autocompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentSelection } from '@codemirror/commands';
import { type ElementSpec, xml } from '@codemirror/lang-xml';
import { indentUnit, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, lintGutter, setDiagnostics } from '@codemirror/lint';
import { openSearchPanel, search, searchKeymap } from '@codemirror/search';
import { EditorState } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { translateMessage } from './i18n';
import type { Catalogue, Finding, Form } from './types';

function completions({ cluster, resources, anyResource }: Catalogue) {
  const describe = (form: Form): ElementSpec[] => {
    const resource = resources.includes(form);
    const nested = resource || form.name === 'rm' || form.name === 'resources' ? resources : [];
    return [
      {
        name: form.name,
        top: form === cluster,
        children: [...form.children, ...nested].map((child) => child.name),
        attributes: [...form.fields, ...(resource ? anyResource : [])].map((field) => ({
          name: field.name,
          values: field.choices,
          completion: { info: field.help },
        })),
      },
      ...form.children.flatMap(describe),
    ];
  };
  return [cluster, ...resources].flatMap(describe);
}

export function createEditor(
  parent: HTMLElement,
  catalogue: Catalogue,
  editable: boolean,
  phrases: Record<string, string>,
  changed: () => void,
) {
  const extensions = [
    lineNumbers(),
    lintGutter(),
    history(),
    autocompletion(),
    keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap]),
    search({ top: true }),
    EditorState.phrases.of(phrases),
    xml({ elements: completions(catalogue) }),
    syntaxHighlighting(classHighlighter),
    EditorView.lineWrapping,
    EditorState.readOnly.of(!editable),
    EditorView.cspNonce.of(document.querySelector('script')!.nonce!),
    EditorView.contentAttributes.of({ 'aria-label': 'cluster.conf', tabindex: '0' }),
    EditorView.updateListener.of((update) => update.docChanged && changed()),
  ];
  const view = new EditorView({ parent, extensions });
  let lineEnd = '\n';

  const lineAt = (number: number) => view.state.doc.line(Math.min(Math.max(number, 1), view.state.doc.lines));

  function diagnostic(finding: Finding): Diagnostic {
    const line = lineAt(finding.line);
    const column = Math.min(Math.max(finding.column - 1, 0), line.length);
    return {
      from: line.from + column,
      to: line.from + column + /^\S*/.exec(line.text.slice(column))![0].length,
      severity: finding.severity === 'notice' ? 'info' : (finding.severity as 'error' | 'warning'),
      message: translateMessage(finding.what, finding.remedy),
    };
  }

  return {
    text: () => view.state.doc.toJSON().join(lineEnd),
    show(doc: string) {
      lineEnd = doc.includes('\r\n') ? '\r\n' : '\n';
      const step = indentUnit.of(/^( +|\t)</m.exec(doc)?.[1] ?? '  ');
      view.setState(EditorState.create({ doc, extensions: [extensions, step] }));
    },
    mark: (findings: Finding[]) => view.dispatch(setDiagnostics(view.state, findings.map(diagnostic))),
    find: () => openSearchPanel(view),
    indent: () => indentSelection(view),
    line: () => view.state.doc.lineAt(view.state.selection.main.head).number,
    goTo(number: number) {
      const { from, to } = lineAt(number);
      view.dispatch({
        selection: { anchor: from, head: to },
        effects: EditorView.scrollIntoView(from, { y: 'center' }),
      });
      view.focus();
    },
    destroy: () => view.destroy(),
  };
}

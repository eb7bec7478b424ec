// The form of any element with its children. What the schema does not know is shown as well.
import { useState } from 'preact/hooks';
import { t } from '../i18n';
import { canBePrivate, copyResource, makePrivate, shareResource } from '../model/resources';
import { findAll, fullName, keyAttribute, nameOf, ownerOf, removeElement, usersOf } from '../model/tree';
import { isFile } from '../state/api';
import { applyEdits, draft } from '../state/draft';
import { serviceStatus } from '../state/live';
import { go, link, pageName, route } from '../state/router';
import { type Tree } from '../types';
import { ask, Dialog, Input } from '../ui/dialog';
import { Button, Findings, Note } from '../ui/parts';
import { AddAttribute, AddButton, AddResource } from './add';
import { AttributeField } from './attribute';
import { fieldsOf, formOf, holdsResources, isRequired } from './schema';

const USUAL =
  /^(domain|autostart|recovery|exclusive|votes|monitor_link|alias|two_node|expected_votes|transport|token|label|device|arbiter|watchdog|tko|interval|interface|post_\w+_delay)$/;

export function ElementForm({ element, shows = () => true }: { element: Tree; shows?: (child: string) => boolean }) {
  const [expanded, setExpanded] = useState(false);
  const fields = fieldsOf(element);
  const usual = fields.filter(
    (field) =>
      field.name in element.attributes ||
      isRequired(field) ||
      field.traits.includes('usual') ||
      USUAL.test(field.name) ||
      (fields.length <= 4 && !field.traits.includes('old')),
  );
  const addable = (formOf(element)?.children ?? []).filter(
    (form) => shows(form.name) && (form.repeats || !findAll(element, form.name).length),
  );
  return (
    <div class="rows">
      <Findings items={draft.value!.findings.filter((finding) => finding.line === element.line)} />
      <div class="fields">
        {(expanded ? fields : usual).map((field) => (
          <AttributeField key={field.name} element={element} field={field} />
        ))}
      </div>
      {fields.length > 0 && (
        <div class="actions">
          {usual.length < fields.length && (
            <Button kind="inline" onClick={() => setExpanded(!expanded)}>
              {expanded ? t('Fewer settings') : t('More settings ({0})', fields.length - usual.length)}
            </Button>
          )}
          {(expanded || usual.length === fields.length) && (
            <Button kind="inline" needs="EDIT" onClick={() => ask(<AddAttribute element={element} />)}>
              {t('Other attribute…')}
            </Button>
          )}
        </div>
      )}
      {element.children
        .filter((child) => shows(child.name))
        .map((child) => (
          <ElementBox key={child.name + child.path.at(-1)} element={child} />
        ))}
      <div class="actions">
        {holdsResources(element) && (
          <Button needs="EDIT" onClick={() => ask(<AddResource parent={element} />)}>
            {t('Add resource below {0}…', nameOf(element) || element.name)}
          </Button>
        )}
        {addable.map((form) => (
          <AddButton parent={element} form={form} />
        ))}
      </div>
    </div>
  );
}

export const boxId = (element: Tree) => 'element-' + element.path.join('-');

export function ElementBox({ element, shows }: { element: Tree; shows?: (child: string) => boolean }) {
  const title = `${element.name} ${nameOf(element)}`.trim();
  const ordered = /^(method|device|event)$/.test(element.name) || holdsResources(element.parent!);
  return (
    <div id={boxId(element)} class="box" role="group" aria-label={title}>
      <div class="with">
        <p>
          <b>{title}</b> <span class="muted">{formOf(element)?.help}</span>
        </p>
        <div class="actions">
          {ordered && element.path.at(-1)! > 0 && (
            <Button kind="inline" needs="EDIT" onClick={() => applyEdits([{ op: 'up', path: element.path }])}>
              {t('Move up')}
            </Button>
          )}
          {holdsResources(element) && ownerOf(element).name === 'service' && <ResourceTools use={element} />}
          {!shows && <RemoveButton element={element} kind="inline" />}
        </div>
      </div>
      <ElementForm element={element} shows={shows} />
    </div>
  );
}

function ResourceTools({ use }: { use: Tree }) {
  const tool = (label: string, action: () => unknown) => (
    <Button kind="inline" needs="EDIT" onClick={action}>
      {label}
    </Button>
  );
  if (use.attributes.ref) return canBePrivate(use) ? tool(t('Make private'), () => applyEdits(makePrivate(use))) : null;
  const unique = fieldsOf(use).filter(
    ({ name, traits }) => name === keyAttribute(use) || (name in use.attributes && traits.includes('unique')),
  );
  const copy = (
    <Dialog
      title={`${t('Copy')}: ${nameOf(use)}`}
      verb={t('Add')}
      onSubmit={(values) => applyEdits(copyResource(use, values))}
    >
      {unique.map(({ name, help }) => (
        <Input name={name} label={name} help={help} />
      ))}
    </Dialog>
  );
  return nameOf(use) ? (
    <>
      {tool(t('Make shared'), () => applyEdits(shareResource(use)))}
      {tool(t('Copy') + '…', () => ask(copy))}
    </>
  ) : null;
}

export function RemoveButton({ element, kind = 'danger' }: { element: Tree; kind?: string }) {
  async function remove() {
    await applyEdits(removeElement(element));
    if (route.value[3] === fullName(element)) go(link(pageName.value));
  }
  const question = () => (
    <Dialog
      title={t('Remove {0}', nameOf(element) || element.name)}
      verb={t('Remove')}
      danger
      onSubmit={remove}
      typed={serviceStatus(fullName(element))?.owner ? nameOf(element) : undefined}
    >
      <p>{t('It is removed from your draft, with everything below it.')}</p>
      {element.name === 'clusternode' && !isFile() && (
        <p>{t('Let it leave before you apply the draft. Afterwards you can purge its machine under Nodes.')}</p>
      )}
      {usersOf(element) && <Note tone="warn">{t('It is also removed from: {0}', usersOf(element))}</Note>}
    </Dialog>
  );
  return (
    <Button kind={kind} needs="EDIT" onClick={() => ask(question())}>
      {t('Remove…')}
    </Button>
  );
}

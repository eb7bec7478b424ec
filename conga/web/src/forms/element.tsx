// The form of any element with its children. What the schema does not know is shown as well.
import { useState } from 'preact/hooks';
import { t } from '../i18n';
import { canBePrivate, copyResource, makePrivate, shareResource } from '../model/resources';
import {
  findAll,
  fullName,
  keyAttribute,
  nameOf,
  nestedResources,
  ownerOf,
  removeElement,
  usersOf,
} from '../model/tree';
import { isFile } from '../state/api';
import { applyEdits, draft } from '../state/draft';
import { serviceStatus } from '../state/live';
import { go, link, pageName, route } from '../state/router';
import { type Attributes, type Tree } from '../types';
import { ask, Check, Dialog } from '../ui/dialog';
import { Button, Findings, Note } from '../ui/parts';
import { AddAttribute, AddButton, AddResourceButton } from './add';
import { AgentFailure } from './agents';
import { AttributeField } from './attribute';
import { Entry } from './control';
import { hasLabel, helpOf, titleOf } from './labels';
import { fieldsOf, formOf, holdsResources, isIgnored, isRequired } from './schema';

const USUAL =
  /^(domain|autostart|recovery|exclusive|votes|monitor_link|fstype|force_unmount|config_file|alias|two_node|expected_votes|transport|token|label|device|arbiter|watchdog|tko|interval|interface|post_\w+_delay)$/;

/** "Add fence method" adds these together with a device. */
const PARTS_OF_A_METHOD = ['fence', 'method'];

export function ElementForm({ element, shows = () => true }: { element: Tree; shows?: (child: string) => boolean }) {
  const [expanded, setExpanded] = useState(false);
  // A field stays in its place when its attribute is removed, as by unticking it.
  const [initial] = useState(element.attributes);
  const fields = fieldsOf(element);
  const usual = fields.filter(
    (field) =>
      field.name in element.attributes ||
      field.name in initial ||
      isRequired(field) ||
      field.traits.includes('usual') ||
      USUAL.test(field.name) ||
      (fields.length <= 4 && !field.traits.includes('old') && !field.traits.includes('inherited')),
  );
  const addable = (formOf(element)?.children ?? []).filter(
    (form) =>
      shows(form.name) &&
      !isIgnored(form) &&
      !PARTS_OF_A_METHOD.includes(form.name) &&
      (form.repeats || !findAll(element, form.name).length),
  );
  // An action is a setting of the resource, so its button stays above the nested resources. A reference has none.
  const action = addable.find((form) => form.name === 'action');
  return (
    <div class="rows">
      <Findings items={draft.value!.findings.filter((finding) => finding.line === element.line)} />
      {element.name === 'fencedevice' && <AgentFailure agent={element.attributes.agent} />}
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
          {action && !element.attributes.ref && <AddButton parent={element} form={action} kind="inline" />}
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
        {element.name === 'resource-defaults' && <AddResourceButton parent={element} />}
        {addable
          .filter((form) => form !== action)
          .map((form) => (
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
          <b>
            {titleOf(element.name)} {nameOf(element)}
          </b>{' '}
          {hasLabel(element.name) && <code class="muted">{`<${element.name}>`}</code>}{' '}
          <span class="muted">{helpOf(element.name, formOf(element)?.help)}</span>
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
      {unique.map((field) => (
        <Entry type={use.name} field={field} required />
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
  async function remove({ keep }: Attributes) {
    await applyEdits(removeElement(element, !!keep));
    if (route.value[3] === fullName(element)) go(link(pageName.value));
  }
  const question = (nested: Tree[]) => (
    <Dialog
      title={t('Remove {0}', nameOf(element) || element.name)}
      verb={t('Remove')}
      danger
      onSubmit={remove}
      typed={serviceStatus(fullName(element))?.owner ? nameOf(element) : undefined}
    >
      {nested.length ? (
        <>
          <p>{t('These resources are nested below it:')}</p>
          <ul>
            {nested.map((one) => (
              <li>
                {titleOf(one.name)} <b>{nameOf(one)}</b> ({nameOf(ownerOf(one))})
              </li>
            ))}
          </ul>
          <Check name="keep" label={t('Keep them, one level higher. They then start without it.')} on />
        </>
      ) : (
        <p>{t('It is removed from your draft, with everything below it.')}</p>
      )}
      {element.name === 'clusternode' && !isFile() && (
        <p>{t('Let it leave before you apply the draft. Afterwards you can purge its machine under Nodes.')}</p>
      )}
      {usersOf(element) && <Note tone="warn">{t('It is also removed from: {0}', usersOf(element))}</Note>}
    </Dialog>
  );
  return (
    <Button kind={kind} needs="EDIT" onClick={() => ask(question(nestedResources(element)))}>
      {t('Remove…')}
    </Button>
  );
}

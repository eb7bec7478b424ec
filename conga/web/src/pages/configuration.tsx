// The pages that only edit: shared resources, quorum and the other settings.
import { useState } from 'preact/hooks';
import { AddButton, AddResource } from '../forms/add';
import { AttributeField } from '../forms/attribute';
import { ImportButton, LegacyNote, TransportButton } from '../forms/convert';
import { ElementBox, ElementForm } from '../forms/element';
import { titleOf, wordsFor } from '../forms/labels';
import { fieldsOf, isIgnored } from '../forms/schema';
import { t } from '../i18n';
import { duplicateResources } from '../model/resources';
import {
  descendants,
  findAll,
  formPageOf,
  nameOf,
  ownerOf,
  referencesTo,
  resourcesOf,
  servicesOf,
} from '../model/tree';
import { catalogue, draftRoot } from '../state/draft';
import { live } from '../state/live';
import { useQuery } from '../state/router';
import { type Field } from '../types';
import { ask, Check, Dialog } from '../ui/dialog';
import { Button, Filter, Head, Section, Table } from '../ui/parts';
import { QuorumCalculator } from './calculator';
import { Collection } from './collection';
import { Votes } from './votes';
import { ServiceLinks } from './service-links';

export const Resources = () => (
  <Collection
    title={t('Resources')}
    lead={t('Defined once here, and used by name in services.')}
    elements={resourcesOf(draftRoot())}
    empty={t('No resource is shared.')}
    addLabel={t('Add resource')}
    addDialog={<AddResource />}
    heads={[t('Type'), t('Used by')]}
    row={(one) => [
      <>
        {titleOf(one.name)} <code class="muted">{one.name}</code>
      </>,
      <ServiceLinks elements={[...new Set(referencesTo(one).map(({ from }) => ownerOf(from)))]} />,
    ]}
    actions={<Button onClick={() => ask(<Duplicates />)}>{t('Find duplicates')}</Button>}
  >
    <PrivateResources />
  </Collection>
);

function PrivateResources() {
  const own = servicesOf(draftRoot())
    .flatMap(descendants)
    .filter((one) => one.name !== 'action' && !one.attributes.ref && nameOf(one));
  return own.length ? (
    <Section title={t('Defined inside a service')}>
      <Table
        heads={[t('Name'), t('Type'), t('Used by')]}
        items={own}
        row={(one) => [nameOf(one), titleOf(one.name), <ServiceLinks elements={[ownerOf(one)]} />]}
      />
    </Section>
  ) : null;
}

const Duplicates = () => (
  <Dialog title={t('Find duplicates')}>
    <p>{t('Private resources that differ only in their names could be one shared resource.')}</p>
    <Table
      heads={[t('Type'), t('Resources')]}
      items={duplicateResources(draftRoot())}
      empty={t('none')}
      row={(group) => [group[0].name, group.map((one) => `${nameOf(one)} (${nameOf(ownerOf(one))})`).join(', ')]}
    />
  </Dialog>
);

function TopLevel({ name, shows }: { name: string; shows?: (child: string) => boolean }) {
  const [element] = findAll(draftRoot(), name);
  const form = catalogue.value!.cluster.children.find((one) => one.name === name)!;
  return element ? <ElementBox element={element} shows={shows} /> : <AddButton parent={draftRoot()} form={form} />;
}

export const Quorum = () => (
  <>
    <Head title={t('Quorum')} lead={t('Only nodes that together have enough votes run services.')} />
    <div class="stack">
      {live.value?.status.node && <Votes status={live.value.status} />}
      <QuorumCalculator />
      <Section title={t('Votes and network')} action={<TransportButton />}>
        <TopLevel name="cman" />
      </Section>
      <Section title={t('Quorum disk')}>
        <TopLevel name="quorumd" />
      </Section>
    </div>
  </>
);

const except =
  (...names: string[]) =>
  (name: string) =>
    !names.includes(name);

const inSettings = except('clusternodes', 'fencedevices', 'cman', 'quorumd', 'rm');
const inResourceManager = except('service', 'vm', 'resources', 'failoverdomains');

export function Settings() {
  const [filter, setFilter] = useQuery('filter');
  const [changedOnly, setChangedOnly] = useState(false);
  return (
    <>
      <Head
        title={t('Settings')}
        lead={t('Changes go into your draft. Nothing happens until you review and apply it.')}
      >
        <TransportButton />
        <ImportButton />
      </Head>
      <div class="filters">
        <Filter value={filter} onInput={setFilter} />
        <Check name="" label={t('Only values other than the default')} onChange={setChangedOnly} />
      </div>
      <div class="stack">
        <LegacyNote />
        {filter || changedOnly ? (
          <FoundSettings filter={filter} changedOnly={changedOnly} />
        ) : (
          <>
            <ElementForm element={draftRoot()} shows={inSettings} />
            <TopLevel name="rm" shows={inResourceManager} />
          </>
        )}
      </div>
    </>
  );
}

/** The matching fields, also collapsed ones, and the missing sections that have such a field. */
function FoundSettings({ filter, changedOnly }: { filter: string; changedOnly: boolean }) {
  const root = draftRoot();
  const matches = (section: string, field: Field) =>
    [section, field.name, ...Object.values(wordsFor(section, field))].join(' ').toLowerCase().includes(filter);
  const found = [root, ...descendants(root)]
    .filter((one) => /settings|quorum/.test(formPageOf(one)[0]))
    .flatMap((element) => {
      const fields = fieldsOf(element).filter(
        (field) =>
          matches(element.name, field) &&
          (!changedOnly || (element.attributes[field.name] ?? field.preset) !== field.preset),
      );
      return fields.length ? (
        <Section key={element.path.join()} title={titleOf(element.name)}>
          <div class="fields">
            {fields.map((field) => (
              <AttributeField key={field.name} element={element} field={field} />
            ))}
          </div>
        </Section>
      ) : (
        []
      );
    });
  const missing = catalogue.value!.cluster.children.filter(
    (form) =>
      !changedOnly &&
      !isIgnored(form) &&
      !findAll(root, form.name).length &&
      form.fields.some((field) => matches(form.name, field)),
  );
  if (!found.length && !missing.length) return <p class="empty">{t('Nothing matches the filter.')}</p>;
  return (
    <>
      {found}
      <div class="actions">
        {missing.map((form) => (
          <AddButton parent={root} form={form} />
        ))}
      </div>
    </>
  );
}

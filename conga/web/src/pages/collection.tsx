// The frame of the pages that list elements of one kind, and show one of them when the address names it.
import { type ComponentChildren } from 'preact';
import { ElementForm, RemoveButton } from '../forms/element';
import { compareNames, t } from '../i18n';
import { absenceOf } from '../model/listing';
import { fullName, named, nameOf, usersOf } from '../model/tree';
import { draft, draftRoot } from '../state/draft';
import { link, pageName, route, useQuery } from '../state/router';
import { type Tree } from '../types';
import { ask } from '../ui/dialog';
import { Button, Filter, Head, Note, type Parent, Section, State, Table, useSelection } from '../ui/parts';

interface Kind extends Parent {
  title: string;
  lead: string;
  elements: Tree[];
  /** What to say if there is no element. */
  empty?: string;
  addLabel: string;
  addDialog: ComponentChildren;
  actions?: ComponentChildren;
  /** The actions on the ticked elements. Without it, there is nothing to tick. */
  bulk?: (ticked: Tree[]) => ComponentChildren;
  /** More words by which the filter finds an element. */
  keywords?: (element: Tree) => string;
  heads: string[];
  row: (element: Tree) => ComponentChildren[];
  detail?: (element: Tree) => ComponentChildren;
}

/** Only such an element can be edited. */
export const isDrafted = (element: Tree) => !absenceOf(draft.value!, element);

function Absence({ element }: { element: Tree }) {
  const why = absenceOf(draft.value!, element);
  if (!why || why === 'malformed') return null;
  return <State word={why === 'removed' ? t('your draft removes it') : t('newer than your draft')} tone="warn" />;
}

export function Collection({
  title,
  lead,
  elements,
  empty,
  addLabel,
  addDialog,
  actions,
  heads,
  row,
  detail,
  bulk,
  keywords,
  children,
}: Kind) {
  const [selection, select] = useSelection();
  const [filter, setFilter] = useQuery('filter');
  const wanted = route.value[3];
  const chosen = elements.find((one) => fullName(one) === wanted) ?? named(elements, wanted);
  if (chosen) return <div key={chosen.path.join()}>{detail ? detail(chosen) : <Detail element={chosen} />}</div>;
  const shown = elements
    .filter((one) => `${fullName(one)} ${keywords?.(one) ?? ''}`.toLowerCase().includes(filter))
    .sort((a, b) => compareNames(nameOf(a), nameOf(b)));
  const ticked = shown.filter((one) => selection.includes(fullName(one)));
  const label = (one: Tree) => (
    <span class="pick">
      {bulk && (
        <input
          type="checkbox"
          aria-label={t('Select {0}', nameOf(one))}
          checked={ticked.includes(one)}
          onChange={(event) => select(fullName(one), event.currentTarget.checked)}
        />
      )}
      <a href={link(pageName.value, fullName(one))}>{nameOf(one) || one.name}</a>
      <Absence element={one} />
    </span>
  );
  return (
    <>
      <Head title={title} lead={lead}>
        {(elements.length > 10 || filter) && <Filter value={filter} onInput={setFilter} />}
        {actions}
        {draftRoot() && (
          <Button kind="primary" needs="EDIT" onClick={() => ask(addDialog)}>
            {addLabel}…
          </Button>
        )}
      </Head>
      {wanted && <Note tone="warn">{t('Your draft has no {0}.', wanted)}</Note>}
      <Table
        heads={[t('Name'), ...heads]}
        items={shown}
        row={(one) => [label(one), ...row(one)]}
        empty={filter ? t('Nothing matches the filter.') : empty}
      />
      {ticked.length > 0 && (
        <div class="actions bulk" role="group" aria-label={t('Selected')}>
          <b>
            {t('Selected')}: {ticked.length}
          </b>
          {bulk?.(ticked)}
        </div>
      )}
      {children && <div class="stack gap-top">{children}</div>}
    </>
  );
}

export function Detail({
  element,
  state,
  lead,
  actions,
  tools,
  children,
}: Parent & { element: Tree; state?: string; lead?: string; actions?: ComponentChildren; tools?: ComponentChildren }) {
  return (
    <>
      <Head
        title={nameOf(element) || element.name}
        state={state}
        lead={lead ?? (usersOf(element) && t('Used by {0}.', usersOf(element)))}
      >
        {actions}
      </Head>
      <div class="stack">
        {children}
        {isDrafted(element) ? (
          <Section
            title={t('Configuration')}
            action={
              <div class="actions">
                {tools}
                <a class="button" href={link('source', String(element.line))}>
                  {t('Show in XML')}
                </a>
                <RemoveButton element={element} />
              </div>
            }
          >
            <ElementForm element={element} />
          </Section>
        ) : (
          <p>
            <Absence element={element} />
          </p>
        )}
      </div>
    </>
  );
}

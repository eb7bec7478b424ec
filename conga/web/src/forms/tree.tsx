// A tree of the draft's elements. They move by dragging, with Alt and an arrow key, or through a dialog.
import { signal } from '@preact/signals';
import { type ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../i18n';
import {
  branchesOf,
  canMove,
  moveTo,
  type NestingRule,
  pathAfterMove,
  type Place,
  placeAfter,
  placeBefore,
  placeBelow,
  placeForKey,
} from '../model/moves';
import { fullName, nameOf } from '../model/tree';
import { may, showFailure } from '../state/api';
import { applyEdits, pendingEdits } from '../state/draft';
import { link } from '../state/router';
import { type Tree } from '../types';
import { ask, Choice, Dialog } from '../ui/dialog';
import { Icon } from '../ui/parts';
import { AddResourceButton } from './add';
import { boxId } from './element';
import { holdsResources } from './schema';

interface TreeView {
  top: Tree;
  rule: NestingRule;
  /** What follows the name in an element's row. */
  detail: (element: Tree) => ComponentChildren;
}

const ZONES = { before: placeBefore, below: placeBelow, after: placeAfter };
type Zone = keyof typeof ZONES;

const dragged = signal<Tree | undefined>(undefined);
/** The path of the element that was just moved. Its row takes the focus. */
const moved = signal('');

const titleOf = (element: Tree) => `${element.name} ${nameOf(element)}`.trim();

async function move(element: Tree, place: Place) {
  await applyEdits([moveTo(element, place)]);
  moved.value = pathAfterMove(element, place).join();
}

export const ElementTree = (view: TreeView) => (
  <>
    <Branches parent={view.top} view={view} />
    {holdsResources(view.top) && (
      <p class="below-tree">
        <AddResourceButton parent={view.top} />
      </p>
    )}
    {may('EDIT') && branchesOf(view.top).length > 0 && (
      <p class="help">{t('To reorder or nest, drag a handle, click it, or press Alt and an arrow key on it.')}</p>
    )}
  </>
);

const Branches = ({ parent, view }: { parent: Tree; view: TreeView }) => (
  <ul class="outline">
    {branchesOf(parent).map((element) => (
      <li>
        <Row element={element} view={view} />
        {branchesOf(element).length > 0 && <Branches parent={element} view={view} />}
      </li>
    ))}
  </ul>
);

function Row({ element, view }: { element: Tree; view: TreeView }) {
  const [hovered, setHovered] = useState('');
  const source = dragged.value;
  const legal = (Object.keys(ZONES) as Zone[]).filter(
    (zone) => source && canMove(source, ZONES[zone](element), view.top, view.rule),
  );
  /** The legal zones share the height of the row. */
  function zoneAt(event: DragEvent): Zone | undefined {
    if (legal.length) event.preventDefault();
    const { top, height } = (event.currentTarget as Element).getBoundingClientRect();
    return legal[Math.floor(((event.clientY - top) / height) * legal.length)];
  }
  function drop(event: DragEvent) {
    const zone = zoneAt(event);
    setHovered('');
    dragged.value = undefined;
    if (zone) move(source!, ZONES[zone](element)).catch(showFailure);
  }
  return (
    <div
      class={legal.length ? 'branch accepts ' + hovered : 'branch'}
      onDragOver={(event) => setHovered(zoneAt(event) ?? '')}
      onDragLeave={() => setHovered('')}
      onDrop={drop}
    >
      {may('EDIT') && <Handle element={element} view={view} />}
      <span>
        <code class="muted">{element.name}</code>{' '}
        <a href={element.attributes.ref ? link('resources', fullName(element)) : '#' + boxId(element)}>
          {nameOf(element) || element.name}
        </a>
      </span>
      {view.detail(element)}
      {may('EDIT') && holdsResources(element) && <AddResourceButton parent={element} short />}
    </div>
  );
}

function Handle({ element, view }: { element: Tree; view: TreeView }) {
  const button = useRef<HTMLButtonElement>(null);
  const arrived = moved.value === element.path.join();
  useLayoutEffect(() => {
    if (!arrived) return;
    button.current!.focus();
    moved.value = '';
  }, [arrived]);
  function press(event: KeyboardEvent) {
    if (!event.altKey || !event.key.startsWith('Arrow')) return;
    event.preventDefault();
    const place = placeForKey(element, event.key);
    if (place && !pendingEdits.value && canMove(element, place, view.top, view.rule))
      move(element, place).catch(showFailure);
  }
  function grab(event: DragEvent) {
    event.dataTransfer!.setData('application/x-element', element.path.join());
    dragged.value = element;
  }
  return (
    <button
      ref={button}
      type="button"
      class="inline"
      aria-label={t('Move {0}', titleOf(element))}
      draggable
      onDragStart={grab}
      onDragEnd={() => (dragged.value = undefined)}
      onKeyDown={press}
      onClick={() => ask(<MoveDialog element={element} view={view} />)}
    >
      <Icon name="grip" />
    </button>
  );
}

function MoveDialog({ element, view }: { element: Tree; view: TreeView }) {
  const placesIn = (parent: Tree): [Place, string][] => [
    ...branchesOf(parent).flatMap((one): [Place, string][] => [
      [placeBefore(one), t('before {0}', titleOf(one))],
      ...placesIn(one),
    ]),
    [placeBelow(parent), t('last below {0}', titleOf(parent))],
  ];
  const places = placesIn(view.top).filter(([place]) => canMove(element, place, view.top, view.rule));
  const title = t('Move {0}', titleOf(element));
  return places.length ? (
    <Dialog title={title} verb={t('Move')} onSubmit={({ index }) => move(element, places[Number(index)][0])}>
      <Choice name="index" label={t('Place')} options={places.map(([, text], index) => [String(index), text])} />
    </Dialog>
  ) : (
    <Dialog title={title}>
      <p>{t('There is no other place for it.')}</p>
    </Dialog>
  );
}

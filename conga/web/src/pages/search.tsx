// The search that leads to a page, node, service or fence device by a part of its name.
import { useEffect, useState } from 'preact/hooks';
import { t } from '../i18n';
import { bestMatches, type Place, placesIn } from '../model/places';
import { isFile } from '../state/api';
import { activeRoot, draft } from '../state/draft';
import { go, link } from '../state/router';
import { ask, Dialog, Input } from '../ui/dialog';
import { Button, Icon } from '../ui/parts';

const MOST_SHOWN = 12;

const shownDialog = () => document.querySelector<HTMLDialogElement>('dialog[open]');

/** A page cannot take the focus while a modal dialog is open. */
const closeFirst = () => shownDialog()?.close();

function Search({ pages }: { pages: Place[] }) {
  const [text, setText] = useState('');
  const running = placesIn(activeRoot()).filter((one) => !isFile() && /nodes|services/.test(one.page[0]));
  const places = new Map([...placesIn(draft.value?.root[0]), ...running].map((one) => [one.page.join(), one]));
  const patches = pages.filter((one) => one.page[0] === 'drills').map((one) => ({ ...one, name: t('Patch day') }));
  const found = bestMatches([...pages, ...patches, ...places.values()], text).slice(0, MOST_SHOWN);
  function goToFirst() {
    if (!found.length) throw new Error(t('Nothing has this name.'));
    closeFirst();
    go(link(...found[0].page));
  }
  return (
    <Dialog title={t('Search')} verb={t('Open the first')} onSubmit={goToFirst}>
      <div onInput={(event) => setText((event.target as HTMLInputElement).value)}>
        <Input name="name" label={t('Name')} optional />
      </div>
      <ul class="found" onClick={closeFirst}>
        {found.map((place) => (
          <li>
            <a href={link(...place.page)}>{place.name}</a> <span class="muted">{place.kind}</span>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

export function SearchButton({ pages }: { pages: Place[] }) {
  const open = () => ask(<Search pages={pages} />);
  useEffect(() => {
    function onKey(event: KeyboardEvent) {
      if (event.key !== 'k' || !(event.ctrlKey || event.metaKey) || event.defaultPrevented) return;
      if (shownDialog()) return;
      event.preventDefault();
      open();
    }
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [pages]);
  return (
    <Button kind="wide" onClick={open}>
      <Icon name="search" /> {t('Search')} <kbd>Ctrl K</kbd>
    </Button>
  );
}

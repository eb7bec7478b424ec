// The wizards that change the transport, import a file, and convert old syntax.
import { useRef, useState } from 'preact/hooks';
import { t } from '../i18n';
import { convertTransport, legacyConversions, transportOf } from '../model/conversions';
import { applyEdits, draftRequest, draftRoot } from '../state/draft';
import { go, link } from '../state/router';
import { type Attributes, type Edit } from '../types';
import { ask, Check, Choice, Dialog } from '../ui/dialog';
import { Button, Note } from '../ui/parts';
import { Entry } from './control';
import { fieldAt } from './schema';

export const transports = () => [
  ['', t('Multicast')],
  ['udpu', t('Unicast')],
  ['udpb', t('Broadcast')],
];

async function review(edits: Edit[]) {
  await applyEdits(edits);
  go(link('review'));
}

export function TransportFields() {
  const present = transportOf(draftRoot());
  const [chosen, choose] = useState(transports().find(([key]) => key === present.transport)?.[0] ?? '');
  const advice: Attributes = {
    '': t('For most networks. The switches must pass multicast.'),
    udpu: t('For networks without multicast, such as most clouds.'),
    udpb: t('For one IPv4 subnet whose switches block multicast.'),
  };
  return (
    <div class="fields">
      <div>
        <Choice name="transport" label={t('Transport')} initial={chosen} options={transports()} onChange={choose} />
        <p class="help">{advice[chosen]}</p>
      </div>
      {!chosen && <Entry type="multicast" field={fieldAt('cman/multicast', 'addr')} initial={present.address} />}
    </div>
  );
}

const ConvertTransport = () => (
  <Dialog
    title={t('Transport and multicast address')}
    verb={t('Change the draft')}
    onSubmit={({ transport, addr }) => applyEdits(convertTransport(draftRoot(), transport, addr))}
  >
    <TransportFields />
    <Note tone="warn">{t('It takes effect after all nodes have been stopped at the same time.')}</Note>
  </Dialog>
);

export const TransportButton = () => (
  <Button needs="EDIT" onClick={() => ask(<ConvertTransport />)}>
    {t('Transport and multicast address')}…
  </Button>
);

const neededConversions = () =>
  draftRoot() ? Object.entries(legacyConversions(draftRoot())).filter(([, edits]) => edits.length) : [];

function ConvertLegacy() {
  const needed = neededConversions();
  const labels: Attributes = {
    nodeIds: t('Give each node a node id'),
    actions: t('Rename option to action in fence methods'),
    gulm: t('Replace GULM with cman and the DLM. There are no lock servers then: each node gets one vote.'),
  };
  return (
    <Dialog
      title={t('Convert old syntax')}
      verb={t('Convert')}
      onSubmit={(ticked) => review(needed.flatMap(([kind, edits]) => (ticked[kind] ? edits : [])))}
    >
      {needed.map(([kind]) => (
        <Check key={kind} name={kind} label={labels[kind]} on />
      ))}
      <p>{t('The review lists anything else that needs your attention.')}</p>
    </Dialog>
  );
}

export const LegacyNote = () =>
  neededConversions().length ? (
    <Note
      tone="warn"
      action={
        <Button needs="EDIT" onClick={() => ask(<ConvertLegacy />)}>
          {t('Convert')}…
        </Button>
      }
    >
      {t('This file has syntax of RHEL 4 or 5.')}
    </Note>
  ) : null;

async function readXml(file: File) {
  if (file.size > 1 << 20) throw new Error(t('The file is larger than 1 MiB. Choose a cluster.conf.'));
  const declared = /^<\?xml[^>]*encoding\s*=\s*.([\w-]+)/.exec(await file.text())?.[1];
  try {
    return new TextDecoder(declared, { fatal: true }).decode(await file.arrayBuffer());
  } catch {
    throw new Error(t('The file is not in the encoding that it declares. Convert it to UTF-8.'));
  }
}

function ImportFile() {
  const input = useRef<HTMLInputElement>(null);
  async function load() {
    const text = await readXml(input.current!.files![0]);
    await draftRequest('PUT', '/draft', () => ({ text }));
    go(link('review'));
    if (neededConversions().length) ask(<ConvertLegacy />);
  }
  return (
    <Dialog title={t('Import a file')} verb={t('Import')} onSubmit={load}>
      <p>{t('It replaces your draft. If it uses GULM or other old syntax, you can convert it next.')}</p>
      <div>
        <label for="upload">{t('File')}</label>
        <input id="upload" type="file" ref={input} required />
      </div>
    </Dialog>
  );
}

export const ImportButton = () => (
  <Button needs="EDIT" onClick={() => ask(<ImportFile />)}>
    {t('Import a file')}…
  </Button>
);

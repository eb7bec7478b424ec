// The pages that only edit: shared resources, fence devices, failover domains, quorum and the other settings.
import { AddButton, AddDevice, AddDomain, AddResource } from '../forms/add';
import { ImportButton, LegacyNote, TransportButton } from '../forms/convert';
import { ElementBox, ElementForm } from '../forms/element';
import { t } from '../i18n';
import {
  devicesOf,
  domainsOf,
  findAll,
  fullName,
  nameOf,
  nodesOf,
  portOf,
  rankIn,
  resourcesOf,
  usersOf,
} from '../model/tree';
import { api, inCluster, may } from '../state/api';
import { catalogue, draftRoot, loadDraft } from '../state/draft';
import { live } from '../state/live';
import { link } from '../state/router';
import { type Attributes, type Tree } from '../types';
import { ask, Dialog } from '../ui/dialog';
import { Button, Head, Loaded, Section, State, Table } from '../ui/parts';
import { QuorumCalculator } from './calculator';
import { Collection, Detail } from './collection';
import { Votes } from './overview';

export const Resources = () => (
  <Collection
    title={t('Resources')}
    lead={t('Defined once here, and used by name in services.')}
    elements={resourcesOf(draftRoot())}
    addLabel={t('Add resource')}
    addDialog={<AddResource />}
    heads={[t('Type'), t('Used by')]}
    row={(one) => [one.name, usersOf(one)]}
  />
);

/** What a domain's rules mean, in the order in which nodes are tried. */
export function describeDomain(domain: Tree) {
  const members = domain.children.map(nameOf);
  const ranks = [...new Set(members.map((node) => rankIn(domain, node)))].sort((a, b) => a - b);
  const order = ranks.map((rank) => members.filter((node) => rankIn(domain, node) === rank).join(' / '));
  if (!Number(domain.attributes.restricted)) order.push(t('any other node'));
  const returns = order.length > 1 && !Number(domain.attributes.nofailback);
  return (
    t('Order: {0}.', order.join(' → ')) +
    ' ' +
    (returns
      ? t('A service moves back when an earlier node returns.')
      : t('A service stays where it is when a node returns.'))
  );
}

export const Domains = () => (
  <Collection
    title={t('Domains')}
    lead={t('A failover domain says which nodes a service may use, and which it prefers.')}
    elements={domainsOf(draftRoot())}
    addLabel={t('Add failover domain')}
    addDialog={<AddDomain />}
    detail={(element) => (
      <Detail element={element}>
        <p>{describeDomain(element)}</p>
      </Detail>
    )}
    heads={[t('Nodes'), t('Rules'), t('Used by')]}
    row={(domain) => [
      domain.children
        .map(nameOf)
        .sort((a, b) => rankIn(domain, a) - rankIn(domain, b))
        .join(', '),
      ['restricted', 'ordered', 'nofailback'].filter((rule) => Number(domain.attributes[rule])).join(', '),
      usersOf(domain),
    ]}
  />
);

export const Fencing = () => (
  <Collection
    title={t('Fencing')}
    lead={t('A fence device cuts off a failed node. Assign it on the page of each node.')}
    elements={devicesOf(draftRoot())}
    addLabel={t('Add fence device')}
    addDialog={<AddDevice />}
    heads={[t('Agent'), t('Address'), t('Used by')]}
    row={(one) => [one.attributes.agent, one.attributes.ip ?? one.attributes.ipaddr, usersOf(one)]}
    detail={(element) => <Detail element={element} actions={<FenceTest device={nameOf(element)} />} />}
  >
    <Coverage />
  </Collection>
);

/** Each node's methods, in the order in which they are tried. */
function Coverage() {
  const nodes = nodesOf(draftRoot());
  const levels = [...Array(Math.max(1, ...nodes.map((node) => findAll(node, 'fence/method').length))).keys()];
  const uses = (parent?: Tree) =>
    findAll(parent, 'device').map((use) => (
      <p>
        {nameOf(use)}{' '}
        <span class="muted">
          {portOf(use)} {use.attributes.action ?? use.attributes.option}
        </span>
      </p>
    ));
  return (
    <Section title={t('Coverage')}>
      <Table
        heads={[t('Node'), ...levels.map((level) => t('Method {0}', level + 1)), t('Unfencing')]}
        items={nodes}
        row={(node) => [
          <a href={link('nodes', fullName(node))}>{nameOf(node)}</a>,
          ...levels.map((level) =>
            level || findAll(node, 'fence/method/device').length ? (
              uses(findAll(node, 'fence/method')[level])
            ) : (
              <State word="none" tone="warn" />
            ),
          ),
          uses(findAll(node, 'unfence')[0]),
        ]}
      />
    </Section>
  );
}

function FenceTest({ device }: { device: string }) {
  const ofDraft = may('APPLY');
  async function test() {
    await loadDraft();
    return api<Attributes[]>('POST', inCluster(ofDraft ? '/draft/fence-test' : '/fence-test'), { device });
  }
  const dialog = (
    <Dialog title={t('Test of {0}', device)}>
      <p>{t('The device is asked for the state of each node. Nothing is switched.')}</p>
      <Loaded from={test}>
        {(answers) => (
          <Table
            heads={[t('Node'), t('State')]}
            items={answers}
            row={(one) => [
              one.node,
              <>
                <State word={one.state} /> {one.why}
              </>,
            ]}
          />
        )}
      </Loaded>
    </Dialog>
  );
  return (
    <Button needs={ofDraft ? 'APPLY' : 'FENCE'} onClick={() => ask(dialog)}>
      {t('Test connection')}
    </Button>
  );
}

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

export const Settings = () => (
  <>
    <Head title={t('Settings')} lead={t('Changes go into your draft. Nothing happens until you review and apply it.')}>
      <TransportButton />
      <ImportButton />
    </Head>
    <div class="stack">
      <LegacyNote />
      <ElementForm element={draftRoot()} shows={except('clusternodes', 'fencedevices', 'cman', 'quorumd', 'rm')} />
      <TopLevel name="rm" shows={except('service', 'vm', 'resources', 'failoverdomains')} />
    </div>
  </>
);

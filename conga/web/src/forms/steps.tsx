// The forms of the start page's steps.
import { useState } from 'preact/hooks';
import { t, translateMessage } from '../i18n';
import { startCluster, startFencing, startService, unfencedNodes } from '../model/start';
import { findAll, nameOf, nodesOf } from '../model/tree';
import { applyEdits, draft, draftRequest, draftRoot } from '../state/draft';
import { type Attributes, type Edit, type Field } from '../types';
import { Check, Input, SubmitForm } from '../ui/dialog';
import { Waiting } from '../ui/parts';
import { AgentPicker, DeviceFields } from './agents';
import { Entry, Ticks } from './control';
import { TransportFields } from './convert';
import { wordsFor } from './labels';
import { agentForm, fenceFields, fieldAt } from './schema';

interface Step {
  onDone: () => void;
}

/** The findings that say that a step would not do what it is for. */
const faults = () =>
  draft.value!.findings.filter(
    ({ severity, code }) =>
      severity === 'error' || /^(fence-target-shared|ip-address|(fence-)?parameter-missing)$/.test(code),
  );

/** Takes the edits back if the validator finds a new fault, so that it can be corrected where it was typed. */
async function applyIfValid(edits: Edit[]) {
  const identity = (what: string) => what.replace(/line \d+/g, '');
  const known = faults().map((one) => identity(one.what));
  await applyEdits(edits);
  const fault = faults().find((one) => !known.includes(identity(one.what)));
  if (!fault) return;
  await draftRequest('POST', '/draft/undo');
  throw new Error(translateMessage(fault.what, fault.remedy));
}

const trimmed = (values: Attributes) =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [key, value.trim()]));

export function ClusterStep({ onDone }: Step) {
  const [nodes, setNodes] = useState(['', '']);
  async function submit(values: Attributes) {
    await applyIfValid(startCluster(draftRoot(), nodes.map((one) => one.trim()).filter(Boolean), trimmed(values)));
    onDone();
  }
  function type(index: number, name: string) {
    const next = nodes.with(index, name);
    setNodes(next.at(-1) ? [...next, ''] : next);
  }
  return (
    <SubmitForm verb={t('Next: fencing')} onSubmit={submit}>
      <Entry type="cluster" field={fieldAt('', 'name')} initial={nameOf(draftRoot()).replace(/^new_cluster$/, '')} />
      <fieldset>
        <legend class="label">{t('Nodes')}</legend>
        {nodes.map((name, index) => (
          <input
            aria-label={t('Node {0}', index + 1)}
            value={name}
            required={!index}
            pattern={index ? undefined : '.*\\S.*'}
            spellcheck={false}
            onInput={(event) => type(index, event.currentTarget.value)}
          />
        ))}
        <p class="help">
          {t('Their host names on the cluster network. Of two nodes, one may fail; of more, a majority must remain.')}
        </p>
      </fieldset>
      <TransportFields />
      <Entry type="multicast" name="link" field={fieldAt('clusternodes/clusternode/multicast', 'interface')} />
    </SubmitForm>
  );
}

/** The values that were submitted as "GROUP NAME"; for no group, those with a plain name. */
const valuesOf = (values: Attributes, group?: string): Attributes =>
  Object.fromEntries(
    Object.entries(values).flatMap(([key, value]) => {
      const [name, own] = key.split(' ').reverse();
      return own === group ? [[name, value]] : [];
    }),
  );

export function FencingStep({ onDone }: Step) {
  const [nodes] = useState(() => unfencedNodes(draftRoot()));
  const [agent, setAgent] = useState('');
  const loading = agent && !agentForm(agent);
  async function submit(values: Attributes) {
    const wirings = nodes.map((node, index) => {
      const address = trimmed(valuesOf(values, 'address' + index));
      return {
        node: nodesOf(draftRoot()).find((one) => nameOf(one) === nameOf(node))!,
        address: Object.keys(address).length ? address : undefined,
        use: trimmed(valuesOf(values, 'use' + index)),
      };
    });
    const device = { name: '', agent, ...valuesOf(values) };
    await applyIfValid(startFencing(draftRoot(), device, wirings, valuesOf(values, 'daemon')));
    onDone();
  }
  return (
    <SubmitForm verb={loading ? undefined : t('Next: service')} onSubmit={submit}>
      <p>{t('Before a service moves, the cluster cuts off the failed node. Which device can do that?')}</p>
      <AgentPicker value={agent} onChange={setAgent} />
      {loading ? <Waiting /> : <WiringFields key={agent} agent={agent} nodes={nodes.map(nameOf)} />}
      <div class="fields">
        {['post_fail_delay', 'post_join_delay'].map((name) => (
          <Entry
            type="fence_daemon"
            name={'daemon ' + name}
            field={fieldAt('fence_daemon', name)}
            initial={findAll(draftRoot(), 'fence_daemon')[0]?.attributes[name]}
          />
        ))}
      </div>
    </SubmitForm>
  );
}

/** One device with a plug for each node, or a device for each node, as with management boards. */
function WiringFields({ agent, nodes }: { agent: string; nodes: string[] }) {
  const fields = fenceFields(agent, false);
  const address = fields.find((field) => /^(ip|ipaddr)$/.test(field.name));
  const plug = fenceFields(agent, true).find((field) => field.traits.includes('usual'));
  const [separate, setSeparate] = useState(!!address && !plug);
  const forEachNode = (group: string, field: Field, required: boolean) => (
    <div key={group} class="fields">
      {nodes.map((node, index) => (
        <Entry
          type="device"
          field={field}
          name={`${group}${index} ${field.name}`}
          label={t('{0} of {1}', wordsFor('device', field).label, node)}
          required={required}
        />
      ))}
    </div>
  );
  return (
    <>
      {address && plug && <Check name="" label={t('Each node has a device of its own')} onChange={setSeparate} />}
      <DeviceFields fields={fields.filter((one) => one.name !== plug?.name && !(separate && one === address))} />
      {separate && forEachNode('address', address!, true)}
      {plug && forEachNode('use', plug, !separate)}
    </>
  );
}

export function ServiceStep({ onDone }: Step) {
  const nodes = nodesOf(draftRoot()).map(nameOf);
  const [restricted, setRestricted] = useState(false);
  const [members, setMembers] = useState(nodes);
  async function submit(typed: Attributes) {
    const values = trimmed(typed);
    if (!values.address && !values.program && !values.device)
      throw new Error(t('Enter an address, a program or a file system.'));
    if (restricted && !members.length) throw new Error(t('Tick at least one node.'));
    await applyIfValid(startService(draftRoot(), values, restricted ? members : []));
    onDone();
  }
  const optional = (type: string, name: string) => <Entry type={type} field={fieldAt(type, name)} required={false} />;
  return (
    <SubmitForm verb={t('Next: review')} onSubmit={submit}>
      <p>{t('These parts move between the nodes together. Leave out what you do not need.')}</p>
      <Entry type="service" field={fieldAt('service', 'name')} />
      {optional('ip', 'address')}
      {optional('ip', 'monitor_link')}
      <Input
        name="program"
        label={t('Init script or systemd unit')}
        optional
        help={t('Optional. For example /etc/init.d/httpd or httpd.service.')}
      />
      <div class="fields">
        {optional('fs', 'device')}
        {optional('fs', 'mountpoint')}
      </div>
      <Check name="" label={t('Restrict it to certain nodes (failover domain)')} onChange={setRestricted} />
      {restricted && (
        <fieldset class="ticks" aria-label={t('Nodes')}>
          <Ticks choices={nodes} ticked={members} onChange={setMembers} />
        </fieldset>
      )}
    </SubmitForm>
  );
}

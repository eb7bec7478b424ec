// The dialogs that add an element to the draft. They ask for what is required; its form has the rest.
import { useState } from 'preact/hooks';
import { t } from '../i18n';
import { programResource } from '../model/start';
import {
  addElement,
  devicesOf,
  domainsOf,
  findAll,
  fullName,
  named,
  nameOf,
  nextMethodName,
  nodesOf,
  resourcesOf,
  setAttribute,
} from '../model/tree';
import { isFile } from '../state/api';
import { applyEdits, catalogue, draftRoot } from '../state/draft';
import { go, link, pageName } from '../state/router';
import { type Attributes, type Edit, type Form, type Tree } from '../types';
import { ask, Check, Choice, Dialog, Input } from '../ui/dialog';
import { Button } from '../ui/parts';
import { AgentPicker, DeviceFields } from './agents';
import { Entry } from './control';
import { helpOf, labelOf, titleOf, usualFirst } from './labels';
import { Ranked } from './order';
import { Picker } from './picker';
import { fenceFields, isRequired, resourceForm, withChoices } from './schema';

const RequiredFields = ({ form }: { form: Form }) => (
  <>
    {form.fields.filter(isRequired).map((field) => (
      <Entry key={form.name + field.name} type={form.name} field={withChoices(form.name, field)} />
    ))}
  </>
);

/** Every cluster has what these sections describe. Without them, it has the default settings. */
const ALWAYS_THERE = ['cman', 'totem', 'fence_daemon', 'dlm', 'logging', 'rm'];

export function AddButton({ parent, form, kind }: { parent: Tree; form: Form; kind?: string }) {
  // An unfence section does nothing without a device that it switches on.
  const [names, asked, fixed]: [string, Form, Attributes] =
    form.name === 'unfence' ? ['unfence/device', form.children[0], { action: 'on' }] : [form.name, form, {}];
  const add = (values: Attributes) => applyEdits(addElement(parent, names, { ...values, ...fixed }).edits);
  const title = ALWAYS_THERE.includes(form.name)
    ? t('Change {0} settings', labelOf(form.name))
    : t('Add {0}', labelOf(form.name));
  return asked.fields.some(isRequired) ? (
    <Button
      kind={kind}
      needs="EDIT"
      onClick={() =>
        ask(
          <Dialog title={title} verb={t('Add')} onSubmit={add}>
            <RequiredFields form={asked} />
          </Dialog>,
        )
      }
    >
      {title}…
    </Button>
  ) : (
    <Button kind={kind} needs="EDIT" onClick={() => add({})}>
      {title}
    </Button>
  );
}

export const AddAttribute = ({ element }: { element: Tree }) => (
  <Dialog
    title={t('Other attribute')}
    verb={t('Add')}
    onSubmit={({ name, value }) => applyEdits(setAttribute(element, name, value))}
  >
    <Input name="name" label={t('Name')} />
    <Input name="value" label={t('Value')} />
  </Dialog>
);

function requireNew(elements: Tree[], name?: string) {
  if (name && named(elements, name)) throw new Error(t('{0} exists already. Choose another name.', name));
}

/** Adds an element that has a page of its own, and opens that page. */
async function create(names: string, attributes: Attributes, more: (path: number[]) => Edit[] = () => []) {
  requireNew(findAll(draftRoot(), names), attributes.name);
  const { edits, path } = addElement(draftRoot(), names, attributes);
  await applyEdits([...edits, ...more(path)]);
  go(link(pageName.value, fullName(findAll(draftRoot(), names).at(-1)!)));
}

/** Without a parent, the resource is a shared one. */
export function AddResource({ parent }: { parent?: Tree }) {
  const [choice, setChoice] = useState('ip');
  const shared = parent ? resourcesOf(draftRoot()) : [];
  const used = shared.find((one) => fullName(one) === choice);
  const { resources, withoutAgent } = catalogue.value!;
  const forbidden = ['service', ...(parent ? (resourceForm(parent.name)?.forbidden ?? []) : ['primary'])];
  const options = [
    ...shared
      .filter((one) => !forbidden.includes(one.name))
      .map((one) => ({
        value: fullName(one),
        title: t('shared: {0}', nameOf(one)),
        description: titleOf(one.name),
      })),
    ...usualFirst(resources.map((form) => form.name).filter((type) => !forbidden.includes(type))).map((type) => {
      const rare = withoutAgent.includes(type);
      return {
        value: type,
        title: titleOf(type),
        description: rare ? t('Its agent is not installed here.') : helpOf(type),
        keywords: helpOf(type),
        rare,
      };
    }),
  ];
  const add = (values: Attributes) =>
    parent
      ? applyEdits(addElement(parent, used?.name ?? choice, used ? { ref: nameOf(used) } : values).edits)
      : create('rm/resources/' + choice, values);
  return (
    <Dialog title={t('Add resource')} verb={t('Add')} onSubmit={add}>
      <Picker label={t('Type')} options={options} value={choice} onChange={setChoice} />
      {!used && parent?.name !== 'resource-defaults' && <RequiredFields form={resourceForm(choice)!} />}
    </Dialog>
  );
}

/** A short button is for a row of the resource tree. */
export function AddResourceButton({ parent, short }: { parent: Tree; short?: boolean }) {
  const label = t('Add resource below {0}…', nameOf(parent) || parent.name);
  return (
    <Button
      kind={short ? 'inline' : undefined}
      label={label}
      needs="EDIT"
      onClick={() => ask(<AddResource parent={parent} />)}
    >
      {short ? t('Add resource below') + '…' : label}
    </Button>
  );
}

export function AddNode() {
  async function add({ name }: Attributes) {
    requireNew(nodesOf(draftRoot()), name);
    await applyEdits([{ op: 'add-node', path: [], name }]);
    go(link(pageName.value, 'clusternode:' + name));
  }
  return (
    <Dialog title={t('Add node')} verb={t('Add')} onSubmit={add}>
      <Input name="name" label={t('Name')} help={t('Its host name on the cluster network.')} />
      {!isFile() && <p>{t('Next, give it a fence method, apply the draft, and connect the machine on its page.')}</p>}
    </Dialog>
  );
}

export function AddDevice() {
  const [agent, setAgent] = useState('');
  const add = (values: Attributes) => create('fencedevices/fencedevice', { name: '', agent, ...values });
  return (
    <Dialog title={t('Add fence device')} verb={t('Add')} onSubmit={add}>
      <AgentPicker value={agent} onChange={setAgent} />
      <DeviceFields fields={fenceFields(agent, false)} />
    </Dialog>
  );
}

/** A method with one device, or with two power feeds that are both cut before either is restored. */
export function AddMethod({ node }: { node: Tree }) {
  const devices = devicesOf(draftRoot()).map(nameOf);
  const [dual, setDual] = useState('');
  function add(values: Attributes) {
    const { edits, path } = addElement(node, 'fence/method', { name: nextMethodName(node) });
    const feeds = [
      { name: values.device, port: values.port },
      { name: dual, port: values.secondPort },
    ];
    const uses = dual ? ['off', 'on'].flatMap((action) => feeds.map((feed) => ({ ...feed, action }))) : [feeds[0]];
    return applyEdits([...edits, ...uses.map((attributes): Edit => ({ op: 'add', path, name: 'device', attributes }))]);
  }
  if (!devices.length)
    return (
      <Dialog title={t('Add fence method')}>
        <p>{t('First add a device under Fencing.')}</p>
      </Dialog>
    );
  return (
    <Dialog title={t('Add fence method')} verb={t('Add')} onSubmit={add}>
      <Choice name="device" label={t('Device')} options={devices} />
      <Input
        name="port"
        label={t('Port')}
        optional
        help={t('The outlet, blade or VM, if the device serves several nodes.')}
      />
      <Choice name="" label={t('Second power supply')} options={[['', t('none')], ...devices]} onChange={setDual} />
      {dual && <Input name="secondPort" label={t('Second port')} />}
    </Dialog>
  );
}

export function AddDomain() {
  const [nodes, setNodes] = useState(nodesOf(draftRoot()).map(nameOf));
  const add = ({ name, ordered = '0', restricted = '0', ...chosen }: Attributes) =>
    create('rm/failoverdomains/failoverdomain', { name, ordered, restricted }, (path) =>
      nodes
        .filter((node) => chosen['node ' + node])
        .map((node, index) => ({
          op: 'add',
          path,
          name: 'failoverdomainnode',
          attributes: { name: node, priority: String(ordered === '1' ? index + 1 : 1) },
        })),
    );
  return (
    <Dialog title={t('Add failover domain')} verb={t('Add')} onSubmit={add}>
      <Input name="name" label={t('Name')} />
      <fieldset>
        <legend class="label">{t('Nodes')}</legend>
        <Ranked names={nodes} onChange={setNodes} item={(node) => <Check name={'node ' + node} label={node} on />} />
      </fieldset>
      <Check name="restricted" label={t('Services run only on these nodes')} />
      <Check name="ordered" label={t('Prefer the nodes in this order')} />
    </Dialog>
  );
}

export function AddService() {
  const [type, setType] = useState('service');
  function add({ name, domain, address, program }: Attributes) {
    const parts = [
      ...(address ? [{ name: 'ip', attributes: { address } }] : []),
      ...(program ? [programResource(name, program)] : []),
    ];
    return create('rm/' + type, { name, domain, autostart: '1' }, (path) =>
      parts.map(({ name, attributes }) => ({ op: 'add', path, name, attributes })),
    );
  }
  return (
    <Dialog title={t('Add service')} verb={t('Add')} onSubmit={add}>
      <Input name="name" label={t('Name')} />
      <Choice
        name=""
        label={t('Type')}
        options={[
          ['service', t('Service')],
          ['vm', t('Virtual machine')],
        ]}
        onChange={setType}
      />
      <Choice
        name="domain"
        label={t('Failover domain')}
        options={[['', t('any node')], ...domainsOf(draftRoot()).map(nameOf)]}
      />
      {type === 'service' && (
        <>
          <Input name="address" label={t('IP address')} optional help={t('Optional. It moves with the service.')} />
          <Input
            name="program"
            label={t('Init script or systemd unit')}
            optional
            help={t('Optional. For example /etc/init.d/httpd or httpd.service.')}
          />
        </>
      )}
    </Dialog>
  );
}

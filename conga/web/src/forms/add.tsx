// The dialogs that add an element to the draft. They ask for what is required; its form has the rest.
import { useState } from 'preact/hooks';
import { t } from '../i18n';
import {
  addElement,
  devicesOf,
  domainsOf,
  findAll,
  fullName,
  keepNodeIds,
  named,
  nameOf,
  nodeIdOf,
  nodesOf,
  resourcesOf,
  setAttribute,
  twoNodeMode,
} from '../model/tree';
import { isFile } from '../state/api';
import { applyEdits, catalogue, draftRoot } from '../state/draft';
import { go, link, pageName } from '../state/router';
import { type Attributes, type Edit, type Form, type Tree } from '../types';
import { ask, Check, Choice, Dialog, Input } from '../ui/dialog';
import { Button } from '../ui/parts';
import { isRequired, resourceForm, withChoices } from './schema';

const RequiredFields = ({ form }: { form: Form }) => (
  <>
    {form.fields
      .filter(isRequired)
      .map((field) => withChoices(form.name, field))
      .map(({ name, choices, help, traits }) =>
        choices.length ? (
          <Choice key={form.name + name} name={name} label={name} options={choices} />
        ) : (
          <Input key={form.name + name} name={name} label={name} help={help} secret={traits.includes('secret')} />
        ),
      )}
  </>
);

export function AddButton({ parent, form }: { parent: Tree; form: Form }) {
  const add = (values: Attributes) => applyEdits(addElement(parent, form.name, values).edits);
  const title = t('Add {0}', form.name);
  return form.fields.some(isRequired) ? (
    <Button
      needs="EDIT"
      onClick={() =>
        ask(
          <Dialog title={title} verb={t('Add')} onSubmit={add}>
            <RequiredFields form={form} />
          </Dialog>,
        )
      }
    >
      {title}…
    </Button>
  ) : (
    <Button needs="EDIT" onClick={() => add({})}>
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

/** Adds an element that has a page of its own, and opens that page. */
async function create(names: string, attributes: Attributes, more: (path: number[]) => Edit[] = () => []) {
  if (attributes.name && named(findAll(draftRoot(), names), attributes.name)) {
    throw new Error(t('{0} exists already. Choose another name.', attributes.name));
  }
  const { edits, path } = addElement(draftRoot(), names, attributes);
  await applyEdits([...edits, ...more(path)]);
  go(link(pageName.value, fullName(findAll(draftRoot(), names).at(-1)!)));
}

/** Without a parent, the resource is a shared one. */
export function AddResource({ parent }: { parent?: Tree }) {
  const [choice, setChoice] = useState('ip');
  const shared = parent ? resourcesOf(draftRoot()) : [];
  const used = shared.find((one) => fullName(one) === choice);
  const types = catalogue.value!.resources.map((form) => form.name).filter((name) => name !== 'service');
  const add = (values: Attributes) =>
    parent
      ? applyEdits(addElement(parent, used?.name ?? choice, used ? { ref: nameOf(used) } : values).edits)
      : create('rm/resources/' + choice, values);
  return (
    <Dialog title={t('Add resource')} verb={t('Add')} onSubmit={add}>
      <Choice
        name=""
        label={t('Type')}
        initial={choice}
        onChange={setChoice}
        options={[...shared.map((one) => [fullName(one), t('shared: {0}', fullName(one))]), ...types]}
      />
      {!used && parent?.name !== 'resource-defaults' && <RequiredFields form={resourceForm(choice)!} />}
    </Dialog>
  );
}

export function AddNode() {
  const root = draftRoot();
  const nodeid = String(Math.max(0, ...nodesOf(root).map((node) => Number(nodeIdOf(root, node)) || 0)) + 1);
  const add = ({ name }: Attributes) =>
    create('clusternodes/clusternode', { name, nodeid, votes: '1' }, () => [
      ...keepNodeIds(root),
      ...twoNodeMode(root, nodesOf(root).length + 1),
    ]);
  return (
    <Dialog title={t('Add node')} verb={t('Add')} onSubmit={add}>
      <Input name="name" label={t('Name')} help={t('Its host name on the cluster network.')} />
      {!isFile() && <p>{t('Next, give it a fence method, apply the draft, and connect the machine on its page.')}</p>}
    </Dialog>
  );
}

export const AddDevice = () => (
  <Dialog
    title={t('Add fence device')}
    verb={t('Add')}
    onSubmit={(values) => create('fencedevices/fencedevice', values)}
  >
    <RequiredFields
      form={catalogue.value!.cluster.children.find((form) => form.name === 'fencedevices')!.children[0]}
    />
  </Dialog>
);

/** A method with one device, or with two power feeds that are both cut before either is restored. */
export function AddMethod({ node }: { node: Tree }) {
  const devices = devicesOf(draftRoot()).map(nameOf);
  const [dual, setDual] = useState('');
  function add(values: Attributes) {
    const number = Math.max(0, ...findAll(node, 'fence/method').map((one) => Number(nameOf(one)) || 0)) + 1;
    const { edits, path } = addElement(node, 'fence/method', { name: String(number) });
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
  const nodes = nodesOf(draftRoot()).map(nameOf);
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
        {nodes.map((node) => (
          <Check name={'node ' + node} label={node} on />
        ))}
      </fieldset>
      <Check name="restricted" label={t('Services run only on these nodes')} />
      <Check name="ordered" label={t('Prefer the nodes in this order')} />
    </Dialog>
  );
}

export function AddService() {
  const [type, setType] = useState('service');
  function add({ name, domain, address, program }: Attributes) {
    const parts: [string, Attributes][] = address ? [['ip', { address }]] : [];
    if (program)
      parts.push(program.startsWith('/') ? ['script', { name, file: program }] : ['systemd', { name, unit: program }]);
    return create('rm/' + type, { name, domain, autostart: '1' }, (path) =>
      parts.map(([name, attributes]) => ({ op: 'add', path, name, attributes })),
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

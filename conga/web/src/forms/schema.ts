// Finds the form of an element: in the schema, among the resource types, or in a fence agent's meta-data.
import { signal } from '@preact/signals';
import { devicesOf, domainsOf, findAll, fullName, named, nameOf, nodesOf, ownerOf, servicesOf } from '../model/tree';
import { api, inCluster } from '../state/api';
import { catalogue, draftRoot } from '../state/draft';
import { type Field, type Form, type Tree } from '../types';

/** The usual parameters of fence devices, in the order in which people enter them. */
const OF_DEVICE =
  `ip ipaddr username login password passwd community lanplus ssh ssl ssl_insecure devices region zone project
  access_key secret_key`.split(/\s+/);
/** The form of each fence agent, by the address that it was loaded from. */
const agentForms = signal<Record<string, Pick<Form, 'help' | 'fields'> & { failure?: string }>>({});
const requested = new Set<string>();

export const plainField = (name: string): Field => ({
  name,
  help: '',
  type: '',
  preset: '',
  choices: [],
  traits: /pass/.test(name) ? ['secret'] : [],
  effect: '',
  aliases: [],
});
export const isRequired = (field: Field) => field.traits.includes('required') || field.traits.includes('primary');
export const resourceForm = (type: string) => catalogue.value!.resources.find((form) => form.name === type);

export function formOf(element: Tree): Form | undefined {
  if (!element.parent) return catalogue.value!.cluster;
  return formOf(element.parent)?.children.find((form) => form.name === element.name) ?? resourceForm(element.name);
}

/** An attribute of a resource type, or of the element at a path of names. */
export function fieldAt(path: string, attribute: string) {
  const form =
    resourceForm(path) ??
    path
      .split('/')
      .filter(Boolean)
      .reduce((parent, name) => parent.children.find((one) => one.name === name)!, catalogue.value!.cluster);
  return form.fields.find((field) => field.name === attribute)!;
}

/** Whether an element is only accepted for compatibility. */
export const isIgnored = ({ fields }: Form) => fields.length > 0 && fields.every((one) => one.effect === 'no effect');

/** Whether resources can be placed below an element. */
export const holdsResources = (element: Tree) =>
  element.name === 'resource-defaults' || (ownerOf(element).name === 'service' && element.name !== 'action');

/** Undefined while it loads, and for an agent that is not installed. */
export function agentForm(agent?: string) {
  const address = inCluster('/forms/' + agent);
  if (agent && catalogue.value!.fenceAgents.includes(agent) && !requested.has(address)) {
    requested.add(address);
    api<Form>('GET', address)
      .catch((error: Error) => ({ help: '', fields: [], failure: error.message }))
      .then((form) => (agentForms.value = { ...agentForms.value, [address]: form }));
  }
  return Object.hasOwn(agentForms.value, address) ? agentForms.value[address] : undefined;
}

/** An agent's parameters, the usual ones first. None is required, since the device or a node's use of it may have it. */
export function fenceFields(agent: string | undefined, perNode: boolean) {
  const fields = (agentForm(agent)?.fields ?? []).filter(
    (field) => !field.traits.includes('old') && !['help', 'version'].includes(field.name),
  );
  const isPlug = (field: Field) => /^(plug|port)$/.test(field.name);
  // With port_as_ip, the agent serves one machine, and the plug is only another way to give its address.
  // For fence_scsi, fenced derives each node's key.
  const namesNode = (field: Field) =>
    isPlug(field) && agent !== 'fence_scsi' && !fields.some((one) => one.name === 'port_as_ip');
  const usual = perNode
    ? fields.filter(namesNode)
    : [
        ...OF_DEVICE.flatMap((name) => fields.filter((field) => field.name === name)),
        ...fields.filter((field) => isRequired(field) && !isPlug(field) && field.name !== 'nodename'),
      ];
  return [...new Set([...usual, ...fields])].map((field) => ({
    ...field,
    traits: [...field.traits.filter((trait) => trait !== 'required'), ...(usual.includes(field) ? ['usual'] : [])],
  }));
}

/** The names that an attribute can refer to. */
function namesFor(type: string, attribute: string) {
  const root = draftRoot();
  switch (`${type}.${attribute}`) {
    case 'service.domain':
    case 'vm.domain':
      return domainsOf(root).map(nameOf);
    case 'failoverdomainnode.name':
      return nodesOf(root).map(nameOf);
    case 'device.name':
      return devicesOf(root).map(nameOf);
    default:
      return attribute === 'ref' ? findAll(root, 'rm/resources/' + type).map(nameOf) : undefined;
  }
}

export const withChoices = (type: string, field: Field) => ({
  ...field,
  choices: namesFor(type, field.name) ?? field.choices,
});

/** The element whose attributes apply where this one sets none. */
function defaultsOf(element: Tree) {
  if (element.name === 'device') return named(devicesOf(draftRoot()), element.attributes.name);
  if (element.name === 'logging_daemon') return element.parent;
  return findAll(draftRoot(), 'rm/resource-defaults/' + element.name).find((one) => one !== element);
}

/** All fields of an element, under the names that it uses, and one for each attribute that no form knows. */
export function fieldsOf(element: Tree) {
  const { attributes } = element;
  const fields = attributes.ref ? [] : [...(formOf(element)?.fields ?? [])];
  if (element.name === 'fencedevice') fields.push(...fenceFields(attributes.agent, false));
  if (element.name === 'device')
    fields.push(...fenceFields(named(devicesOf(draftRoot()), attributes.name)?.attributes.agent, true));
  if (holdsResources(element) && element.parent?.name !== 'rm') fields.push(...catalogue.value!.anyResource);
  const defaults = defaultsOf(element)?.attributes;
  const others = () => servicesOf(draftRoot()).filter((one) => one !== element);
  const spelled = fields.map((field) => ({
    ...field,
    name: [field.name, ...field.aliases].find((name) => name in attributes) ?? field.name,
    aliases: [field.name, ...field.aliases],
    preset:
      (field.choices.length && [field.name, ...field.aliases].map((name) => defaults?.[name]).find(Boolean)) ||
      field.preset,
    ...(field.name === 'depend' &&
      /^(service|vm)$/.test(element.name) && { choices: others().map(fullName), traits: ['list', 'usual'] }),
  }));
  return [...spelled, ...Object.keys(attributes).map(plainField)]
    .filter((field, index, all) => all.findIndex((other) => other.name === field.name) === index)
    .map((field) => withChoices(element.name, field));
}

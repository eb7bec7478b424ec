// Finds the form of an element: in the schema, among the resource types, or in a fence agent's meta-data.
import { signal } from '@preact/signals';
import { devicesOf, domainsOf, findAll, fullName, named, nameOf, nodesOf, ownerOf, servicesOf } from '../model/tree';
import { api, inCluster, showFailure } from '../state/api';
import { catalogue, draftRoot } from '../state/draft';
import { type Field, type Form, type Tree } from '../types';

const PER_NODE = ['plug', 'port', 'nodename'];
/** The fields of each fence agent, by the address that they were loaded from. */
const agentFields = signal<Record<string, Field[]>>({});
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

/** Whether resources can be placed below an element. */
export const holdsResources = (element: Tree) =>
  element.name === 'resource-defaults' || (ownerOf(element).name === 'service' && element.name !== 'action');

function fenceFields(agent: string | undefined, perNode: boolean) {
  const address = inCluster('/forms/' + agent);
  if (agent && catalogue.value!.fenceAgents.includes(agent) && !requested.has(address)) {
    requested.add(address);
    api<Form>('GET', address).then(
      (form) => (agentFields.value = { ...agentFields.value, [address]: form.fields }),
      showFailure,
    );
  }
  return (agentFields.value[address] ?? [])
    .filter((field) => !field.traits.includes('old') && !['help', 'version'].includes(field.name))
    .map((field) => {
      const belongsHere = PER_NODE.includes(field.name) === perNode;
      const traits = field.traits.filter((trait) => trait !== 'required');
      const usual =
        belongsHere && (isRequired(field) || /^(ip|ipaddr|username|login|password|passwd|plug|port)$/.test(field.name));
      return { ...field, traits: usual ? [...traits, 'usual'] : traits };
    });
}

/** The names that an attribute can refer to. */
function namesFor(type: string, attribute: string) {
  const root = draftRoot();
  switch (`${type}.${attribute}`) {
    case 'service.domain':
    case 'vm.domain':
      return domainsOf(root).map(nameOf);
    case 'service.depend':
    case 'vm.depend':
      return servicesOf(root).map(fullName);
    case 'failoverdomainnode.name':
      return nodesOf(root).map(nameOf);
    case 'device.name':
      return devicesOf(root).map(nameOf);
    case 'fencedevice.agent':
      return catalogue.value!.fenceAgents;
    default:
      return attribute === 'ref' ? findAll(root, 'rm/resources/' + type).map(nameOf) : undefined;
  }
}

export const withChoices = (type: string, field: Field) => ({
  ...field,
  choices: namesFor(type, field.name) ?? field.choices,
});

/** All fields of an element, under the names that it uses, and one for each attribute that no form knows. */
export function fieldsOf(element: Tree) {
  const { attributes } = element;
  const fields = attributes.ref ? [] : [...(formOf(element)?.fields ?? [])];
  if (element.name === 'fencedevice') fields.push(...fenceFields(attributes.agent, false));
  if (element.name === 'device')
    fields.push(...fenceFields(named(devicesOf(draftRoot()), attributes.name)?.attributes.agent, true));
  if (holdsResources(element) && element.parent?.name !== 'rm') fields.push(...catalogue.value!.anyResource);
  const spelled = fields.map((field) => ({
    ...field,
    name: [field.name, ...field.aliases].find((name) => name in attributes) ?? field.name,
  }));
  return [...spelled, ...Object.keys(attributes).map(plainField)]
    .filter((field, index, all) => all.findIndex((other) => other.name === field.name) === index)
    .map((field) => withChoices(element.name, field));
}

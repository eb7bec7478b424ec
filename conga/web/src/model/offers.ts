// Which actions can succeed in a state of the cluster. The pages offer no others.
import { type ClusterState } from '../types';

export function canSucceed({ status, agents, problems }: ClusterState, action: string, subject: string) {
  const nodeNamed = (name?: string) => status.nodes.find((one) => one.name === name);
  const { quorate } = status.quorum;
  const managed = quorate && status.servicesKnown;
  const owner = status.services.find((one) => one.name === subject)?.owner;
  const inReach = managed && (!owner || nodeNamed(owner)?.state === 'member');
  const isHeldBack = () =>
    problems.some((one) => one.subject === subject && /^(await|enable)-dependency$|^await-node$/.test(one.advice));
  switch (action) {
    // Nothing starts on another node while one waits to be fenced.
    case 'enable':
    case 'relocate':
      return inReach && !status.locked && !status.nodes.some((one) => one.state === 'lost') && !isHeldBack();
    case 'restart':
      return inReach && !status.locked;
    case 'migrate':
    case 'convalesce':
    case 'disable':
    case 'stop':
    case 'freeze':
    case 'confirm-stopped':
      return inReach;
    case 'unfreeze':
    case 'lock':
    case 'unlock':
      return managed;
    case 'maintenance-on':
    case 'maintenance-off':
      return quorate;
    // Without quorum, the other nodes may be the working cluster.
    case 'fence':
      return quorate && Object.entries(agents).some(([name, trouble]) => name !== subject && !trouble);
    case 'confirm-off':
      return problems.some((one) => one.kind === 'node-lost' && one.subject === subject);
    default:
      return true;
  }
}

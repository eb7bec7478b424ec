// When a node whose reboot was ordered counts as back.
import { type ClusterState, type Task } from '../types';

/** Returns a judge for the states that follow the order. It throws the task's output if the reboot has failed. */
export function returnOf(name: string, before: ClusterState, ordered: Task) {
  const nodeIn = (state: ClusterState) => state.status.nodes.find((one) => one.name === name);
  const was = nodeIn(before);
  let rebooted = false;
  return (state: ClusterState) => {
    const task = state.tasks.find((one) => one.task.id === ordered.id)?.task;
    if (task?.state === 'failed') throw new Error(`${name}: ${task.output}`);
    rebooted ||= task?.state === 'succeeded';
    if (!rebooted || state.agents[name] !== '') return false;
    if (was?.state !== 'member') return true;
    const { services, instances } = state.status;
    const node = nodeIn(state);
    const atRest = ![...services, ...instances].some((one) => /ing$/.test(one.state));
    return node?.state === 'member' && (node.rgmanager || !was.rgmanager) && atRest;
  };
}

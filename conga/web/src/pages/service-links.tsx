// Links to services, with their states.
import { serviceState } from '../model/health';
import { counterpart, fullName, nameOf } from '../model/tree';
import { activeRoot } from '../state/draft';
import { live, serviceStatus } from '../state/live';
import { link } from '../state/router';
import { type Tree } from '../types';
import { State } from '../ui/parts';

export function stateOf(element: Tree) {
  const service = serviceStatus(fullName(element));
  if (service) return serviceState(live.value!.status, service);
  return live.value && (counterpart(element, activeRoot()) ? 'unknown' : 'not applied');
}

export const ServiceLinks = ({ elements }: { elements: Tree[] }) => (
  <div class="actions">
    {elements.map((one) => (
      <span>
        <a href={link('services', fullName(one))}>{nameOf(one)}</a> {live.value && <State word={stateOf(one)!} />}
      </span>
    ))}
  </div>
);

// The services that stay where they run, although their failover domain prefers another node.
import { t } from '../i18n';
import { domainOf, fullName, nameOf, preferredNodes, servicesOf, shortName } from '../model/tree';
import { activeRoot } from '../state/draft';
import { nodeStatus, serviceStatus } from '../state/live';
import { Note, usePaging } from '../ui/parts';
import { CommandButton } from './command';

const FIRST = 5;

/** Of one service, of one domain, or else all. */
export function AwayFromPreferred({ service, domain }: { service?: string; domain?: string }) {
  const away = servicesOf(activeRoot()).flatMap((element) => {
    const status = serviceStatus(fullName(element));
    const own = domainOf(element);
    if (!own || status?.state !== 'started' || status.frozen) return [];
    const preferred = preferredNodes(element);
    const target = preferred.find((name) => nodeStatus(name)?.rgmanager && !nodeStatus(name)!.maintenance);
    const wanted = (service ?? status.name) === status.name && (domain ?? nameOf(own)) === nameOf(own);
    return wanted && target && !preferred.includes(status.owner)
      ? { name: shortName(status.name), owner: status.owner, target }
      : [];
  });
  const [shown, more] = usePaging(away, FIRST);
  return (
    <div class="rows">
      {shown.map(({ name, owner, target }) => (
        <Note tone="off" action={<CommandButton commands={[['service', 'move', name, target]]} />}>
          {t('{0} stays on {1} until you move it, although it prefers {2}.', name, owner, target)}
        </Note>
      ))}
      {more}
    </div>
  );
}

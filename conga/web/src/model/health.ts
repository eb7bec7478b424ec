// What is wrong with a cluster and what to do about it, worst first.
import { compareNames, t } from '../i18n';
import { type Attributes, type ClusterState, type Service, type Status, type Tree } from '../types';
import { fenceUses, findAll, hasWatchdog, named, nodesOf, shortName } from './tree';

export interface Problem {
  tone: string;
  title: string;
  advice: string;
  page: string[];
  sinceMs?: number;
  /** The node that waits to be fenced, if that is the problem. */
  lostNode?: string;
}

const TONES: Attributes = {
  member: 'ok',
  started: 'ok',
  quorate: 'ok',
  succeeded: 'ok',
  on: 'ok',
  verified: 'ok',
  lost: 'error',
  failed: 'error',
  inquorate: 'error',
  error: 'error',
  stopped: 'warn',
  warning: 'warn',
  offline: 'off',
  disabled: 'off',
  off: 'off',
  notice: 'off',
  'not applied': 'off',
  unknown: 'unknown',
  unasked: 'unknown',
};

export const toneOf = (state: string) => TONES[state] ?? 'busy';

/** A record still says "started" while its owner is lost; nobody knows whether that is true. */
export function serviceState(status: Status, service: Service) {
  const ownerGone = service.owner && status.nodes.find((node) => node.name === service.owner)?.state !== 'member';
  return !status.servicesKnown || ownerGone ? 'unknown' : service.state;
}

export function problemsOf(state: ClusterState, root?: Tree): Problem[] {
  if (!state.status.node) {
    const silent = Object.values(state.agents).find(Boolean);
    if (state.tasks.some(({ task }) => task.state === 'running' && task.operation.action === 'join')) {
      return [
        { tone: 'busy', title: t('The cluster is starting'), advice: t('The nodes are joining.'), page: ['nodes'] },
      ];
    }
    return [
      silent
        ? { tone: 'error', title: t('No member answers'), advice: silent, page: ['nodes'] }
        : { tone: 'error', title: t('The cluster is stopped'), advice: t('Start it under Nodes.'), page: ['nodes'] },
    ];
  }
  const all = [...clusterProblems(state, root), ...nodeProblems(state, root), ...serviceProblems(state)];
  return ['error', 'warn', 'busy'].flatMap((tone) => all.filter((problem) => problem.tone === tone));
}

const since = (state: ClusterState, subject: string, word: string) =>
  state.events.find((event) => event.subject === subject && event.state === word)?.atMs;

function* clusterProblems(state: ClusterState, root?: Tree): Iterable<Problem> {
  const { quorum, locked, servicesKnown } = state.status;
  const page = ['nodes'];
  if (!quorum.quorate) {
    yield {
      tone: 'error',
      page,
      title: t('The cluster has no quorum'),
      sinceMs: since(state, '', 'inquorate'),
      advice: t('No service runs without it. Start more nodes, or repair the network between them.'),
    };
  } else if (!servicesKnown) {
    yield {
      tone: 'warn',
      page,
      title: t('The state of the services is unknown'),
      advice: t('rgmanager is stopped or still starting.'),
    };
  }
  if (findAll(root, 'quorumd').some((disk) => disk.attributes.votes !== '0') && quorum.deviceVotes <= 0) {
    yield {
      tone: 'warn',
      page: ['logs'],
      title: t('The quorum disk gives no votes'),
      advice: t(
        'Fewer nodes may fail than planned. For a new disk, press Start all under Nodes; otherwise read the log of qdiskd.',
      ),
    };
  }
  if (locked) {
    yield {
      tone: 'warn',
      page: ['services'],
      title: t('Starts are locked'),
      advice: t('No service fails over until you unlock them.'),
    };
  }
}

function* nodeProblems(state: ClusterState, root?: Tree): Iterable<Problem> {
  for (const node of state.status.nodes) {
    const { name } = node;
    const warn = (title: string, advice: string) => ({ tone: 'warn', title, advice, page: ['nodes', name] });
    const configured = named(nodesOf(root), name);
    if (node.state === 'lost') {
      yield {
        ...warn(
          t('{0} is silent and not fenced yet', name),
          t(
            'Its services start elsewhere once it is known to be off. Do not start them by hand: they could run twice. If fencing keeps failing, cut its power and confirm that it is off.',
          ),
        ),
        tone: 'error',
        sinceMs: since(state, name, 'lost'),
        lostNode: name,
      };
    } else if (node.state === 'offline') {
      yield warn(t('{0} is not in the cluster', name), t('Switch it on and let it join.'));
    } else if (node.maintenance) {
      yield warn(t('{0} is in maintenance', name), t('It takes no services until you end that.'));
    } else if (!node.rgmanager && state.status.servicesKnown) {
      yield warn(t('{0} cannot run services', name), t('rgmanager is stopped or still starting.'));
    } else if (state.agents[name] !== '') {
      yield warn(t('The console does not reach {0}', name), state.agents[name] ?? t('Connect it on its page.'));
    } else if (configured && !fenceUses(configured).length && !hasWatchdog(root) && state.status.nodes.length > 1) {
      yield warn(
        t('{0} cannot be fenced', name),
        t('If it fails, its services wait for a person. Add a fence method.'),
      );
    }
  }
}

function* serviceProblems({ status, tasks }: ClusterState): Iterable<Problem> {
  // A planned move passes through "stopped", which is no alarm.
  const moving = tasks.filter(({ task }) => task.state === 'running').map(({ task }) => task.operation.subject);
  for (const service of status.servicesKnown ? status.services : []) {
    const name = shortName(service.name);
    const state = serviceState(status, service);
    const problem = (tone: string, title: string, advice: string) => ({
      tone,
      title,
      advice,
      page: ['services', service.name],
      sinceMs: state === 'unknown' ? undefined : service.sinceMs,
    });
    if (state === 'failed') {
      yield problem(
        'error',
        t('{0} has failed', name),
        t('It could not be stopped. Remove the cause, disable it, then enable it.'),
      );
    } else if (state === 'unknown') {
      yield problem(
        'error',
        t('{0} is out of reach', name),
        t('It starts elsewhere once {0} is fenced.', service.owner),
      );
    } else if (state === 'stopped' && !moving.includes(service.name)) {
      yield problem('error', t('{0} is down', name), t('Its page says what it waits for.'));
    } else if (service.frozen) {
      yield problem('warn', t('{0} is frozen', name), t('It is not checked or recovered until you unfreeze it.'));
    } else if (service.partial) {
      yield problem('warn', t('A part of {0} has failed', name), t('Remove the cause, then repair it.'));
    } else if (toneOf(state) === 'busy' || state === 'stopped') {
      yield problem('busy', `${name}: ${t(state)}`, t('Its page says what it waits for.'));
    }
  }
}

/** Services that need attention first, then by name. */
export function worstFirst(status: Status, services: Service[]) {
  const calm = (service: Service) => Number(!/failed|stopped|unknown/.test(serviceState(status, service)));
  return services.toSorted((a, b) => calm(a) - calm(b) || compareNames(a.name, b.name));
}

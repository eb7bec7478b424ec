// The daemons' logs, of all nodes or of one.
import { useState } from 'preact/hooks';
import { t } from '../i18n';
import { silentNodes } from '../model/health';
import { api, atNode, may } from '../state/api';
import { live, pollRound } from '../state/live';
import { useQuery } from '../state/router';
import { Check, Choice } from '../ui/dialog';
import { Filter, Head, Loaded, Table } from '../ui/parts';
import { Unanswered } from './incident';

/** Lines as time, node and message, newest first. */
export async function loadLogs(nodes: string[]) {
  if (!nodes.length) throw new Error(t('No node answers, so this list cannot be read.'));
  const logs = await Promise.all(nodes.map((node) => api<string[]>('GET', atNode(node, 'log'))));
  return logs
    .flatMap((lines, index) => lines.map((line) => [line.slice(0, 23), nodes[index], line.slice(24)]))
    .sort()
    .reverse();
}

const isLoud = (message: string) => /^\S+ (WARN|ERROR)/.test(message);

export function Logs() {
  const [filter, setFilter] = useQuery('filter');
  const [daemon, setDaemon] = useQuery('daemon');
  const [level, setLevel] = useQuery('level');
  const [node, setNode] = useQuery('node');
  const [follows, setFollows] = useState(!!node);
  const { agents, events } = live.value!;
  const nodes = node ? [node] : Object.keys(agents).filter((name) => !agents[name]);
  const matches = (line: string[]) =>
    line[2].startsWith(daemon) && (!level || isLoud(line[2])) && line.join(' ').toLowerCase().includes(filter);
  const all = ['', t('all')];
  return (
    <>
      <Head title={t('Logs')} lead={t('The latest lines of the nodes that answer, by their own clocks.')} />
      <div class="filters">
        <Choice name="" label={t('Node')} initial={node} onChange={setNode} options={[all, ...Object.keys(agents)]} />
        <Choice
          name=""
          label={t('Daemon')}
          initial={daemon}
          onChange={setDaemon}
          options={[all, 'ccsd', 'cmand', 'dlmd', 'fenced', 'qdiskd', 'rgmanager']}
        />
        <Choice
          name=""
          label={t('Level')}
          initial={level}
          onChange={setLevel}
          options={[all, ['warn', t('warnings and errors')]]}
        />
        <Filter value={filter} onInput={setFilter} />
        <Check name="" label={t('Follow')} on={follows} onChange={setFollows} />
      </div>
      {!node && nodes.length > 0 && <Unanswered nodes={silentNodes(live.value!)} />}
      <Loaded
        key={node}
        from={() => loadLogs(nodes)}
        version={nodes.join() + (follows && may('LOGS') ? pollRound.value : events[0]?.atMs)}
      >
        {(lines) => (
          <Table
            cards
            heads={[t('Time'), t('Node'), t('Message')]}
            items={lines.filter(matches)}
            empty={t('Nothing matches the filter.')}
            row={([time, name, message]) => [
              <span class="time">{time}</span>,
              name,
              <code class={isLoud(message) ? 'loud' : undefined}>{message}</code>,
            ]}
          />
        )}
      </Loaded>
    </>
  );
}

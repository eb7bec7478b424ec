// The rules of src/model that need no browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { buildSync } from 'esbuild';

const contents = ['tree', 'votes', 'conversions'].map((name) => `export * from './${name}';`).join('');
const [bundle] = buildSync({
  stdin: { contents, resolveDir: 'src/model' },
  bundle: true,
  format: 'esm',
  write: false,
}).outputFiles;
const model = await import('data:text/javascript,' + encodeURIComponent(bundle.text));

const element = (name, attributes = {}, ...children) => ({ name, attributes: { ...attributes }, children });
const cman = (...rest) => element('cman', ...rest);
const multicast = (attributes) => element('multicast', attributes);
const node = (...rest) => element('clusternode', ...rest);
const nodes = (...all) => element('clusternodes', {}, ...all);

function cluster(...children) {
  const root = element('cluster', {}, ...structuredClone(children));
  model.connectTree(root, []);
  return root;
}

/** Applies edits as the server does. */
function edited(children, editsOf) {
  const root = { children: structuredClone(children) };
  const at = (path) => path.reduce((one, index) => one.children[index], root);
  const filled = (attributes) => Object.fromEntries(Object.entries(attributes).filter(([, value]) => value));
  for (const { op, path, name, attributes } of editsOf(cluster(...children))) {
    if (op === 'set') at(path).attributes = filled({ ...at(path).attributes, ...attributes });
    if (op === 'add') at(path).children.push(element(name, filled(attributes)));
    if (op === 'remove') at(path.slice(0, -1)).children.splice(path.at(-1), 1);
  }
  return root.children;
}

// The result is the quorum, then the nodes that may fail with and without the disk.
for (const [why, votes, settings, disk, result] of [
  ['two of three are a majority', '111', {}, {}, [2, 1, 1]],
  ['half is no majority', '1111', {}, {}, [3, 1, 1]],
  ['the heaviest node may be the one that fails', '113', {}, {}, [3, 0, 0]],
  ['two-node mode ignores the disk', '11', { two_node: '1' }, { label: 'q' }, [1, 1, 1]],
  ['a disk keeps the last node quorate', '111', {}, { label: 'q' }, [3, 2, 0]],
  ['a heavy disk must not fail', '11', {}, { device: '/q', votes: '3' }, [3, 1, -1]],
  ['low expected votes rise', '111', { expected_votes: '1' }, {}, [2, 1, 1]],
  ['high expected votes stay', '111', { expected_votes: '5' }, {}, [3, 0, 0]],
]) {
  test(why, () => {
    const all = [...votes].map((each, index) => node({ name: 'n' + index, votes: each }));
    const voting = model.votingOf(cluster(nodes(...all), cman(settings), element('quorumd', disk)));
    assert.deepEqual(
      [voting.needed, model.toleratedFailures(voting, true), model.toleratedFailures(voting, false)],
      result,
    );
  });
}

const addr = '239.1.1.1';
for (const [why, before, transport, after] of [
  ['multicast adds one cman', [], '', [cman({}, multicast({ addr }))]],
  ['multicast ends broadcast', [cman({ broadcast: 'yes' })], '', [cman({}, multicast({ addr }))]],
  ['unicast drops the address', [cman({}, multicast({ addr }))], 'udpu', [cman({ transport: 'udpu' })]],
  [
    'broadcast keeps an interface',
    [nodes(node({}, multicast({ addr, interface: 'eth1' })))],
    'udpb',
    [nodes(node({}, multicast({ interface: 'eth1' }))), cman({ transport: 'udpb' })],
  ],
]) {
  test(why, () =>
    assert.deepEqual(
      edited(before, (root) => model.convertTransport(root, transport, addr)),
      after,
    ),
  );
}

test('converts a GULM pair, and then finds nothing more', () => {
  const convert = (root) => Object.values(model.legacyConversions(root)).flat();
  const fence = (attributes) => element('fence', {}, element('method', {}, element('device', attributes)));
  const after = edited([element('gulm'), nodes(node({}, fence({ option: 'off' })), node({ nodeid: '1' }))], convert);
  assert.deepEqual(after, [
    nodes(node({ nodeid: '2', votes: '1' }, fence({ action: 'off' })), node({ nodeid: '1', votes: '1' })),
    cman({ two_node: '1', expected_votes: '1' }),
  ]);
  assert.deepEqual(convert(cluster(...after)), []);
});

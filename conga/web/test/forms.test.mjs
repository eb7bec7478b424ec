// The rules behind the forms and the start page, and their texts.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { cluster, edited, element, load } from './trees.mjs';

const model = await load('tree', 'start', 'switches', 'messages', 'search');
const json = (file) => JSON.parse(readFileSync(`src/${file}.json`, 'utf8'));
const templates = Object.keys({ ...json('zh/findings'), ...json('zh/drills') }).flatMap(
  (key) => /^message\.(.*)/.exec(key)?.[1] ?? [],
);

/** Elements in one line: names, values, and children in brackets. */
const outline = (elements) =>
  elements
    .map(
      ({ name, attributes, children }) =>
        [name, ...Object.values(attributes)].join(' ') + (children.length ? `(${outline(children)})` : ''),
    )
    .join(', ');

for (const [why, field, value, expected] of [
  ['a switch that is off by default is removed, not set to 0', {}, '1', [true, '1', '']],
  ['a switch shows its default', { preset: '1' }, '', [true, '1', '0']],
  ['a switch keeps the words of its attribute', { choices: ['on', 'off'], preset: 'on' }, 'off', [false, 'on', 'off']],
  ['agents read yes as on', { type: 'yes or no' }, 'yes', [true, '1', '']],
  ['false is no switch, since rgmanager can read it as on', { type: 'yes or no' }, 'false'],
  ['a default that varies is no switch', { preset: '1, or 0 with arbiter' }, ''],
  ['an inherited default is no switch', { traits: ['inherited'] }, ''],
  ['three states are no switch', { choices: ['on', 'strict', 'off'] }, ''],
]) {
  test(why, () => {
    const box = model.switchOf({ choices: ['1', '0'], preset: '', type: '', traits: [], ...field }, value);
    assert.deepEqual(box && Object.values(box), expected);
  });
}

for (const [text, found] of [
  ['ibm blade center', true],
  ['IBM刀片', true],
  ['机箱 ibm', true],
  ['ibm rsa', false],
]) {
  test(`searches for ${text}`, () => assert.equal(model.hasWords('IBM BladeCenter 刀片机箱', text), found));
}

for (const [message, values] of [
  ['clusternode "a" has no fence method', ['"a"']],
  ['fs "it has no {1}" has no device', ['fs "it has no {1}"', 'device']],
  ['set expected_votes="1"', []],
  ['last_node_standing has no effect with two_node: either node can already go on alone'],
  ['no clusternode at all'],
]) {
  test(`recognises or leaves: ${message}`, () => assert.deepEqual(model.recognise(message, templates)?.values, values));
}

test('no template hides another', () => {
  for (const template of templates) assert.equal(model.recognise(template, templates)?.template, template);
});

test('every label and its help are translated', () => {
  const chinese = json('zh/labels');
  for (const [key, [, kind]] of Object.entries(json('forms/labels'))) {
    const needed = /^fence_(?!daemon)/.test(key)
      ? [kind ?? 'label.' + key]
      : ['label.' + key, ...(key.includes('=') ? [] : ['help.' + key])];
    for (const one of needed) assert.match(chinese[one] ?? '', /\p{Script=Han}/u, one);
  }
});

test('the translated findings are still worded so in the sources', () => {
  const sources = ['common', 'tools']
    .flatMap((folder) => readdirSync('../../' + folder).map((module) => `${folder}/${module}`))
    .concat('client', 'rgmanager', 'conga')
    .map((module) => `../../${module}/src/main/java/`)
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((file) => folder + file))
    .filter((file) => file.endsWith('.java'))
    .map((file) => readFileSync(file, 'utf8').replace(/"\s+\+ "|\\(?=")/g, ''))
    .join();
  const phrases = templates
    .filter((template) => !template.includes('exit status'))
    .flatMap(model.fixedParts)
    .flatMap((part) => part.split(/ is not |: |no service\.$| (?:device|on) $/));
  assert.deepEqual(
    phrases.filter((phrase) => !sources.includes(phrase)),
    [],
    'reword them in src/zh/findings.json or drills.json',
  );
});

test('three nodes get the missing sections, and no two-node mode', () => {
  const after = edited([], (root) => model.startCluster(root, ['a', 'b', 'c'], { name: 'x', transport: 'udpu' }));
  assert.equal(outline(after), 'clusternodes(clusternode a 1 1, clusternode b 2 1, clusternode c 3 1), cman udpu');
});

for (const [why, agent, wiring, expected] of [
  [
    'a management board is a device of its own',
    'fence_ilo',
    { address: { ip: 'h' }, use: {} },
    'clusternodes(clusternode a(fence(method 1(device d-a)))), fence_daemon, fencedevices(fencedevice d-a fence_ilo h)',
  ],
  [
    'reservations need unfencing',
    'fence_scsi',
    { use: { key: '7' } },
    'clusternodes(clusternode a(fence(method 1(device d 7)), unfence(device d 7 on))), fence_daemon, fencedevices(fencedevice d fence_scsi)',
  ],
]) {
  test(why, () => {
    const after = edited([element('clusternodes', {}, element('clusternode', { name: 'a' }))], (root) =>
      model.startFencing(root, { name: 'd', agent }, [{ node: model.nodesOf(root)[0], ...wiring }], {}),
    );
    assert.equal(outline(after), expected);
  });
}

test('a first service nests its parts, and uses a resource that exists', () => {
  const rm = element('rm', {}, element('resources', {}, element('ip', { address: '::2' })));
  const values = { name: 's', address: '::2', monitor_link: '1', device: '/d', mountpoint: '/m', program: 'u' };
  assert.equal(
    outline(edited([rm], (root) => model.startService(root, values, []))),
    'rm(resources(ip ::2, fs s /d /m, systemd u u), service s 1(fs s(ip ::2(systemd u))))',
  );
});

test('what is below a removed resource takes its place, unless it is to go too', () => {
  const use = (...below) => element('fs', { ref: 'd' }, ...below);
  const script = (name, ...below) => element('script', { name }, ...below);
  const rm = element(
    'rm',
    {},
    element(
      'service',
      {},
      use(element('action'), script('a', script('b')), use(script('c'), script('d')), script('e')),
      script('f'),
    ),
    element('resources', {}, element('fs', { name: 'd' })),
    element('service', {}, use(script('g'))),
  );
  const after = (keep) => outline(edited([rm], (root) => model.removeElement(model.resourcesOf(root)[0], keep)));
  assert.equal(
    model
      .nestedResources(model.resourcesOf(cluster(rm))[0])
      .map(model.nameOf)
      .join(''),
    'abcdeg',
  );
  assert.equal(
    after(true),
    'rm(service(script a(script b), script c, script d, script e, script f), resources, service(script g))',
  );
  assert.equal(after(false), 'rm(service(script f), resources, service)');
  assert.deepEqual(model.nestedResources(model.servicesOf(cluster(rm))[0]), []);
});

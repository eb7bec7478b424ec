// Loads files of src/model, and builds and edits trees for their tests.
import { buildSync } from 'esbuild';

export function load(...names) {
  const contents = names.map((name) => `export * from './${name}';`).join('');
  const [bundle] = buildSync({
    stdin: { contents, resolveDir: 'src/model' },
    bundle: true,
    format: 'esm',
    write: false,
  }).outputFiles;
  return import('data:text/javascript,' + encodeURIComponent(bundle.text));
}

const { connectTree } = await load('tree');

export const element = (name, attributes = {}, ...children) => ({ name, attributes: { ...attributes }, children });

export function cluster(...children) {
  const root = element('cluster', {}, ...structuredClone(children));
  connectTree(root, []);
  return root;
}

/** Applies edits as the server does. */
export function edited(children, editsOf) {
  const root = { children: structuredClone(children) };
  const at = (path) => path.reduce((one, index) => one.children[index], root);
  const filled = (attributes) => Object.fromEntries(Object.entries(attributes).filter(([, value]) => value));
  for (const { op, path, name, attributes, to } of editsOf(cluster(...children))) {
    if (op === 'set') at(path).attributes = filled({ ...at(path).attributes, ...attributes });
    if (op === 'add') at(path).children.push(element(name, filled(attributes)));
    if (op === 'move') {
      const [moved, siblings] = [at(path), at(path.slice(0, -1)).children];
      at(to.slice(0, -1)).children.splice(to.at(-1), 0, { ...moved });
      siblings.splice(siblings.indexOf(moved), 1);
    }
    if (op === 'remove') at(path.slice(0, -1)).children.splice(path.at(-1), 1);
  }
  return root.children;
}

// Builds the committed bundle. Fails if a text has no Chinese translation or the scripts exceed their budget.
import { build } from 'esbuild';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { gzipSync } from 'node:zlib';

const OUT = '../src/main/resources/console';
const FIRST_PAGE_BYTES = 60_000;
const read = (file) => readFileSync(file, 'utf8');

function fail(message) {
  console.error(message);
  process.exitCode = 1;
}

rmSync(OUT, { recursive: true, force: true });
const { metafile } = await build({
  entryPoints: ['src/main.tsx', 'src/styles/console.css'],
  outdir: `${OUT}/assets`,
  entryNames: '[name]-[hash]',
  bundle: true,
  splitting: true,
  minify: true,
  format: 'esm',
  target: 'es2022',
  charset: 'utf8',
  metafile: true,
});
const output = (entry) => Object.keys(metafile.outputs).find((file) => metafile.outputs[file].entryPoint === entry);
const main = output('src/main.tsx');
writeFileSync(
  `${OUT}/index.html`,
  read('src/index.html')
    .replace('{script}', basename(main))
    .replace('{styles}', basename(output('src/styles/console.css'))),
);

const libraries = new Set(
  Object.keys(metafile.inputs).flatMap((file) => file.match(/^node_modules\/(?:@.+?\/)?[^/]+/) ?? []),
);
writeFileSync(
  `${OUT}/LICENSES.txt`,
  [...libraries]
    .sort()
    .map((path) => `${path.replace('node_modules/', '')}\n\n${read(`${path}/LICENSE`)}`)
    .join('\n'),
);

const shared = metafile.outputs[main].imports.filter((one) => one.kind === 'import-statement').map((one) => one.path);
const bytes = [main, ...shared].reduce((sum, file) => sum + gzipSync(read(file)).length, 0);
console.log(`Script of the first page: ${bytes} bytes with gzip`);
if (bytes > FIRST_PAGE_BYTES) fail(`The budget is ${FIRST_PAGE_BYTES} bytes.`);

const subjects = readdirSync('src/zh').filter((file) => file.endsWith('.json'));
const chinese = {};
for (const [text, translation] of subjects.flatMap((file) => Object.entries(JSON.parse(read(`src/zh/${file}`))))) {
  if (chinese[text]) fail(`src/zh/ has this twice: ${text}`);
  chinese[text] = translation;
}
const texts = readdirSync('src', { recursive: true })
  .filter((file) => /\.tsx?$/.test(file))
  .flatMap((file) => [...read(`src/${file}`).matchAll(/\bt\(\s*'([^']+)'/g)].map((match) => match[1]));
for (const text of new Set(texts)) {
  if (!chinese[text]) fail(`src/zh/ lacks: ${text}`);
}

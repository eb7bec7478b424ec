// Generates src/api-types.ts from the API's description, so that tsc checks the pages against it.
import { compile } from 'json-schema-to-typescript';
import { readFileSync, writeFileSync } from 'node:fs';

const read = (file) => readFileSync(file, 'utf8');
// A description beside a reference would make a second type of the same shape.
const { schemas } = JSON.parse(read('../../docs/openapi.json'), (_, value) =>
  value?.$ref ? { $ref: value.$ref.replace('components/schemas', '$defs') } : value,
).components;

// The description requires no field, because requests may leave any out. Answers always have all.
for (const schema of Object.values(schemas)) schema.required = Object.keys(schema.properties);

const properties = Object.fromEntries(Object.keys(schemas).map((name) => [name, { $ref: '#/$defs/' + name }]));
writeFileSync(
  'src/api-types.ts',
  await compile({ type: 'object', properties, $defs: schemas }, 'Schemas', {
    additionalProperties: false,
    bannerComment: '// Generated from docs/openapi.json by api-types.mjs. Do not edit.',
    format: false,
  }),
);

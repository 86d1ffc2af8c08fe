import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { subjects } from './cells.ts';

const apps = fileURLToPath(new URL('../../../../apps', import.meta.url));
/** The commands that are not services. Any other app counts as one. */
const tools = new Set(['bench', 'playground', 'sim']);

test('every service has a description', () => {
  const examples = readdirSync(join(apps, 'examples/service'))
    .filter((name) => name.endsWith('.mjs'))
    .map((name) => join(apps, 'examples/service', name));
  const services = readdirSync(apps, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !tools.has(entry.name) && entry.name !== 'examples')
    .flatMap(({ name }) => {
      const { bin = { [name]: '' } } = JSON.parse(readFileSync(join(apps, name, 'package.json'), 'utf8'));
      return Object.values<string>(bin).map((path) => join(apps, name, path));
    });
  const described = subjects.map(({ launch }) => launch.program).filter((program) => program.startsWith(apps));
  expect(new Set(described)).toEqual(new Set([...services, ...examples]));
});

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const folder = new URL('../', import.meta.url);
const pages = ['embedding', 'feature-flags', 'spaces'].map((name) =>
  readFileSync(new URL(`../../docs/guides/${name}.md`, folder), 'utf8'),
);
// demo.mjs is not an example: "npm run demo" starts it. A service imports parts.config.mjs.
const programs = readdirSync(folder).filter((file) => file.endsWith('.mjs') && !['demo.mjs', 'parts.config.mjs'].includes(file));

test.each(programs)('%s starts with its command, and a guide has that command', (file) => {
  const text = readFileSync(new URL(file, folder), 'utf8');
  const [command = ''] = /(?<=^\/\/ {3})node apps\/examples\/\S+ [\w-]+/mu.exec(text) ?? [];
  expect(command).toMatch(/^node apps\/examples\/(?:start|client)\.mjs /u);
  expect(pages.join('')).toContain(command);
});

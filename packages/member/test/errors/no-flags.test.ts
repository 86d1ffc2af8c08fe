import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { adviceFor } from '@quorate/runtime/internal';

const packages = new URL('../../../', import.meta.url);
// Node's own flags apply to a program that embeds a member too.
const commandLine = /(?<![\w\])-]|NODE_OPTIONS=|Node without )--(?!this|allow-net)[a-z]{3}|etcdctl/u;

/** Returns the lines of code, without comments, in which a package mentions a flag or etcdctl. */
function adviceIn(name: string): string[] {
  const sources = new URL(`${name}/src/`, packages);
  return readdirSync(sources, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts') && !/^generated|member-advice/u.test(path))
    .flatMap((path) => readFileSync(new URL(path, sources), 'utf8').split('\n'))
    .filter((line) => !/^\s*(?:\/\/|\/?\*)/u.test(line) && /['`]/u.test(line) && commandLine.test(line));
}

test('no text that can reach an embedded member advises a flag or etcdctl', () => {
  const parts = readdirSync(packages).filter((name) => !['server', 'simulator', 'testing'].includes(name));
  expect(parts.flatMap(adviceIn)).toEqual([]);
  expect(adviceIn('server').length).toBeGreaterThan(10);
});

test.each(['operator', 'member', 'node'] as const)('only the advice for an operator names flags: %s', (audience) => {
  const texts = Object.values(adviceFor(audience)).map((entry) => (typeof entry === 'string' ? entry : entry(7 as never)));
  expect(texts.some((text) => commandLine.test(text))).toBe(audience === 'operator');
});

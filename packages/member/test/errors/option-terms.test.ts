import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { inOptionTerms } from '../../src/errors/option-terms.ts';

const packages = new URL('../../../', import.meta.url);
// Node's own flags apply to a program that embeds a member too.
const commandLine = /(?<![\w\])-]|NODE_OPTIONS=|Node without )--(?!this|allow-net)[a-z]{3}|etcdctl/u;

/** Returns the lines of code, without comments, in which a package mentions a flag or etcdctl. */
function adviceIn(name: string): string[] {
  const sources = new URL(`${name}/src/`, packages);
  return readdirSync(sources, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts') && !/^generated|option-terms/u.test(path))
    .flatMap((path) => readFileSync(new URL(path, sources), 'utf8').split('\n'))
    .filter((line) => !/^\s*(?:\/\/|\/?\*)/u.test(line) && /['`]/u.test(line) && commandLine.test(line));
}

test('no text that can reach an embedded member advises a flag or etcdctl', () => {
  const parts = readdirSync(packages).filter((name) => !['server', 'simulator', 'testing'].includes(name));
  const advice = parts.flatMap(adviceIn);
  expect(advice.length).toBeGreaterThan(10);
  expect(advice.map(inOptionTerms).filter((line) => commandLine.test(line))).toEqual([]);
});

test('a path that looks like a flag is left alone', () => {
  expect(inOptionTerms('/srv/my--data-dir/n1--name is locked. Correct --data-dir.')).toBe(
    '/srv/my--data-dir/n1--name is locked. Correct the option "directory".',
  );
});

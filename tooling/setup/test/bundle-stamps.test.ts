import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { bundleOutdated } from '../bundle-stamps.mjs';

const source = 'packages/raft/src/index.ts';
const output = 'apps/kv/dist/bundle/main.js';
let tree = '';

function change(path: string): void {
  mkdirSync(dirname(join(tree, path)), { recursive: true });
  appendFileSync(join(tree, path), 'more');
}

async function bundles(meanwhile = () => {}): Promise<boolean> {
  let hasBundled = false;
  await bundleOutdated(tree, ['apps/kv'], async () => {
    change(output);
    meanwhile();
    hasBundled = true;
  });
  return hasBundled;
}

beforeEach(async () => {
  tree = mkdtempSync(join(tmpdir(), 'quorate-stamps-'));
  change(source);
  await bundles();
});
afterEach(() => rmSync(tree, { recursive: true, force: true }));

test.each([
  source,
  output,
  'packages/raft/dist/index.js',
  'apps/kv/web/index.html',
  'tooling/setup/compile.mjs',
  'pnpm-lock.yaml',
])('bundles once after a change to %s', async (path) => {
  change(path);
  expect([await bundles(), await bundles()]).toEqual([true, false]);
});

test.each([source, output])('bundles after %s is deleted', async (path) => {
  rmSync(join(tree, path));
  expect(await bundles()).toBe(true);
});

test.each(['apps/kv/test/a.test.ts', 'apps/kv/.turbo/log', 'apps/lock/dist/bundle/main.js'])('ignores %s', async (path) => {
  change(path);
  expect(await bundles()).toBe(false);
});

test('bundles again after a failure, and after a change during the run', async () => {
  change(source);
  await expect(bundles(() => expect.unreachable('broken'))).rejects.toThrow('broken');
  expect([await bundles(() => change(source)), await bundles()]).toEqual([true, true]);
});

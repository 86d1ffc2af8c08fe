import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { callEngine } from '../../src/engine/call-engine.ts';
import { defineState } from '../../src/index.ts';
import { isStackOverflow } from '../../src/state/memory/stack-trial.ts';
import { Deployed } from '../fixtures/deploys.ts';

it('an error of another realm is described like any other', async () => {
  const fail = runInNewContext('() => null.total') as () => void;
  const cluster = await new Deployed({ state: defineState({ name: 'c', initial: {}, mutations: { fail } }) }).start();
  await expect(cluster.send('a', { type: 'fail' })).rejects.toThrow('changed nothing: TypeError: Cannot read');
});

it('a stack overflow in another realm is recognized', () => {
  expect(isStackOverflow(runInNewContext('const f = () => 1 + f(); try { f(); } catch (error) { error; }'))).toBe(true);
});

it("an engine's rejected promise of another realm becomes the result of its call", async () => {
  const open = runInNewContext('async () => { throw new Error("no disk"); }') as () => unknown;
  expect(await new Promise((resolve) => callEngine(open, resolve))).toMatchObject({ text: expect.stringContaining('no disk') });
});

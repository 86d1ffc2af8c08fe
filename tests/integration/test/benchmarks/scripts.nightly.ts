import { execFile } from 'node:child_process';
import { expect, test } from 'vitest';
import { root } from '../../../../tooling/setup/repository.mjs';
import { scripts } from './scripts.ts';

// The first run of a script may install its rival.
const timeoutMs = 600_000;

test.for(Object.entries(scripts))('%s runs to its end', { timeout: timeoutMs }, async ([path, run], { signal }) => {
  const rival = run.rival === undefined ? [] : [await run.rival()];
  const node = (await run.node?.()) ?? process.execPath;
  const words = [...(run.nodeFlags ?? []), path, ...rival, ...(run.args?.split(' ') ?? [])];
  const { error, output } = await new Promise<{ error: Error | null; output: string }>((resolve) => {
    execFile(node, words, { cwd: root, signal }, (failure, stdout) => resolve({ error: failure, output: stdout }));
  });
  expect(error, output).toBeNull();
});

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { follow } from '../walkthroughs.mjs';

function problemOf(...steps: { script: string; output?: string }[]): Promise<string | undefined> {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-walkthrough-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return follow(steps, directory, 'steps.sh');
}

test('steps share a shell, and only the output that the page shows is compared', async () => {
  expect(
    await problemOf({ script: 'word=hello; echo anything\n' }, { script: 'echo $word\n', output: 'hello\n' }),
  ).toBeUndefined();
});

test('a step that prints something else is named with both outputs', async () => {
  expect(await problemOf({ script: 'echo 1\n', output: '1\n' }, { script: 'echo 2\n', output: '3\n' })).toBe(
    'echo 2\nprinted:\n2\ninstead of:\n3\n',
  );
});

test('a command that fails ends the walkthrough, even within a pipeline', async () => {
  const problem = await problemOf({ script: '(echo refused; exit 1) | cat\n' }, { script: 'echo continued\n' });
  expect(problem).toContain('refused');
  expect(problem).not.toContain('continued');
});

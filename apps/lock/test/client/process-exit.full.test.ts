import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';

const built = new URL('../../dist/client/index.js', import.meta.url);
let listeners: TestListeners;
let child: ChildProcess | undefined;

beforeEach(async () => {
  listeners = await openTestListeners(1);
});
afterEach(async () => {
  child?.kill();
  await listeners.close();
});

/** Runs a script that never closes its client, until it ends by itself. `later` runs only if something else keeps it alive. */
async function outputOf(script: string, options = ''): Promise<string> {
  const source = `import { lockClient } from '${built.href}';
    const client = lockClient({ endpoints: ['${listeners.urls[0]}'], ttlMs: 60_000, ${options} });
    const later = (run) => setTimeout(run, 300).unref();
    ${script}`;
  const started = spawn(process.execPath, ['--input-type=module', '-e', source], { stdio: ['ignore', 'pipe', 'inherit'] });
  child = started;
  let output = '';
  started.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  expect(await once(started, 'close')).toEqual([0, null]);
  return output.trim();
}

test('a script lives as long as it holds a lock or a leadership, and then ends', async () => {
  const script = `const lock = await client.acquire('a');
    const leadership = await client.campaign('b');
    later(async () => {
      console.log(await lock.release());
      later(async () => console.log(await leadership.resign()));
    });`;
  expect(await outputOf(script)).toBe('true\ntrue');
});

test('a script lives while it waits for an unreachable service, and ends when it gives up', async () => {
  const script = `const waiting = new AbortController();
    later(() => waiting.abort());
    await client.acquire('a', { signal: waiting.signal }).catch((error) => console.log(error.code));`;
  expect(await outputOf(script, "fetch: () => Promise.reject(new Error('down'))")).toBe('E_ABORTED');
});

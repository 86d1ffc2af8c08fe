import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

/** A module hook that fails the first import of the ZeroMQ transport, as if the package were installed only afterwards. */
const missingOnce = `let isMissing = true;
export function resolve(name, context, next) {
  if (name !== '@quorate/transport-zeromq' || !isMissing) return next(name, context);
  isMissing = false;
  throw new Error('not here');
}`;

// The test needs its own process, because Node caches an import that has succeeded.
test('reports a transport whose package is not installed, and still loads the others', () => {
  const program = `
    import { registerHooks } from 'node:module';
    registerHooks(await import(${JSON.stringify(`data:text/javascript,${encodeURIComponent(missingOnce)}`)}));
    const { loadTransport } = await import(${JSON.stringify(new URL('../../dist/service/index.js', import.meta.url))});
    for (const name of ['zeromq', 'tcp', 'zeromq']) {
      const { code, exit, text, delivery } = await loadTransport(name, { listen: [], maxFrameBytes: 4194304 });
      console.log(JSON.stringify({ code, exit, text, delivery }));
    }`;
  const lines = execFileSync(process.execPath, ['--input-type=module', '--eval', program], { encoding: 'utf8' })
    .trim()
    .split('\n');
  expect(lines.map((line) => JSON.parse(line) as unknown)).toEqual([
    { code: 'E_TRANSPORT', exit: 78, text: 'the transport zeromq cannot be loaded here (not here). Use the transport tcp.' },
    { delivery: 'fifo' },
    { delivery: 'fifo' },
  ]);
});

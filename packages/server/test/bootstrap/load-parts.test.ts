import { advised } from '@quorate/runtime/internal';
import { expect, test } from 'vitest';
import { loadTransport, transportNames, unloadable } from '../../src/bootstrap/load-parts.ts';

const options = { listen: ['tcp://127.0.0.1:0'], maxFrameBytes: 4_194_304 };

test.each(transportNames)('loads the transport %s by name', async (name) => {
  expect(await loadTransport(name, options)).toMatchObject({ delivery: 'fifo', ...(name !== 'memory' && { addresses: [] }) });
});

test.each([
  [
    "Cannot find package '@quorate/transport-zeromq'\nimported from somewhere",
    'Install the package @quorate/transport-zeromq, or use',
  ],
  ["Cannot find module 'cmake-ts/build/loader'", 'Install the package zeromq again (in a checkout: npm run build), or use'],
  ["Cannot find package 'zeromq' imported from somewhere", 'Install the package zeromq, or use'],
  ['No native build was found for this platform', 'Use'],
])('gives advice for: %s', (reason, advice) => {
  const { text } = advised(unloadable('zeromq', new Error(reason)), 'operator');
  expect(text).toBe(`the transport zeromq cannot be loaded here (${reason.split('\n')[0]}). ${advice} --transport tcp.`);
});

test('does not mistake invalid options for a missing transport', async () => {
  await expect(loadTransport('zeromq', { ...options, maxFrameBytes: 1 })).rejects.toMatchObject({ code: 'E_USAGE' });
});

test('refuses an unknown name', async () => {
  expect(await loadTransport('smoke', options)).toMatchObject({ code: 'E_TRANSPORT', exit: 78 });
});

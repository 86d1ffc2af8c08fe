import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { performance } from 'node:perf_hooks';
import { setImmediate as nextIteration } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeHost } from '../src/node/node-host.ts';

function stoppedClock(): { ms: number } {
  const clock = { ms: 1000 };
  const spy = vi.spyOn(performance, 'now').mockImplementation(() => clock.ms);
  onTestFinished(() => spy.mockRestore());
  return clock;
}

test('a burst of connections is accepted within a few long turns', async () => {
  const clock = stoppedClock();
  const host = nodeHost();
  let accepted = 0;
  const server = createServer(() => (accepted += 1)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const clients = Array.from({ length: 100 }, () => connect((server.address() as AddressInfo).port, '127.0.0.1'));
  onTestFinished(() => {
    for (const client of clients) client.destroy();
    server.close();
  });
  let busyTurns = 0;
  for (let before = 0; before < clients.length; before = accepted) {
    clock.ms += 30;
    await new Promise<void>((resolve) => host.endOfTurn(resolve));
    if (accepted > before) busyTurns += 1;
  }
  expect(busyTurns).toBeLessThan(25);
});

/** Returns by how many iterations of 1 ms a turn is put off, if the first `connections` iterations each accept one. */
async function delayOfTurn(sincePreviousMs: number, connections: number): Promise<number> {
  const clock = stoppedClock();
  const host = nodeHost();
  clock.ms += 500;
  await new Promise<void>((resolve) => host.endOfTurn(resolve));
  const beganMs = (clock.ms += sincePreviousMs);
  const turn = { ranMs: Number.NaN };
  host.endOfTurn(() => (turn.ranMs = clock.ms));
  for (let i = 0; Number.isNaN(turn.ranMs); i++) {
    if (i < connections) channel('net.server.socket').publish({});
    await nextIteration();
    clock.ms += 1;
  }
  return turn.ranMs - beganMs;
}

test.for([
  ['not at all without a new connection', 100, 0, 0],
  ['until an iteration brings no connection', 100, 3, 3],
  ['for no longer than the time since the previous turn', 5, Infinity, 5],
  ['for no longer than 20 ms', 100, Infinity, 20],
] as const)('a turn is put off %s', async ([, sincePreviousMs, connections, delayMs]) => {
  expect(await delayOfTurn(sincePreviousMs, connections)).toBe(delayMs);
});

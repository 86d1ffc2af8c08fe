import { test } from 'vitest';
import { protocolNames } from '../../src/protocols.ts';
import { runSubscribers } from '../fixtures/subscribers.ts';

test.each(protocolNames)('%s: streams resume and timers run under all faults', { timeout: 600_000 }, async (protocol) => {
  for (let seed = 5; seed <= 60; seed++) await runSubscribers(protocol, seed);
});

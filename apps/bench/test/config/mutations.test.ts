import { fileURLToPath } from 'node:url';
import type { StateMachine } from '@quorate/interface';
import { expect, test } from 'vitest';
import { describeSystems } from '../../src/config/describe-config.ts';
import { runFault } from '../../src/studies/faults/fault-run.ts';
import { withLoad } from '../../src/studies/virtual/simulated-load.ts';
import { simulatedParts } from '../../src/studies/virtual/simulated-parts.ts';

const config = fileURLToPath(new URL('../fixtures/configs/mutations.config.mjs', import.meta.url));

test('mutations that are random and throw run in virtual time, through a burst and a failover', async () => {
  const [system = expect.unreachable()] = describeSystems({ raft: {} });
  const times = { electionTimeoutMs: 100, heartbeatMs: 10 };
  const { of: parts } = await simulatedParts(system, 3, times);
  const described = { workload: 'dice', own: { config, text: '', readShare: 0 }, sizes: { keyBytes: 8, valueBytes: 8, keys: 1 } };
  const steps = [
    [0, 'burst'],
    [300, 'kill', 'leader'],
  ] as const;
  const { figures } = await withLoad(described, 1, (load) =>
    runFault({ parts, voters: 3, seed: 1, delayMs: 1, ...times }, { load, steps }, 100),
  );
  expect(figures.elections).toBe(1);
  expect(figures.pauseMs).toBeLessThan(300);
});

test('the writes that prepare a workload are applied before its operations', async () => {
  const [system = expect.unreachable()] = describeSystems({ raft: {} });
  const times = { electionTimeoutMs: 100, heartbeatMs: 10 };
  const { of: parts } = await simulatedParts(system, 3, times);
  const applied = new Set<number | undefined>();
  const stateMachine = (): StateMachine => ({
    name: 'kinds',
    version: 1,
    apply: (command) => void applied.add(command[0]),
    query: (request) => request,
    snapshot: () => ({ next: () => undefined, close() {} }),
    restore: () => ({ write() {}, finish() {} }),
  });
  const [first, later] = [1, 2].map((kind) => ({ body: Uint8Array.of(kind), isRead: false }));
  const load = { stateMachine, prepare: () => [first!], operation: () => later! };
  runFault({ parts, voters: 3, seed: 1, delayMs: 1, ...times }, { load, steps: [] }, 100);
  expect([...applied]).toEqual([1, 2]);
});

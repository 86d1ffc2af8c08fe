import { fileURLToPath } from 'node:url';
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

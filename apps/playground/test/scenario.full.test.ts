import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runScenario } from '../src/scenario/run-scenario.ts';
import { defaultScenario, faultTable, scenarioProblem, targets } from '../src/scenario/scenario.ts';
import type { FaultName } from '../src/scenario/scenario.ts';
import { protocols, Run } from './fixtures/runs.ts';

const fault = fc.constantFrom(...(Object.keys(faultTable) as FaultName[])).chain((name) =>
  fc.record({
    atMs: fc.integer({ min: 0, max: 4000 }),
    name: fc.constant(name),
    targets: fc.shuffledSubarray([...targets], { minLength: faultTable[name].min, maxLength: faultTable[name].max }),
  }),
);

const scenarios = fc
  .record({
    members: fc.integer({ min: 3, max: 7 }),
    timeout: fc.constantFrom(50, 150, 400),
    delay: fc.constantFrom(1, 5, 20, 500),
    loss: fc.constantFrom(0, 0, 5, 50),
    regions: fc.integer({ min: 1, max: 3 }),
    seed: fc.nat(999_999_999),
    faults: fc.array(fault, { maxLength: 30, size: 'max' }),
  })
  .map(({ faults, ...rest }) => ({
    ...defaultScenario,
    ...rest,
    heartbeat: Math.max(20, rest.timeout / 5),
    seconds: 5,
    faults: faults.toSorted((a, b) => a.atMs - b.atMs),
  }));

test.each(protocols)('no settings or faults that the page allows make %s violate an invariant', async (protocol) => {
  await fc.assert(
    fc.property(scenarios, (scenario) => {
      expect(scenarioProblem(scenario)).toBeUndefined();
      const { violation, toMs } = runScenario(scenario, protocol);
      expect({ violation, toMs }).toEqual({ toMs: 5000 });
    }),
    { numRuns: Math.ceil((fc.readConfigureGlobal().numRuns ?? 100) / 10) },
  );
});

test('a recording of too many messages keeps its end, and the state at its new beginning', () => {
  // No link allows such a heartbeat interval, but seeds send as much.
  const scenario = { ...defaultScenario, members: 7, heartbeat: 1, delay: 1, requests: 20, seconds: 17 };
  const run = new Run({ ...scenario, faults: [{ atMs: 2000, name: 'cut', targets: ['n1', 'n2'] }] }, 'zab');
  const { fromMs, messages, droppedMessages, cuts } = run.recording;
  expect([droppedMessages, messages[0]?.atMs]).toEqual([100_000, fromMs]);
  expect(cuts).toMatchObject([{ atMs: 2000 }]);
  expect(run.holders(run.commit(fromMs) - 40, fromMs)).toHaveLength(7);
  expect(run.holders(1, fromMs)).toEqual([]);
  expect(run.leader(fromMs)).toBe(7);
});

import type { ConformanceCase } from '../conformance-case.ts';
import { expectEqual } from '../expectation.ts';
import { checkpointCases } from './checkpoint-cases.ts';
import type { DurableCase } from './durable-case.ts';
import type { DurableCapability, DurableHarness, DurableSubject } from './durable-subject.ts';
import { EngineDriver } from './engine-driver.ts';
import { transferCases } from './transfer-cases.ts';

/**
 * Returns the conformance cases for a `StateMachine` with `durable`: its checkpoints, exports, restores and pressure. Every case also
 * checks that each call completes once, and that the engine reports no failure.
 *
 * @example
 * ```ts
 * const cases = durableSuite({ open: openHarness, commands, queries });
 * const manifest = { keys: true, pressure: true, unknownData: true } as const;
 * for (const { title, skipped, run } of plan(cases, manifest)) test(title, { skip: skipped }, run);
 * ```
 */
export function durableSuite(subject: DurableSubject): readonly ConformanceCase<DurableCapability>[] {
  return [...checkpointCases, ...transferCases].map(({ name, needs = [], check }) => ({
    name,
    needs,
    run: () => runCase(subject, check),
  }));
}

async function runCase(subject: DurableSubject, check: DurableCase['check']): Promise<void> {
  const harnesses = new Set<DurableHarness>();
  const engines: EngineDriver[] = [];
  const create = async (beside?: EngineDriver, key = 'r1'): Promise<EngineDriver> => {
    const harness = beside?.harness ?? (await subject.open());
    harnesses.add(harness);
    const engine = new EngineDriver(subject, harness, key);
    engines.push(engine);
    return engine;
  };
  // Everything is released after a failure too, and the first failure is the one that explains the others.
  const errors: unknown[] = [];
  const attempt = (task: () => Promise<void>): Promise<unknown> => task().catch((error: unknown) => errors.push(error));
  await attempt(async () => check(await (await create()).open('empty'), create));
  for (const engine of engines) if (engine.isOpen) await attempt(() => engine.close());
  for (const harness of harnesses) await attempt(async () => harness.close());
  if (errors.length > 0) throw errors[0];
  for (const { broken } of engines) expectEqual(broken, [], 'callbacks follow the contract');
}

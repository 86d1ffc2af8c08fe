import type { ConformanceCase } from '../conformance-case.ts';
import { expectEqual } from '../expectation.ts';
import { checkpointCases } from './checkpoint-cases.ts';
import { crashCases } from './crash-cases.ts';
import type { DurableCase } from './durable-case.ts';
import type { DurableCapability, DurableHarness, DurableSubject } from './durable-subject.ts';
import { EngineDriver } from './engine-driver.ts';
import { transferCases } from './transfer-cases.ts';

/**
 * Returns the conformance cases for a `StateMachine` with `durable`: its checkpoints, exports, restores, pressure and crashes. Every case also
 * checks that each call completes once, and that the engine reports no failure.
 *
 * @example
 * ```ts
 * const cases = durableSuite({ open: openHarness, commands, queries });
 * const manifest = { keys: true, pressure: true, unknownData: true } as const;
 * for (const { title, skipped, run } of plan(cases, manifest)) test(title, { skip: skipped }, run);
 * ```
 */
export function durableSuite<Harness extends DurableHarness>(
  subject: DurableSubject<Harness>,
): readonly ConformanceCase<DurableCapability>[] {
  const caseOf = ({ name, needs = [], check }: DurableCase): ConformanceCase<DurableCapability> => ({
    name,
    needs,
    run: () => runCase(subject, check),
  });
  const skipped = { skipReason: () => 'the subject has no crash', run: () => Promise.resolve() };
  return [
    ...[...checkpointCases, ...transferCases].map(caseOf),
    ...crashCases.map((one) => ({ ...caseOf(one), ...(subject.crash === undefined && skipped) })),
  ];
}

async function runCase(subject: DurableSubject, check: DurableCase['check']): Promise<void> {
  const harnesses = new Set<DurableHarness>();
  const engines: EngineDriver[] = [];
  const create = async (beside?: Pick<EngineDriver, 'harness'>, key = 'r1'): Promise<EngineDriver> => {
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
  for (const harness of engines.flatMap(({ crashed }) => crashed)) harnesses.add(harness);
  for (const harness of harnesses) await attempt(async () => harness.close());
  if (errors.length > 0) throw errors[0];
  for (const { broken } of engines) expectEqual(broken, [], 'callbacks follow the contract');
}

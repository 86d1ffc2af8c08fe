import type { ConformanceCase } from '../conformance-case.ts';
import { expectThat } from '../expectation.ts';
import { applyCases } from './apply-cases.ts';
import { snapshotCases } from './snapshot-cases.ts';
import { stepCases } from './step-cases.ts';
import type { StateMachineCapability, StateMachineSubject } from './state-machine-subject.ts';

/**
 * Returns the conformance cases for a `StateMachine`. They check that it is deterministic and that a snapshot contains its whole
 * state. They fail for a state machine with `durable`, which `durableSuite` tests.
 *
 * @example
 * ```ts
 * const cases = stateMachineSuite({ create: () => new Counter(), commands, queries, malformed: [] });
 * const manifest = { events: 'a counter emits none', prepare: 'commands are replicated unchanged' };
 * for (const { title, skipped, run } of plan(cases, manifest)) test(title, { skip: skipped }, run);
 * ```
 */
export function stateMachineSuite(subject: StateMachineSubject): readonly ConformanceCase<StateMachineCapability>[] {
  return [...applyCases, ...stepCases, ...snapshotCases].map(({ name, needs, skipReason, check }) => ({
    name,
    needs,
    skipReason: () => skipReason?.(subject),
    // `run` is async so that a failed check rejects its promise instead of throwing synchronously.
    run: async () => {
      const advice = 'test a state on disk with durableSuite from @quorate/conformance/durable';
      expectThat(subject.create().durable === undefined, `the state machine has no durable; ${advice}`);
      check(subject);
    },
  }));
}

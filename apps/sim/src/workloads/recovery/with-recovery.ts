import { lockStateMachine } from '@quorate/lock/state-machine';
import type { CheckedWorkload } from '../workload.ts';
import { RecoveryFault } from './recovery-fault.ts';
import type { RecoveryKind, RecoverySetup } from './recovery-fault.ts';

/** The kind of recovery depends on the seed modulo 8, so it can be read off the seed in a report. */
const kinds: Readonly<Record<number, RecoveryKind>> = { 3: 'restore', 7: 'force' };

/** Returns the recovery with which the run of a seed ends, if any. */
export function recoveryOf(seed: number): RecoveryKind | undefined {
  return kinds[seed % 8];
}

/** Adds the loss and the recovery of the whole cluster to the end of a quarter of the lock service's runs. */
export function withRecovery(
  workload: CheckedWorkload,
  {
    scene,
    protocol,
    stateMachine = lockStateMachine,
  }: Pick<RecoverySetup, 'scene'> & { [K in 'protocol' | 'stateMachine']?: RecoverySetup[K] | undefined },
): CheckedWorkload {
  const kind = recoveryOf(scene.plan.seed);
  if (kind === undefined || protocol === undefined) return workload;
  const fault = new RecoveryFault({ scene, protocol, kind, stateMachine });
  scene.world.ledger.add({ applied: ({ id }, _command, stamp) => fault.applied(id, stamp) });
  const [check, marks] = [workload.check.bind(workload), workload.marks.bind(workload)];
  return Object.assign(workload, {
    check: () => {
      check();
      if (scene.world.ledger.violations.length > 0) return;
      for (const { process } of workload.clients) process.kill();
      fault.run();
    },
    marks: () => ({ ...marks(), ...fault.marks }),
  });
}

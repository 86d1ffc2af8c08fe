import { lockStateMachine } from '@quorate/lock/state-machine';
import { sessionKeyCommands } from '@quorate/lock/internal';
import type { LockStateMachine } from '@quorate/lock/state-machine';
import type { PresentedKey } from '@quorate/lock/internal';
import { LockWorkload } from '../workloads/lock/lock-workload.ts';
import { recoveryOf, withRecovery } from '../workloads/recovery/with-recovery.ts';
import { lockUnderTest } from '../services.ts';
import type { ServiceUnderTest } from '../service-under-test.ts';
import { busyLocks } from './decorate-machine.ts';
import type { KnownBug } from './injected-bug.ts';

/** The lock service, with a bug in the members of its recovered clusters. */
function recoveringWith(change: (machine: LockStateMachine) => Partial<LockStateMachine>): ServiceUnderTest {
  const stateMachine = (): LockStateMachine => {
    const machine = lockStateMachine();
    return Object.assign(machine, change(machine));
  };
  return {
    ...lockUnderTest,
    workload: (scene, protocol) => withRecovery(new LockWorkload(scene), { scene, protocol, stateMachine }),
  };
}

/** Blanks all session keys in a renewal. Other commands are returned unchanged. */
function withoutKeys(command: Uint8Array): Uint8Array {
  const [mark, kind] = sessionKeyCommands.keepAlive([]);
  if (command[0] !== mark || command[1] !== kind) return command;
  const view = new DataView(command.buffer, command.byteOffset, command.length);
  const keys: PresentedKey[] = [];
  // After the count, each entry holds a session id, a length-prefixed key and a renewal.
  for (let at = 6; at < command.length; at += 20 + view.getInt32(at + 8))
    keys.push({ session: Number(view.getBigInt64(at)), key: '', renewal: 0 });
  return sessionKeyCommands.keepAlive(keys);
}

const runs = { workload: 'lock', seconds: 1, change: busyLocks, plants: () => ({}) } as const;

/** Bugs that only show after the loss of a whole cluster. */
export const recoveryBugs: readonly KnownBug[] = [
  {
    ...runs,
    name: 'same-jump-twice',
    text: 'a restore advances the counters by a fixed amount, so restoring one backup twice repeats tokens',
    suits: (seed) => recoveryOf(seed) === 'restore',
    service: recoveringWith((machine) => {
      const apply = machine.apply.bind(machine);
      return { apply: (command, stamp, out) => apply(command, { ...stamp, wallMs: 0 }, out) };
    }),
  },
  {
    ...runs,
    name: 'forced-without-recovery',
    text: 'a forced new cluster keeps the sessions and counters of its lagging survivor',
    suits: (seed) => recoveryOf(seed) === 'force',
    service: recoveringWith(() => ({ recoveryCommand: () => ({ command: new Uint8Array(0), version: 3 }) })),
  },
  {
    ...runs,
    name: 'key-not-compared',
    text: 'a renewal does not check the session key, so a former owner renews the session of another client',
    suits: (seed) => recoveryOf(seed) !== undefined,
    service: recoveringWith((machine) => {
      const apply = machine.apply.bind(machine);
      return { apply: (command, stamp, out) => apply(withoutKeys(command), stamp, out) };
    }),
  },
];

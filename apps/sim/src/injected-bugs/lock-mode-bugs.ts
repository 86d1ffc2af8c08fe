import { LockMode } from '@quorate/codec-protobuf/lock';
import { busyLocks, decorateCommands } from './decorate-machine.ts';
import type { KnownBug } from './injected-bug.ts';

/** Readers hold a lock at the same time as a writer. */
const readersBesideWriter: KnownBug = {
  name: 'readers-beside-writer',
  workload: 'lock',
  text: 'every third exclusive acquire is granted as a shared one',
  plants: () => ({
    machine: (machine) =>
      decorateCommands(machine, (command, { ordinal }) => [
        command.kind === 'acquire' && command.mode === LockMode.EXCLUSIVE && command.delayMs === 0 && ordinal % 3 === 0
          ? { ...command, mode: LockMode.SHARED }
          : command,
      ]),
  }),
  seconds: 6,
  change: busyLocks,
};

/** A semaphore has one holder more than permits. */
const surplusPermit: KnownBug = {
  name: 'surplus-permit',
  workload: 'lock',
  text: 'a semaphore grants one permit more than it has',
  plants: () => ({
    machine: (machine) =>
      decorateCommands(machine, (command) => [
        command.kind === 'acquire' && command.mode === LockMode.PERMIT ? { ...command, permits: command.permits + 1 } : command,
      ]),
  }),
  seconds: 6,
  change: busyLocks,
};

/** A client entered the lock twice and left it once. It believes that it still holds the lock, but another client has it. */
const leftAtOnce: KnownBug = {
  name: 'left-at-once',
  workload: 'lock',
  text: 'a lock that was entered twice is free when it was left once',
  plants: () => ({
    machine: (machine) =>
      decorateCommands(machine, (command) =>
        command.kind === 'release' && command.request > 0 && command.lock !== 'delayed'
          ? [command, { ...command, request: 0 }]
          : [command],
      ),
  }),
  seconds: 6,
  change: busyLocks,
};

/** Higher than all request numbers that clients choose. */
const anotherRequest = 2 ** 40;

/** A client that repeats a request because it received no answer gets two grants. */
const retryRunsTwice: KnownBug = {
  name: 'retry-runs-twice',
  workload: 'lock',
  text: 'a retried request is treated as a new one',
  plants: () => ({
    machine: (machine) =>
      decorateCommands(machine, (command) => {
        if (command.kind !== 'acquire') return [command];
        const isFirst = new TextDecoder().decode(command.metadata).endsWith('attempt 1');
        return [isFirst ? command : { ...command, request: command.request + anotherRequest }];
      }),
  }),
  seconds: 6,
  change: busyLocks,
};

/**
 * When the leader of an election resigns, the next candidate is granted the leadership and loses it at once, but goes on waiting for it.
 */
const candidatePassedOver: KnownBug = {
  name: 'candidate-passed-over',
  workload: 'lock',
  text: 'the next candidate is skipped when the leader of an election resigns',
  plants: () => ({
    machine: (machine) =>
      decorateCommands(machine, (command) =>
        command.kind === 'release' && command.lock === 'election'
          ? [command, { kind: 'force-release', lock: command.lock, token: 0, noDelay: true, by: 'a bug', reason: '' }]
          : [command],
      ),
  }),
  seconds: 6,
  change: busyLocks,
};

/** Bugs in shared locks, semaphores, re-entrant locks, retries and elections. */
export const lockModeBugs: readonly KnownBug[] = [
  readersBesideWriter,
  surplusPermit,
  leftAtOnce,
  retryRunsTwice,
  candidatePassedOver,
];

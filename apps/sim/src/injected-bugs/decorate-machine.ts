import { lockCommandCodec, lockReplyCodec } from '@quorate/codec-protobuf/lock';
import type { LockCommand, LockReply } from '@quorate/codec-protobuf/lock';
import type { ApplySink, Stamp, StateMachine, Tenure } from '@quorate/interface';
import { decodeLockReply, lockStateMachine } from '@quorate/lock/state-machine';
import type { KnownBug } from './injected-bug.ts';
import { baselinePlan } from './baseline-plan.ts';

/** Changes a plan so that clients take locks constantly and there are no faults. Any violation then comes from the service. */
export const busyLocks: KnownBug['change'] = (plan) =>
  baselinePlan(plan, { workload: { clients: 6, operationsPerSecond: 200, keys: 6 }, nodeShare: 0, actions: [] });

/** Returns the state machine with some of its methods replaced. */
export function decorateMachine(machine: StateMachine, change: Partial<StateMachine>): StateMachine {
  return {
    name: machine.name,
    version: machine.version,
    apply: (command, stamp, out) => machine.apply(command, stamp, out),
    query: (request) => machine.query(request),
    ...(machine.duties === undefined ? {} : { duties: (tenure: Tenure | undefined) => machine.duties?.(tenure) }),
    snapshot: () => machine.snapshot(),
    restore: () => machine.restore(),
    ...change,
  };
}

/** Wraps a tenure so that its clock runs `rate` times as fast. */
export function withFastClock(tenure: Tenure, rate: number): Tenure {
  return {
    number: tenure.number,
    now: () => tenure.now() * rate,
    propose: (command) => tenure.propose(command),
    at: (deadlineMs, run) => tenure.at(deadlineMs / rate, run),
  };
}

/** Wraps the lock state machine so that `change` rewrites its replies. */
export function decorateReplies(machine: StateMachine, change: (reply: LockReply, stamp: Stamp) => LockReply): StateMachine {
  return decorateMachine(machine, {
    apply: (command, stamp, out) =>
      machine.apply(command, stamp, {
        awaited: out.awaited,
        emit: (event) => out.emit(event),
        reply: (bytes) => out.reply(lockReplyCodec.encode(change(decodeLockReply(bytes), stamp))),
      }),
  });
}

/**
 * Wraps the lock state machine so that `change` replaces each command with one or more others; the client gets the reply to the
 * first. The original machine still applies the original command, so that the ledger records it. A second machine applies the
 * changed commands, and provides the replies, leader tasks and snapshots.
 */
export function decorateCommands(
  machine: StateMachine,
  change: (command: LockCommand, stamp: Stamp) => readonly [LockCommand, ...LockCommand[]],
): StateMachine {
  const buggy = lockStateMachine();
  return decorateMachine(buggy, {
    apply: (bytes, stamp, out) => {
      machine.apply(bytes, stamp, discardingSink);
      const command = lockCommandCodec.decode(bytes);
      if (command === undefined) return buggy.apply(bytes, stamp, out);
      const [first, ...more] = change(command, stamp);
      buggy.apply(lockCommandCodec.encode(first), stamp, out);
      for (const one of more)
        buggy.apply(lockCommandCodec.encode(one), stamp, { ...discardingSink, emit: (event) => out.emit(event) });
    },
  });
}

const discardingSink: ApplySink = { awaited: false, reply: () => undefined, emit: () => undefined };

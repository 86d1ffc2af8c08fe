import { lockCommandCodec } from '@quorate/codec-protobuf/lock';
import type { Tenure } from '@quorate/interface';
import { refusalOf } from '@quorate/lock/state-machine';
import { busyLocks, decorateMachine, decorateReplies, withFastClock } from './decorate-machine.ts';
import type { KnownBug } from './injected-bug.ts';

/** A holder receives the token of another holder's grant: the resource cannot distinguish the two. */
const sharedTokens: KnownBug = {
  name: 'shared-tokens',
  workload: 'lock',
  text: 'every fourth grant is answered with the token of the previous grant',
  plants: () => ({
    machine: (machine) => {
      let before = 0;
      let grants = 0;
      return decorateReplies(machine, (reply) => {
        if (reply.kind !== 'granted') return reply;
        grants += 1;
        const token = grants % 4 === 0 && before > 0 ? before : reply.token;
        before = reply.token;
        return { ...reply, token };
      });
    },
  }),
  seconds: 6,
  change: busyLocks,
};

/** The leader's clock runs fast, so sessions expire before their TTL has passed. */
const hastyClock: KnownBug = {
  name: 'hasty-clock',
  workload: 'lock',
  text: 'the clock with which the leader expires sessions runs four times too fast',
  plants: () => ({
    machine: (machine) =>
      decorateMachine(machine, {
        duties: (tenure) => machine.duties?.(tenure === undefined ? undefined : withFastClock(tenure, 4)),
      }),
  }),
  seconds: 6,
  change: busyLocks,
};

/**
 * A lock stays taken forever after its holder's session expires. This violates only liveness: no client can get the lock again.
 */
const endlessDelay: KnownBug = {
  name: 'endless-delay',
  workload: 'lock',
  text: 'the leader never ends a lock delay',
  plants: () => ({
    machine: (machine) =>
      decorateMachine(machine, {
        duties: (tenure) => machine.duties?.(tenure === undefined ? undefined : forgetful(tenure)),
      }),
  }),
  seconds: 6,
  // Pause all clients until the end, so that their sessions expire and none of them force-releases the lock.
  change: (plan) => ({
    ...busyLocks(plan),
    actions: [0, 1, 2, 3, 4, 5].map((peer) => ({ atMs: 2500, kind: 'client-pause', member: 1, peer, forMs: 3500, amount: 0 })),
  }),
};

function forgetful(tenure: Tenure): Tenure {
  return {
    ...tenure,
    propose: (command) => {
      if (lockCommandCodec.decode(command)?.kind !== 'end-delay') tenure.propose(command);
    },
  };
}

/** A request that has to be refused is answered with a grant and a plausible token. */
const twoHolders: KnownBug = {
  name: 'two-holders',
  workload: 'lock',
  text: 'every third rejected acquire is answered as granted',
  plants: () => ({
    machine: (machine) => {
      let refusals = 0;
      return decorateReplies(machine, (reply, { ordinal }) => {
        if (reply.kind !== 'refused' || refusalOf(reply.code) !== 'E_LOCK_HELD') return reply;
        refusals += 1;
        return refusals % 3 === 0 ? { kind: 'granted', token: ordinal, count: 1 } : reply;
      });
    },
  }),
  seconds: 6,
  change: busyLocks,
};

/** Bugs of a lock service. */
export const lockBugs: readonly KnownBug[] = [sharedTokens, hastyClock, endlessDelay, twoHolders];

import { baseWorkload } from '../workloads/base-workload.ts';
import { kvUnderTest } from '../services.ts';
import { commitGate, hastyRead, sendGates } from './core-bugs.ts';
import { damageBugs } from './damage-bugs.ts';
import { engineBugs } from './engine-bugs.ts';
import { expectedInvariants } from './expected-invariants.ts';
import type { InjectedBug, KnownBug } from './injected-bug.ts';
import { forgottenCommand, kvBugs } from './kv-bugs.ts';
import { readBugs, workInVain } from './load-bugs.ts';
import { lockBugs } from './lock-bugs.ts';
import { lockModeBugs } from './lock-mode-bugs.ts';
import { mutationBugs } from './mutation-bugs.ts';
import { stoppedLeaderClock } from './stopped-leader-clock.ts';
import { recoveryBugs } from './recovery-bugs.ts';
import { scenarioBugs } from './scenario-bugs.ts';
import { doubleVote, durableEarly, keptTail } from './storage-bugs.ts';
import { incarnationsNotCompared, lostFrame, swappedFrames } from './transport-bugs.ts';
import { znodeBugs } from './znode-bugs.ts';
import { registered } from '../optional/registered.ts';

/** The range is wide, so that a change of timing only moves the seed that reveals a bug. */
const searchedSeeds = Array.from({ length: 200 }, (_, i) => i + 1);

const knownBugs: readonly KnownBug[] = [
  durableEarly,
  sendGates,
  commitGate,
  lostFrame,
  swappedFrames,
  forgottenCommand,
  hastyRead,
  keptTail,
  doubleVote,
  workInVain,
  incarnationsNotCompared,
  ...readBugs,
  ...kvBugs,
  ...scenarioBugs,
  stoppedLeaderClock,
  ...lockBugs,
  ...lockModeBugs,
  ...znodeBugs,
  ...recoveryBugs,
  ...registered.flatMap(({ bugs }) => bugs),
  ...damageBugs,
  ...engineBugs,
  ...mutationBugs,
];

/**
 * All known bugs that can be injected. `quorate-sim run` injects one of them first, and runs no seeds unless an invariant detects
 * it.
 */
export const injectedBugs: readonly InjectedBug[] = knownBugs.map(({ suits = () => true, ...bug }) => ({
  ...bug,
  seeds: searchedSeeds.filter(suits),
  invariants: expectedInvariants[bug.name] ?? [],
}));

/** Returns the injected bugs that apply to a protocol and a workload. */
export function injectedBugsFor(protocol: string, workload: string): readonly InjectedBug[] {
  return injectedBugs.filter(
    ({ workload: affected = kvUnderTest.name, harmlessUnder = [] }) =>
      affected === baseWorkload(workload) && !harmlessUnder.includes(protocol),
  );
}

/** Returns the bug that a run with this first seed injects. */
export function injectedBugFor(protocol: string, workload: string, firstSeed: number): InjectedBug {
  const bugs = injectedBugsFor(protocol, workload);
  return bugs[firstSeed % bugs.length] as InjectedBug;
}

/** Finds an injected bug by its name. */
export function injectedBugNamed(name: string): InjectedBug | undefined {
  return injectedBugs.find((bug) => bug.name === name);
}

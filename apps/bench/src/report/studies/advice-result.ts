/** The format identifier of the results of `advise`. */
export const adviceFormat = 'quorate-bench-advice/1';

/** How reads are served, from the strongest guarantee to the weakest. A `local` read goes to the nearest member. */
export const readMethods = ['read-index', 'lease', 'local'] as const;
export type ReadMethod = (typeof readMethods)[number];

/** For each client, the latency of a write, of a linearizable read at the leader and at the nearest member, and of a local read. */
export type OperationTimes = Readonly<Record<'write' | 'atLeader' | 'atNearest' | 'local', readonly number[]>>;

/** What the user asks for. Sites are positions in `names`. */
export interface Needs {
  readonly names: readonly string[];
  readonly roundTripsMs: readonly (readonly number[])[];
  /** The shares add up to 1. */
  readonly clients: readonly { readonly site: number; readonly share: number }[];
  /** Absent if the clients only write. */
  readonly reads?: { readonly share: number; readonly methods: readonly ReadMethod[] };
  readonly memberSites: readonly number[];
  readonly memberCounts: readonly number[];
  /** What may be lost at the same time: whole sites, and members besides. */
  readonly survive: { readonly sites: number; readonly members: number };
  /** The longest stall of the leader that must cause no election. */
  readonly stallMs: number;
}

/** A cluster size with its quorums, and how it serves reads if there are any. */
export interface Quorums {
  readonly members: number;
  readonly commit: number;
  /** The members that it takes both to elect a leader and to commit. */
  readonly needed: number;
  readonly reads?: ReadMethod;
}

/** The failure of some members. Members are positions in the placement. */
export interface Loss {
  readonly members: readonly number[];
  /** The preferred leader among the survivors. */
  readonly leader: number;
  /** The predicted mean latency of each client, once that member leads. */
  readonly clientMs: readonly number[];
}

/** Where a cluster runs, and what the round trips predict for it. */
export interface Setup extends Quorums {
  /** The site of each member, in the order in which they are preferred as the leader. */
  readonly placement: readonly number[];
  readonly clientMs: readonly number[];
  /** Of the losses to survive, the one that leaves the highest mean latency, and that among those that include the leader. */
  readonly worstLoss: Loss;
  readonly leaderLoss: Loss;
  /** How many sites, or else how many members, may fail, whichever they are. */
  readonly tolerates: { readonly sites: number; readonly members: number };
}

/** The simulated figures of one system with one timeout. */
export interface Simulated {
  readonly system: string;
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  readonly leaseMs?: number;
  /** Why it cannot be advised. The figures are then incomplete. */
  readonly failure?: string;
  readonly clientMs: readonly number[];
  /** Present if there are reads. */
  readonly operations?: { readonly predicted: OperationTimes; readonly simulated: OperationTimes };
  readonly afterLossMs: readonly number[];
  /** For each seed, the time from the loss of the leader until a write succeeds. */
  readonly pausesMs: readonly number[];
}

/** What a setup is best at. With `system`, it is the best for a system that can run none of the others, and likewise for a way to read. */
export type Goal = 'mean' | 'slowest' | 'after loss' | 'tolerance' | 'system' | ReadMethod;

/** One setup that is worth considering. */
export interface Advice {
  readonly goal: Goal;
  readonly setup: Setup;
  readonly simulated: readonly Simulated[];
  /** The lines of shell that start the store and that measure it, with the advised system. Absent if all systems failed. */
  readonly commands?: { readonly start: readonly string[]; readonly measure: readonly string[] };
}

/** The findings of `advise`. */
export interface AdviceFindings {
  readonly needs: Needs;
  readonly firstSeed: number;
  /** The number of combinations of placement and quorums that survive what they must. */
  readonly searched: number;
  readonly advice: readonly Advice[];
}

/** The mean of the clients' latencies, by their shares. */
export function meanOf({ clients }: Needs, clientMs: readonly number[]): number {
  return clients.reduce((sum, { share }, i) => sum + share * (clientMs[i] ?? Number.NaN), 0);
}

/** True if a time is shorter than another by enough to matter: 5 % and a millisecond. */
export function isClearlyBelow(ms: number, otherMs: number): boolean {
  return ms < otherMs * 0.95 && ms < otherMs - 1;
}

/** Names the members after their sites, with characters that need no quotes in a shell. */
export function memberNames({ names }: Needs, { placement }: Setup): readonly string[] {
  const words = placement.map((site) => (names[site] ?? '').toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['site']);
  const stems = words.map((parts) => parts.join('-').slice(0, 100));
  const countIn = (list: readonly string[], stem: string): number => list.filter((one) => one === stem).length;
  return stems.map((stem, i) => (countIn(stems, stem) === 1 ? stem : `${stem}.${countIn(stems.slice(0, i + 1), stem)}`));
}

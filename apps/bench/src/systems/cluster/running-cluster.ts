import type { ClientRoundTrips } from '../../measure/load/load-plan.ts';

/** The counters of one member since its start. A field is undefined if the product does not export it. */
export interface MemberCounters {
  readonly name: string;
  readonly leads: boolean;
  readonly cpuSeconds: number;
  readonly messagesByKind: Readonly<Record<string, number>> | undefined;
  readonly bytes: number | undefined;
  readonly syncs: number | undefined;
}

/** The times at which the current leader passed each stage of its election, in milliseconds since the Unix epoch. */
export interface Leadership {
  readonly leader: string;
  readonly suspectedAtMs: number | undefined;
  readonly electedAtMs: number | undefined;
  readonly readyAtMs: number | undefined;
}

/** Detects the faults of a cluster's parts. Each method rejects with a `Fault`. */
export interface Supervisor {
  /** Waits until all members are healthy, then runs `work`. Rejects as soon as a member exits or its event loop stays blocked. */
  during<T>(work: () => Promise<T>): Promise<T>;
  /** Checks that every member still commits and applies entries. */
  checkProgress(): Promise<void>;
  /** Kills all members, calls `stopLoad`, restarts them, and checks that no acknowledged write is missing. It ends the cluster's use. */
  checkDurability(stopLoad: () => Promise<void>): Promise<void>;
}

/** The running processes of one system under test. */
export interface RunningCluster {
  /** Present if the cluster may contain a user's parts. It is then ready only within `supervisor.during`. */
  readonly supervisor?: Supervisor;
  /** The members' URLs for the client protocol that the system uses. */
  readonly endpoints: readonly string[];
  /** The members' URLs for native clients, if they serve those beside `endpoints`. */
  readonly nativeEndpoints?: readonly string[];
  /** Returns the endpoints, with the leader's first. */
  leaderFirst(): Promise<readonly string[]>;
  /** Puts the current leader in its site, and returns where that leaves the clients. Absent or undefined without a distance. */
  placeLeader?(): Promise<ClientRoundTrips | undefined>;
  counters(): Promise<readonly MemberCounters[]>;
  /** Returns the process ids of the members that run on this machine. */
  pids(): readonly number[];
  /** Stops all members and removes their data. */
  close(): Promise<void>;
}

/** A cluster of `compare`, whose leader can be made to fail. */
export interface FailoverCluster extends RunningCluster {
  /** Returns undefined if there is no leader. */
  leadership(): Promise<Leadership | undefined>;
  /** Returns why the protocol cannot replace its leader, or undefined if it can. */
  whyNoFailover(): Promise<string | undefined>;
  /** Kills or pauses a member, and returns when the signal was sent, by this machine's clock. */
  signal(member: string, signal: 'SIGKILL' | 'SIGSTOP'): Promise<number>;
  /** Restarts a killed or paused member, and waits until it is healthy. */
  restart(member: string): Promise<void>;
}

/** Rotates the endpoints, so that the one at `position` comes first. */
export function startingAt(endpoints: readonly string[], position: number): readonly string[] {
  return [...endpoints.slice(position), ...endpoints.slice(0, position)];
}

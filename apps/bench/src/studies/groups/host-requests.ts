import type { Footprint, Usage } from '../../report/result/many-groups.ts';

/** What one of a cluster's three processes runs: a node with groups, or a plain member of each of several clusters. */
export interface HostPlan {
  readonly kind: 'nodes' | 'members';
  readonly protocol: string;
  readonly groups: number;
  /** The position of this process in each list of `ports`. */
  readonly position: number;
  /** The ports of the three nodes, or of each three members. */
  readonly ports: readonly (readonly number[])[];
  readonly directory: string;
  readonly commandBytes: number;
}

/** The requests that `host-process.ts` answers. Groups are given by their numbers, from 0. */
export interface HostRequests {
  open: { plan: HostPlan; answer: null };
  /** Creates the groups, if this is a node. */
  create: { plan: null; answer: null };
  /** Returns the groups that this process leads, and whether it leads the directory. */
  leads: { plan: null; answer: { readonly groups: readonly number[]; readonly directory: boolean } };
  /** Writes to each group until it succeeds, and returns the times of the successes on the wall clock. */
  writeOnce: { plan: { readonly groups: readonly number[]; readonly withinMs: number }; answer: readonly number[] };
  /** Keeps writes to random ones of the groups in flight for `ms`. */
  load: {
    plan: { readonly groups: readonly number[]; readonly inFlight: number; readonly ms: number; readonly seed: number };
    answer: null;
  };
  /** Returns the usage since the process started. */
  usage: { plan: null; answer: Usage };
  footprint: { plan: null; answer: Footprint };
}

import type { Footprint, Usage } from '../../report/result/many-groups.ts';
import type { Calls } from '../../report/result/shard-study.ts';

/** What one of a cluster's processes runs: a node with groups, or a plain member of each of several clusters. */
export interface HostPlan {
  readonly kind: 'nodes' | 'members';
  readonly protocol: string;
  readonly groups: number;
  /** The position of this process in each list of `ports`. */
  readonly position: number;
  /** The ports of the nodes, or of each three members. */
  readonly ports: readonly (readonly number[])[];
  readonly directory: string;
  readonly commandBytes: number;
  /** Present if the groups are the partitions of a space. */
  readonly space?: SpacePlan;
}

/** The size of a space, and the number of nodes that hold it. */
export interface SpacePlan {
  readonly accounts: number;
  readonly nodes: number;
}

/** The groups of a process, whether they are a node's, the partitions of a space, or plain members. */
export interface Hosted {
  create(): Promise<number>;
  /** Writes to the group or the account with this number. */
  write(target: number, isTransfer?: boolean): Promise<unknown>;
  /** Absent for a space, whose callers do not look for leaders. */
  leads?(): Promise<HostRequests['leads']['answer']>;
}

/** The requests that `host-process.ts` answers. Groups are given by their numbers, from 0. */
export interface HostRequests {
  open: { plan: HostPlan; answer: null };
  /** Creates the groups, if this is a node, or adds this node's share of the accounts. Returns the number of groups. */
  create: { plan: null; answer: number };
  /** Returns the groups that this process leads, and whether it leads the directory. */
  leads: { plan: null; answer: { readonly groups: readonly number[]; readonly directory: boolean } };
  /** Writes to each group until it succeeds, and returns the times of the successes on the wall clock. */
  writeOnce: { plan: { readonly groups: readonly number[]; readonly withinMs: number }; answer: readonly number[] };
  /** Keeps writes to random ones of the groups in flight for `ms`. In a space, `targets` is the number of accounts. */
  load: {
    plan: {
      readonly targets: readonly number[] | number;
      readonly isTransfer?: boolean;
      readonly inFlight: number;
      readonly ms: number;
      readonly seed: number;
    };
    answer: Calls;
  };
  /** Returns the usage since the process started. */
  usage: { plan: null; answer: Usage };
  footprint: { plan: null; answer: Footprint };
}

import type { EntryBatch, Index, Lane, MemberId, RoleChange } from '@quorate/interface';
import type { CoreMember } from '../group/core-member.ts';
import type { DiskContents } from '../group/model-disk.ts';

export const memberIds: readonly MemberId[] = [1, 2, 3];

/** One thing that happens to a member. */
export type Action<M> =
  | { readonly type: 'start' | 'sync' | 'wake' | 'propose' | 'timeout' | 'snapshot' }
  | { readonly type: 'linkUp' | 'linkDown' | 'transfer' | 'reconfigure'; readonly peer: MemberId }
  | { readonly type: 'receive'; readonly packet: Packet<M> }
  | { readonly type: 'read'; readonly from: 'leader' | 'quorum'; readonly acknowledged: Index }
  /** Ends a snapshot transfer. `applied` is the content of the snapshot, or undefined if the transfer fails. */
  | { readonly type: 'download'; readonly applied: readonly string[] | undefined };

/** A message between two members. Packets with the same `id` are equal. */
export interface Packet<M> {
  readonly id: number;
  readonly from: MemberId;
  readonly to: MemberId;
  readonly lane: Lane;
  readonly message: M;
  readonly entries: readonly EntryBatch[];
}

/** What survives a crash. Disks with the same `id` are equal. */
export interface Disk {
  readonly id: number;
  readonly journal: DiskContents;
  readonly snapshots: CoreMember<never>['snapshots'];
}

/** All that determines a member before its first action. */
export interface Start {
  readonly self: MemberId;
  readonly incarnation: number;
  readonly now: number;
  /** The constant that the core gets from `random()`, which decides the order in which the members time out. */
  readonly random: number;
  readonly disk: Disk | undefined;
}

/** What the cluster can see of a member after an action. */
export interface MemberView<M> {
  /** The messages that the action sent, and the peers whose links it closed. */
  readonly sent: readonly Packet<M>[];
  readonly closed: readonly MemberId[];
  /** True if the action wrote to the journal or changed the role. */
  readonly isEventful: boolean;
  readonly role: RoleChange;
  readonly deadline: number;
  readonly disk: Disk;
  readonly unsynced: number;
  readonly applied: readonly string[];
  readonly download: CoreMember<M>['pulls'][number] | undefined;
  readonly openReads: number;
  /** True for a ready leader that has not been given a command in its epoch. */
  readonly needsCommand: boolean;
}

/** A core is deterministic, so the actions since its start identify its state: a state is a node in a tree of actions. */
export interface MemberState<M> {
  readonly id: number;
  readonly start: Start;
  readonly parent: MemberState<M> | undefined;
  readonly action: Action<M>;
  readonly now: number;
  readonly view: MemberView<M>;
  /** The transitions from this state that are known so far. */
  children: MemberState<M>[] | undefined;
}

import type { ConsensusErrorCode, Index, MemberId } from '@quorate/interface';

/**
 * The messages that replicas exchange for membership changes. They are sent only to members whose hello includes a {@link
 * Presence}.
 */
export type MembershipMessage =
  | Members
  | ChangeRequest
  | ChangeRefused
  | ProgressRequest
  | Progress
  | TransferRequest
  | TransferRefused;

/** The name, addresses and configuration id that a member announces in its {@link Hello}. */
export interface Presence {
  readonly name: string;
  /** The URLs at which peers should dial the member. If empty, they use the URLs in the configuration. */
  readonly peerUrls: readonly string[];
  /**
   * The id of a committed configuration that includes the member. Member ids are never reused, so a later configuration without
   * the member proves that it was removed.
   */
  readonly configId: number;
  /** Always true. Like the other `takes…` fields, it is sent only for Preview 8, which reads it in place of a bit in `Hello.features`. */
  readonly takesTransfers?: boolean;
  /**
   * The name of the member that the sender prefers as the leader. Absent if it has no preference. If the sender itself comes later in
   * its list of preferred leaders, `fallback` gives its zero-based position.
   */
  readonly prefers?: { readonly leader: string; readonly fallback?: { readonly rank: number } };
  /** The URL at which clients reach the member. Absent if it advertises none. */
  readonly clients?: { readonly url: string };
  /** True if the member lets others join, and understands `joinsAsLearner`. An older release would make such a joiner a voter. */
  readonly takesLearners?: boolean;
  /** Set beside `Hello.join` by a process that must stay a learner until it is promoted. */
  readonly joinsAsLearner?: boolean;
  /** True if the member understands `Hello.join.repair`, whether or not it allows it. An older release would take it for a join. */
  readonly takesRepairs?: boolean;
  /** True if the member can read the entries and snapshots of commands that have an id. */
  readonly takesCommandIds?: boolean;
  /** True if the member understands `HistoryReport`, and its storage can keep the id. */
  readonly takesHistory?: boolean;
}

/** Announces the latest committed configuration that the sender knows. The encoded configuration follows as raw bytes. */
export interface Members {
  readonly kind: 'members';
  readonly clusterId: string;
}

/**
 * Asks the leader to propose a configuration, which follows as raw bytes. That configuration carries the id of the one that it is
 * to replace.
 */
export interface ChangeRequest {
  readonly kind: 'change-asked';
  readonly token: number;
}

/** The leader's refusal of the {@link ChangeRequest} with this `token`. That request will never take effect. */
export interface ChangeRefused {
  readonly kind: 'change-refused';
  readonly token: number;
  readonly code: ConsensusErrorCode;
  readonly text: string;
}

/** Asks a member for its applied index, to find out whether it is alive and has caught up. */
export interface ProgressRequest {
  readonly kind: 'progress-asked';
  readonly round: number;
  /** The voter that the leader has suspected for longest, so that its successor goes on counting. Older releases ignore it. */
  readonly suspect?: { readonly member: MemberId; readonly silentMs: number };
}

/** The reply to a {@link ProgressRequest}. */
export interface Progress {
  readonly kind: 'progress';
  readonly round: number;
  readonly applied: Index;
  /** True while the sender declines leadership, because its disk has recently fallen behind. Older releases ignore it. */
  readonly hasSlowDisk?: boolean;
  /** True if the sender is a voter that reaches too few voters to lead. Older releases never set it. */
  readonly lacksQuorum?: boolean;
}

/** Asks the leader to transfer its leadership. */
export interface TransferRequest {
  readonly kind: 'transfer-asked';
  readonly token: number;
  /** The transfer target, or 0 to let the leader choose one. */
  readonly to: MemberId;
}

/** The leader's refusal of the `TransferRequest` with this `token`. A request that starts a transfer gets no reply. */
export interface TransferRefused {
  readonly kind: 'transfer-refused';
  readonly token: number;
  readonly code: ConsensusErrorCode;
  readonly text: string;
}

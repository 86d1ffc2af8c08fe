import type { Index, LeaseGrant, MemberId, SnapshotMeta } from '@quorate/interface';

/**
 * All messages between Raft members. They are plain readonly objects, every number is a non-negative safe integer, and 0 means
 * "none". The entries of an `append` are sent alongside the message, in `Send.entries`.
 */
export type RaftMessage =
  | PreVote
  | PreVoteResponse
  | RequestVote
  | RequestVoteResponse
  | AppendEntries
  | AppendEntriesResponse
  | Heartbeat
  | HeartbeatResponse
  | InstallSnapshot
  | InstallSnapshotResponse
  | TimeoutNow
  | ReadIndex
  | ReadIndexResponse;

/**
 * Asks whether the receiver would grant a vote (thesis §9.6). `term` is the sender's term plus 1, and the receiver does not adopt
 * it.
 */
export interface PreVote {
  readonly kind: 'pre-vote';
  readonly term: number;
  readonly candidate: MemberId;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: number;
}

/** The response to a PreVote. `term` is the requested term if it is granted, and the responder's own term otherwise. */
export interface PreVoteResponse {
  readonly kind: 'pre-vote-response';
  readonly term: number;
  readonly granted: boolean;
}

/**
 * A candidate's request for a vote (Raft §5.2). `transfer` is true if the leader asked for this election (thesis §3.10), so
 * voters must answer even though they still hear that leader.
 */
export interface RequestVote {
  readonly kind: 'request-vote';
  readonly term: number;
  readonly candidate: MemberId;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: number;
  readonly transfer: boolean;
}

/** The response to a RequestVote. It is sent only after the vote is durable. */
export interface RequestVoteResponse {
  readonly kind: 'request-vote-response';
  readonly term: number;
  readonly granted: boolean;
  /** True if the voter's last entry equals the candidate's. Absent if it differs, or if the voter runs an older version. */
  readonly sameLog?: boolean;
}

/**
 * Replicates entries (Raft §5.3), which start at `prevLogIndex + 1`. If `notice` is true, the message has no entries and only
 * announces `leaderCommit`; the follower then responds only to reject it.
 */
export interface AppendEntries {
  readonly kind: 'append';
  readonly term: number;
  readonly leader: MemberId;
  readonly prevLogIndex: Index;
  readonly prevLogTerm: number;
  readonly leaderCommit: Index;
  readonly notice: boolean;
}

/**
 * The response to AppendEntries. On success, the follower's log durably matches the leader's up to `matchIndex`, and the other
 * indexes are 0. On rejection, the consistency check failed at `rejectedIndex`; `hintIndex` is the highest index that may still
 * match, `hintTerm` is the follower's term there, and `matchIndex` is 0.
 */
export interface AppendEntriesResponse {
  readonly kind: 'append-response';
  readonly term: number;
  readonly success: boolean;
  readonly matchIndex: Index;
  readonly rejectedIndex: Index;
  readonly hintIndex: Index;
  readonly hintTerm: number;
}

/**
 * The leader's heartbeat. `commit` never exceeds what this peer has acknowledged. `readContext` is the newest read round, which
 * the response confirms (thesis §6.4).
 */
export interface Heartbeat {
  readonly kind: 'heartbeat';
  readonly term: number;
  readonly leader: MemberId;
  readonly commit: Index;
  readonly readContext: number;
  /** True to request a lease grant. If it is absent, the leader holds no lease and releases all earlier grants. */
  readonly lease?: boolean;
  /** True in the last heartbeat of a leader that has stepped down. Older releases take it for an ordinary one. */
  readonly resigned?: boolean;
}

/** The response to a heartbeat. Echoing `readContext` proves that the sender was still in `term` after that read round began. */
export interface HeartbeatResponse {
  readonly kind: 'heartbeat-response';
  readonly term: number;
  readonly readContext: number;
  readonly grant?: LeaseGrant;
}

/**
 * Offers a snapshot (Raft §7). The message carries only metadata, and the receiver's replica pulls the bytes. `meta.epoch.round`
 * is the last included term.
 */
export interface InstallSnapshot {
  readonly kind: 'install-snapshot';
  readonly term: number;
  readonly leader: MemberId;
  readonly meta: SnapshotMeta;
}

/**
 * The response to InstallSnapshot: the sender's log durably matches the leader's up to `acceptedUpTo`. If that is below
 * `offeredIndex`, the snapshot was not installed, and the leader should offer one again later.
 */
export interface InstallSnapshotResponse {
  readonly kind: 'install-snapshot-response';
  readonly term: number;
  readonly offeredIndex: Index;
  readonly acceptedUpTo: Index;
}

/** Tells the transfer target to campaign at once, without a pre-vote (thesis §3.10). */
export interface TimeoutNow {
  readonly kind: 'timeout-now';
  readonly term: number;
}

/**
 * A follower asks the leader for a read point (thesis §6.4). A member never uses the same pair of `incarnation` and `context` for
 * two requests.
 */
export interface ReadIndex {
  readonly kind: 'read-index';
  readonly term: number;
  readonly incarnation: number;
  readonly context: number;
}

/**
 * The leader's response with the read point. If the sender is not, or is no longer, the leader, `confirmed` is false and `index`
 * is 0.
 */
export interface ReadIndexResponse {
  readonly kind: 'read-index-response';
  readonly term: number;
  readonly incarnation: number;
  readonly context: number;
  readonly confirmed: boolean;
  readonly index: Index;
  /** True if the leader served the read from its lease, without a read round. */
  readonly leased?: boolean;
}

/** Formats a message as one line for traces, without its entries. Not meant for the hot path. */
export function describeMessage(message: RaftMessage): string {
  const term = `t${message.term}`;
  switch (message.kind) {
    case 'pre-vote':
      return `pre-vote ${term} last ${message.lastLogIndex}@${message.lastLogTerm}`;
    case 'request-vote':
      return `vote ${term} last ${message.lastLogIndex}@${message.lastLogTerm}${message.transfer ? ' transfer' : ''}`;
    case 'pre-vote-response':
      return `pre-vote-response ${term} ${message.granted ? 'granted' : 'refused'}`;
    case 'request-vote-response':
      return `vote-response ${term} ${message.granted ? 'granted' : 'refused'}`;
    case 'append':
      return `${message.notice ? 'notice' : 'append'} ${term} prev ${message.prevLogIndex}@${message.prevLogTerm} commit ${message.leaderCommit}`;
    case 'append-response':
      return message.success
        ? `append-response ${term} match ${message.matchIndex}`
        : `append-response ${term} refused ${message.rejectedIndex} hint ${message.hintIndex}@${message.hintTerm}`;
    case 'heartbeat':
      if (message.resigned === true) return `heartbeat ${term} resigned`;
      return `heartbeat ${term} commit ${message.commit}${message.readContext > 0 ? ` read ${message.readContext}` : ''}`;
    case 'heartbeat-response':
      return `heartbeat-response ${term}${message.readContext > 0 ? ` read ${message.readContext}` : ''}`;
    case 'install-snapshot':
      return `snapshot ${term} ${message.meta.index}@${message.meta.epoch.round}`;
    case 'install-snapshot-response':
      return `snapshot-response ${term} offered ${message.offeredIndex} accepted ${message.acceptedUpTo}`;
    case 'timeout-now':
      return `timeout-now ${term}`;
    case 'read-index':
      return `read-index ${term} context ${message.context}`;
    default:
      return `read-index-response ${term} context ${message.context} ${message.confirmed ? `at ${message.index}` : 'refused'}`;
  }
}

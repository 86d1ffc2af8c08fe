import type {
  ConsensusErrorCode,
  Consistency,
  IncarnationHistory,
  Index,
  MachineName,
  MemberFeatures,
  MemberId,
  MemoryUse,
  QuorumSizes,
} from '@quorate/interface';
import type { MembershipMessage, Presence } from './membership-messages.ts';
import type { StateCheck, StateRepair } from './state-messages.ts';

/**
 * Every message that does not belong to a consensus protocol: those between replicas, and those between a replica and its native
 * clients. Commands, queries, results and snapshot data follow the encoded message as raw bytes, back to back, and `lengths`
 * gives the size of each.
 */
export type RuntimeMessage =
  | Hello
  | Forward
  | ForwardRefused
  | PrepareFailed
  | SnapshotRead
  | SnapshotChunk
  | SessionOpen
  | SessionOpened
  | ClientLogin
  | ClientLoggedIn
  | ClientCommands
  | ClientQueries
  | ClientResults
  | KnownIncarnations
  | IncarnationsAgreed
  | StateHash
  | StateCheck
  | StateRepair
  | ClockReading
  | HistoryReport
  /** A leader's request to try an upgrade on the state at `index` or later. The answer has `problem`, which is empty after a success. */
  | { readonly kind: 'upgrade-trial'; readonly version: number; readonly index: number; readonly problem?: string }
  /** A step of a change of protocol, which follows as JSON. */
  | { readonly kind: 'era' }
  | MembershipMessage;

/**
 * The handshake message, which both ends send first on every link. A client leaves `diskId` and `protocol` empty, and sets
 * `member` to 0.
 */
export interface Hello {
  readonly kind: 'hello';
  readonly role: 'member' | 'client';
  readonly clusterId: string;
  readonly member: MemberId;
  readonly diskId: string;
  readonly incarnation: number;
  readonly protocol: string;
  /** The lowest wire version that the sender supports. */
  readonly minVersion: number;
  /** The highest wire version that the sender supports. */
  readonly maxVersion: number;
  /**
   * True if the sender tracks incarnations. If both ends do, they exchange {@link KnownIncarnations} before their cores may use
   * the link.
   */
  readonly keepsLives?: boolean;
  /** The sender's state machine. Absent if the sender runs an older release, or is a client that accepts any state machine. */
  readonly machine?: MachineInfo;
  /**
   * Absent if the sender's release does not support membership changes. A client that sets it, and connects to a peer URL, is
   * asking for the member list.
   */
  readonly presence?: Presence;
  /** True if the sender authenticates its native clients and accepts {@link ClientLogin}. */
  readonly takesLogins?: boolean;
  /** True if the sender understands the `id` of {@link ClientCommands}. Only clients are told. */
  readonly takesClientIds?: boolean;
  /** The sizes of the largest command and read that the sender takes. Only clients are told, and not by Preview 8 or earlier. */
  readonly requestLimits?: { readonly commandBytes: number; readonly readBytes: number };
  /**
   * Set by a client that asks to be added as the member which `presence`, `protocol` and `machine` describe. `token` is its
   * cluster token. The reply is a configuration that includes it, or a `change-refused` message. With `repair` it asks instead to replace
   * the member of that name: `cause` is the code of its failure, or empty for an empty storage, and `member` its old id, or 0 if unknown.
   * `witnessed` has the latest incarnation of each member that the damaged data records.
   */
  readonly join?: {
    readonly token: string;
    readonly repair?: {
      readonly cause: string;
      readonly member: MemberId;
      readonly witnessed?: { readonly known: readonly IncarnationHistory[] };
    };
  };
  /** Always true. It is sent for Preview 8, which reads it in place of the bit in `features`. */
  readonly takesJoins?: boolean;
  /** The memory that the sender has for the state. Absent if it has no limit, or runs an older release. */
  readonly memoryLimit?: MemoryUse;
  /** Absent if the sender's protocol has no such option, or the sender runs an older release. */
  readonly quorumSizes?: QuorumSizes;
  /** The id of the history that the sender's data belongs to (see `Identity.history`). A client sends the one that it has met. Absent while the sender knows none. */
  readonly history?: string;
  /** True if the sender has followed a change of protocol, so that its peers may run another protocol for a while. */
  readonly hasChangedProtocol?: boolean;
  /** The sender's features as a set of bits, and what it knows of the other members. Absent up to Preview 5. */
  readonly features?: { readonly own: number; readonly known: readonly MemberFeatures[] };
  /** The checksums of the types of commands that the sender's state declares. */
  readonly commandTypes?: string;
}

/** Tells a peer the id of the cluster's history, or the candidate for it that the sender has stored. It needs the feature `history`. */
export interface HistoryReport {
  readonly kind: 'history';
  readonly id: string;
  readonly isAgreed: boolean;
}

/** The state machine that a member replicates, or that a client expects. An empty string or version 0 means "not specified". */
export interface MachineInfo extends MachineName {
  /** The newest state machine version that the member's program supports. */
  readonly version: number;
  /**
   * The active version (see {@link Stamp.version}). In a hello, it is the one that the member had applied when it opened its
   * transport.
   */
  readonly versionInForce: number;
}

/**
 * The incarnation histories of all members that the sender knows, including its own. It is the first message after the hello
 * between members that track incarnations, and is sent again when the histories change.
 */
export interface KnownIncarnations {
  readonly kind: 'lives';
  readonly known: readonly IncarnationHistory[];
  /**
   * The sender's current leader, which may be the sender itself, or 0 if it has none. A sender with a leader is part of a
   * majority.
   */
  readonly leader: MemberId;
  /** The round of that leader's epoch. */
  readonly round: number;
}

/**
 * Confirms that the sender found no conflict in the peer's incarnation histories. Once both members have sent it, their cores may
 * use the link.
 */
export interface IncarnationsAgreed {
  readonly kind: 'lives-agreed';
}

/**
 * The hash of the sender's state after the command number `ordinal`. It is sent only to members whose hello names their state
 * machine.
 */
export interface StateHash {
  readonly kind: 'state-hash';
  readonly ordinal: number;
  /** The result of `StateMachine.stateHash`. */
  readonly hash: number;
}

/**
 * A batch of commands that a follower forwards to the leader. The commands follow as raw bytes, each wrapped in the replica's
 * envelope. A refusal refers to the batch by its `token`.
 */
export interface Forward {
  readonly kind: 'forward';
  readonly token: number;
  readonly lengths: readonly number[];
  /** Always true. A leader of Preview 8 sends {@link PrepareFailed} only if it is set. */
  readonly hearsUnprepared?: boolean;
  /**
   * The time that each command has left, or one time for all. A sender that gives these also understands `ForwardRefused.part`, and
   * `E_TIMEOUT` in a {@link PrepareFailed}.
   */
  readonly timeoutsMs?: readonly number[];
  /** True if the commands may overtake others that wait on the leader. */
  readonly overtakes?: boolean;
}

/**
 * Reports that `StateMachine.prepare` failed on the leader for some commands of a forwarded batch. Those commands enter no log,
 * and the rest are proposed. `places` lists their zero-based positions in the batch, and one error text for each follows as raw
 * bytes. With the token 0, the text instead names a mutation that has cost the sender its leadership.
 */
export interface PrepareFailed {
  readonly kind: 'unprepared';
  readonly token: number;
  readonly places: readonly number[];
  readonly lengths: readonly number[];
}

/** Reports that the forwarded batch with this `token` was refused, and was never appended. */
export interface ForwardRefused {
  readonly kind: 'forward-refused';
  readonly token: number;
  readonly code: ConsensusErrorCode;
  readonly leader: MemberId | undefined;
  /**
   * True if the sender is shutting down. It then refuses every batch with this token or a higher one, including those still in
   * transit.
   */
  readonly forGood?: boolean;
  /** Set if only the commands at the positions from `from` up to, but not including, `to` are refused. */
  readonly part?: { readonly from: number; readonly to: number };
}

/** Requests up to `maxBytes` of the snapshot `id`, starting at `offset`. */
export interface SnapshotRead {
  readonly kind: 'snapshot-read';
  readonly id: string;
  readonly offset: number;
  readonly maxBytes: number;
  /**
   * Set if the request continues a download on this link. The receiver then goes on after the chunks that it has sent, with all that begin
   * within this many bytes of `offset`. Earlier releases ignore it, and send one chunk.
   */
  readonly aheadBytes?: number;
}

/**
 * The reply to a {@link SnapshotRead}. The data follows as raw bytes, and `checksum` is its CRC-32. `total` is the size of the
 * whole snapshot, or 0 if the sender no longer has it.
 */
export interface SnapshotChunk {
  readonly kind: 'snapshot-chunk';
  readonly id: string;
  readonly offset: number;
  readonly total: number;
  readonly checksum: number;
}

/** A native client's request to open a replicated session. The client chooses the number `request`, and the reply repeats it. */
export interface SessionOpen {
  readonly kind: 'session-open';
  readonly request: number;
}

/** The reply to {@link SessionOpen}. If opening failed, `session` is 0 and `code` gives the reason. */
export interface SessionOpened {
  readonly kind: 'session-opened';
  readonly request: number;
  readonly session: number;
  readonly code: ConsensusErrorCode | undefined;
}

/** A native client's credentials: either a user and a password, or a token. Unused fields are empty. */
export interface ClientCredentials {
  readonly user: string;
  readonly password: string;
  readonly token: string;
}

/** Authenticates a client's link. It is sent only to members whose hello sets `takesLogins`. */
export interface ClientLogin extends ClientCredentials {
  readonly kind: 'client-login';
}

/** The reply to {@link ClientLogin}. `code` is undefined if the login succeeded. */
export interface ClientLoggedIn {
  readonly kind: 'client-logged-in';
  readonly code: ConsensusErrorCode | undefined;
  readonly text: string;
}

/**
 * A client's commands, numbered consecutively from `first`, which follow as raw bytes. In a session the numbers are sequence
 * numbers, and a retried command gets its stored reply. If `session` is 0, they only match replies to commands. `deadlineMs` is
 * the time remaining, not a point in time.
 */
export interface ClientCommands {
  readonly kind: 'client-commands';
  /** The id of the only command, which has no session. It needs `takesClientIds`, because an older member would ignore it. */
  readonly id?: string;
  readonly session: number;
  readonly first: number;
  /** The client has received the replies to all lower numbers, so the session may discard them. */
  readonly lowestUnanswered: number;
  readonly deadlineMs: number;
  /**
   * For each command, how long before the deadline its caller gives up, so that it may be dropped if it has not run by then. This also
   * covers commands whose callers have given up already, but whose numbers the session needs. Default: 0.
   */
  readonly slacksMs?: readonly number[];
  readonly lengths: readonly number[];
}

/** A client's reads, numbered consecutively from `first`. The requests follow as raw bytes. */
export interface ClientQueries {
  readonly kind: 'client-queries';
  readonly consistency: Consistency;
  readonly first: number;
  readonly deadlineMs: number;
  /** How long before the deadline the caller of each read gives up. Default: 0. */
  readonly slacksMs?: readonly number[];
  readonly lengths: readonly number[];
  /**
   * Makes these reads session reads that wait for this index. `consistency` is then `linearizable`, so that an older member that
   * ignores this field still serves them safely.
   */
  readonly after?: { readonly index: Index };
  /** Asks the member to include `served` in all further results on this link. */
  readonly wantsReports?: boolean;
}

/**
 * A member's replies to commands or reads, in any order. The results follow as raw bytes. For an error, the bytes hold its code
 * and text, or are empty.
 */
export interface ClientResults {
  readonly kind: 'client-results';
  readonly session: number;
  readonly numbers: readonly number[];
  /**
   * The status of each reply: 0 for success, otherwise the error's position in `consensusErrorCodes` plus 1. 128 is added if the
   * outcome is unknown. Older clients do not know the codes after `E_VERSION`, so those are sent as `E_USAGE`, with the real code
   * in the text.
   */
  readonly codes: readonly number[];
  readonly lengths: readonly number[];
  readonly leader: MemberId | undefined;
  /** Whether these are replies to commands or to reads. */
  readonly of: 'commands' | 'queries';
  /**
   * The member's applied index and, for reads, the position of each read's method in `reportedMethods`. Absent if the client did
   * not ask for it, or the member runs an older release.
   */
  readonly served?: { readonly applied: Index; readonly methods: readonly number[] };
  /** The id of the cluster's history, once on each link, because the members may agree on it after the hello. */
  readonly history?: string;
}

/** The cluster time that the sender has counted up to since the entry with this ordinal. A leader that receives it records the time. */
export interface ClockReading {
  readonly kind: 'clock';
  readonly ordinal: number;
  readonly clusterMs: number;
}

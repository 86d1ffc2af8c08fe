import type { Config } from './config.ts';
import type { Effects, RoleChange } from './effects.ts';
import type { EntryBatch, Payloads } from './entries.ts';
import type { QuorumSizes } from './quorum-sizes.ts';
import type { Recovered } from '../storage/journal.ts';
import type { SnapshotMeta } from '../storage/snapshot.ts';
import type { Epoch, Index, LinkId, MemberId, WriteNumber } from '../identifiers.ts';
import type { LinkProgress } from '../network/transport.ts';

/**
 * A consensus protocol: its name, what it needs from a transport, what it supports, and a factory for its {@link Core}. `raft()`,
 * `multiPaxos()` and `zab()` each return one, and a replica accepts any of them.
 */
export interface CoreKind<M> {
  /** The protocol's name in flags, handshakes and data directories, such as `raft`, `multi-paxos` or `zab`. */
  readonly protocol: string;
  /**
   * The format version of the protocol's hard state and messages. A member refuses to open a data directory with a newer version.
   */
  readonly formatVersion: number;
  /** What the protocol requires of the transport. */
  readonly needs: {
    /** True if the protocol needs links that never lose or reorder a message without closing, as ZAB does. */
    readonly fifoLinks: boolean;
  };
  readonly abilities: CoreAbilities;
  /**
   * The election timeout, from which a member derives its waits for the cluster. If the leader is silent for a little longer than this, the
   * replica sends the core a `suspect` input with `lost` set. If absent, the replica does not report silence, and assumes 1 000 ms.
   */
  readonly electionTimeoutMs?: number | undefined;
  /** True if the core gives up a silent leader after exactly `electionTimeoutMs`, as ZAB does. The replica then does not report silence. */
  readonly timesLeaderOut?: boolean | undefined;
  /**
   * Returns the reason why the protocol's options do not work with this number of voters, or undefined if they do. If absent, any
   * number works.
   */
  readonly votersProblem?: ((voters: number) => string | undefined) | undefined;
  /**
   * Returns how many of the voters must be available to elect a leader and to commit: more than `voters` if `votersProblem` refuses that
   * number. If absent, a majority is needed.
   */
  readonly votersNeeded?: ((voters: number) => number) | undefined;
  /**
   * Set by a protocol whose quorum sizes can be configured. A member then refuses peers and data whose sizes might not intersect with
   * these (`E_QUORUM_SIZES`).
   */
  readonly quorumSizes?: QuorumSizes | undefined;
  /**
   * Returns the same protocol with options that fit a single voter. A restore and the backup of a stopped member need it if
   * `votersProblem` refuses one voter.
   */
  readonly forSingleVoter?: (() => CoreKind<M>) | undefined;
  /**
   * Lets a running cluster change to this protocol. It returns the `epoch` and `core` of a snapshot at `index` with the configuration `config`,
   * and the hard state of a member that has only this snapshot and has never voted. All members must get the same result. If `epoch` is given,
   * the hard state is for a snapshot of that epoch, which another member has taken. If absent, a cluster can only leave this protocol.
   */
  readonly baseAt?:
    | ((index: Index, config: Config, epoch?: Epoch) => Pick<SnapshotMeta, 'epoch' | 'core'> & { readonly hardState: Uint8Array })
    | undefined;
  /** Creates the protocol instance of one member. */
  create(setup: CoreSetup): Core<M>;
  /** Formats a message in the protocol's own terms, for traces. It is never called on the hot path. */
  describe(message: M): string;
}

/** The optional features of a protocol. The replica and the test and benchmark tools use only those that a core declares. */
export interface CoreAbilities {
  /** True if an entry can be chosen before the ones below it, as in Multi-Paxos (see `Effects.chosen`). */
  readonly outOfOrderChoice: boolean;
  /** True if the core accepts `read` inputs with `from: 'quorum'`, which need no leader. */
  readonly quorumReads: boolean;
  /** True if the core supports membership changes through the `reconfigure` input. */
  readonly reconfigure: boolean;
  /**
   * True if a member can be elected, and goes on leading, as long as it reaches a quorum itself. False if the members of the quorum
   * must also reach each other, as in ZAB.
   */
  readonly electsThroughPartialLinks: boolean;
  /**
   * False if the leader is fixed, so that the cluster is unavailable until a failed leader is back. Default: true, which means
   * that another member takes over.
   */
  readonly failover?: boolean;
  /**
   * False if the majorities of consecutive configurations always overlap, as in Raft. The simulator then checks that. Default: true, which
   * means that one entry may replace all voters.
   */
  readonly changesAtOnce?: boolean;
}

/** Everything that a core receives when it is created. */
export interface CoreSetup {
  /** This member's id. */
  readonly self: MemberId;
  /**
   * Increases with every start from this data directory, so that messages from an earlier run of the process can be recognised as
   * stale.
   */
  readonly incarnation: number;
  /** The cluster's initial configuration. It applies until the log or a snapshot contains a later one. */
  readonly genesis: Config;
  /** The hard state and log that the journal recovered. */
  readonly recovered: Recovered;
  /** Returns a uniform random number in [0, 1). A core must use no other source of randomness. */
  readonly random: () => number;
  readonly limits: CoreLimits;
  /** The current monotonic time, in milliseconds. */
  readonly now: number;
  /** True if the core should fill `Effects.trace`. */
  readonly tracing: boolean;
  /**
   * True if links deliver in order and lose nothing while they are up, so that an unanswered message is only slow and needs no
   * retransmission. Default: false.
   */
  readonly fifoLinks?: boolean;
  /**
   * True if the replica redials the leader as soon as its link closes, and reports the leader as `lost` if that fails. Default:
   * false.
   */
  readonly redials?: boolean;
}

/**
 * Limits on a core's memory and on its unacknowledged messages. All except `windowMessages` count bytes of payload. A replica always
 * passes all of them, and may change them while the core runs. In a loop of your own, start from `defaultCoreLimits`.
 */
export interface CoreLimits {
  /** While more than this many bytes are uncommitted, the core rejects proposals as `overloaded`. */
  readonly uncommittedBytes: number;
  /**
   * The flow-control window: the maximum of unacknowledged bytes per peer. It must be below the transport's queue limit per link.
   */
  readonly windowBytes: number;
  /** The maximum number of unacknowledged log messages per peer. */
  readonly windowMessages: number;
  /** The size of the cache of committed payloads, which serves peers and apply. Uncommitted payloads are never evicted. */
  readonly memoryBytes: number;
  /**
   * A smaller cache size that replaces `memoryBytes` while all committed entries are applied. If absent, `memoryBytes` always
   * applies.
   */
  readonly appliedBytes?: number;
  /** The maximum payload of one message. An entry that is larger is sent in a message of its own. */
  readonly messageBytes: number;
  /** How much log is kept before a new snapshot, so that a slightly lagging follower can catch up without the snapshot. */
  readonly tailBytes: number;
}

/**
 * One member's instance of a consensus protocol, comparable to `RawNode` of etcd's Raft library. The replica passes inputs to
 * `step`, then calls `drain` and carries out the returned {@link Effects}.
 *
 * A core is synchronous and deterministic: it uses no promises, timers, clocks or I/O. It never throws on remote input. If it
 * receives a message that no correct peer sends, it drops the message, counts it in `status().detail`, and closes the link. The built-in
 * cores throw `E_USAGE` for a setup or an input that the program around them has built wrongly.
 */
export interface Core<M> {
  /**
   * Processes one input. It may be called any number of times in a turn. `now` is monotonic time in milliseconds, and never
   * decreases.
   */
  step(input: CoreInput<M>, now: number): void;
  /**
   * An input like those of `step`: the link to a peer is slow, but works. A core may postpone its timeouts and retransmissions. Progress
   * is no response, so it must not confirm a read or extend a lease.
   */
  progress?(peer: MemberId, progress: LinkProgress, now: number): void;
  /**
   * Returns the effects of all inputs since the last drain. Messages are built here, so that many inputs share one message. The
   * core owns the result, which is valid until the next `step`.
   */
  drain(now: number): Effects<M>;
  /**
   * Returns cached entries starting at `from`: at most `maxBytes` of payload, but at least one entry. Returns undefined if they
   * were evicted and must be read from the journal.
   */
  cached(from: Index, maxBytes: number): EntryBatch | undefined;
  /**
   * Returns the core's part of the metadata for a snapshot at `index`, which must be applied. After `snapshotReceived`, the state machine
   * needs time to load that snapshot, so `index` may lie below it until an `applied` input reaches it. Keep the old epochs and configurations
   * until then.
   */
  metaAt(index: Index): Omit<SnapshotMeta, 'id' | 'ordinal' | 'bytes' | 'stateMachine' | 'version'>;
  /** Returns the core's current status. */
  status(): CoreStatus;
}

/**
 * A batch of commands to append. They have the proposal ids `firstId`, `firstId + 1` and so on. Ids increase within one
 * incarnation.
 */
export interface ProposalRun extends Payloads {
  readonly firstId: number;
}

/** An input to {@link Core.step}. */
export type CoreInput<M> =
  /** A message from a peer's core, with the entries that were attached to it. */
  | {
      readonly type: 'message';
      readonly from: MemberId;
      readonly link: LinkId;
      readonly message: M;
      readonly entries: readonly EntryBatch[];
    }
  /** A link to a peer has opened or closed. Link numbers are above 0. A core sends nothing to a peer before its `linkUp`. */
  | { readonly type: 'linkUp' | 'linkDown'; readonly peer: MemberId; readonly link: LinkId }
  /** Appends commands in order. Only a ready leader accepts them, and it accepts either all of them or none. */
  | { readonly type: 'propose'; readonly run: ProposalRun }
  /** The journal write `write` and all earlier ones are durable. Without this input, a core neither wins an election nor commits. */
  | { readonly type: 'persisted'; readonly write: WriteNumber }
  /**
   * The result of a request in `Effects.fetches`. `lost` gives the reason if the entries could not be read. The answer may come within the
   * same turn, so a core that repeats a lost fetch at once would never end that turn. It must offer a snapshot that covers the entries, or
   * wait: the replica takes such a snapshot by itself.
   */
  | {
      readonly type: 'fetched';
      readonly fetch: number;
      readonly entries: readonly EntryBatch[];
      readonly lost?: 'compacted' | 'damaged';
    }
  /** The state machine has applied all entries up to `index`. */
  | { readonly type: 'applied'; readonly index: Index }
  /**
   * Asks for the index at which a linearizable read may be served. `context` is unique within an incarnation, and gets exactly
   * one result in `Effects.reads`. The core retransmits lost messages, and fails the read if the leader is gone. A follower
   * forwards `leader` reads to the leader.
   */
  | { readonly type: 'read'; readonly context: number; readonly from: 'leader' | 'quorum' }
  /**
   * Proposes a membership change; the core assigns the id of `change`. The input is ignored unless this member is a settled
   * leader, and the newest configuration is committed and has the id `expectedId`. The caller must make sure that new voters have
   * caught up.
   */
  | { readonly type: 'reconfigure'; readonly change: Config; readonly expectedId: number }
  /** Asks the leader to transfer its leadership to the voter `to`. */
  | { readonly type: 'transfer'; readonly to: MemberId }
  /** Starts an election now, without waiting for a timeout. */
  | { readonly type: 'campaign' }
  /**
   * `snapshotTaken` and `snapshotReceived` report that a snapshot is durable in the {@link SnapshotStore}. `snapshotFailed`
   * reports that the replica gave up downloading it.
   */
  | { readonly type: 'snapshotTaken' | 'snapshotReceived' | 'snapshotFailed'; readonly meta: SnapshotMeta }
  /**
   * A hint from failure detection, on which safety never depends. `lost` means that waiting longer for the peer is useless: a
   * dial failed, the peer has restarted, or it was silent for an election timeout. Other members may still be able to reach the
   * peer.
   */
  | { readonly type: 'suspect'; readonly peer: MemberId; readonly lost?: boolean }
  /** The time `Effects.nextDeadline` has passed. */
  | { readonly type: 'wake' };

/** The status of a core, for operators and tests. */
export interface CoreStatus {
  readonly role: RoleChange;
  readonly commit: Index;
  readonly applied: Index;
  /** The first index that has not been compacted. */
  readonly first: Index;
  /** The last index in the log. */
  readonly last: Index;
  readonly config: Config;
  /**
   * True if `role` names a leader, but for an election timeout there was no evidence that this leader reaches a quorum. Absent if
   * the protocol always clears `role.leader` in that case.
   */
  readonly isCutOff?: boolean;
  /** True while the member has stopped its timers (see `Effects.quiescent`). Absent if the core never does. */
  readonly quiescent?: boolean;
  /** Protocol-specific status, as plain data. */
  readonly detail: object;
}

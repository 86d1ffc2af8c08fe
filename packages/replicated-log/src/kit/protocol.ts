import type { EntryBatch, Index, MemberId, SnapshotMeta } from '@quorate/interface';

/**
 * A piece of a member's log on its way to a peer. `ProtocolMember.stream` makes it, and the receiver passes it to
 * `ProtocolMember.accept`.
 */
export interface LogSlice {
  /** The index of the entry that precedes `entries`. */
  readonly after: Index;
  /** The epoch of that entry. */
  readonly epoch: number;
  /** Empty in a heartbeat, and in the offer of a snapshot. */
  readonly entries: readonly EntryBatch[];
  /** A snapshot up to `after`, which the sender offers because it no longer has the entries that the receiver needs. */
  readonly snapshot?: SnapshotMeta;
}

/**
 * The fields of each type of message. A `count` is a safe integer from 0 on, such as an index, an epoch or a member's id. A
 * message has at most one `slice`.
 */
export type MessageDeclarations = Readonly<Record<string, Readonly<Record<string, 'count' | 'boolean' | 'slice'>>>>;

/** A message of one of the declared types, such as `{ type: 'prepareOk', view: 3, op: 17 }`. */
export type MessageOf<D extends MessageDeclarations, T extends keyof D = keyof D> = {
  [Type in T]: { readonly type: Type } & {
    readonly [Field in keyof D[Type]]: {
      count: number;
      boolean: boolean;
      slice: LogSlice;
    }[D[Type][Field]];
  };
}[T];

/** The argument of `defineProtocol`. `D` declares the messages, and `S` is the type of the stored fields. */
export interface ProtocolDefinition<D extends MessageDeclarations, S extends object = object> {
  /** The protocol's name in handshakes and data directories: lowercase letters, digits and dashes. */
  readonly name: string;
  /** Increase it whenever `messages` or `stored` change. Default: 1. */
  readonly formatVersion?: number;
  readonly messages: D;
  /** The initial values of the fields that survive a restart: finite numbers, booleans or strings. */
  readonly stored?: S;
  /** False if no other member replaces a failed leader. Default: true. */
  readonly failover?: boolean;
  /**
   * Returns how many of the voters your handlers need to elect a leader and to commit, the leader included. The sum must be above
   * `voters`. The kit confirms a read with `commit` voters. Default: a majority for both.
   */
  readonly quorums?: (voters: number) => { readonly elect: number; readonly commit: number };
  /** Called at each start of a member. It holds the protocol's volatile state, and returns its handlers. */
  readonly create: (member: ProtocolMember<D, S>) => ProtocolHandlers<D>;
}

/** What a protocol does upon each event. Handlers are synchronous, and use no clock, timer or I/O of their own. */
export interface ProtocolHandlers<D extends MessageDeclarations> {
  /** One handler for each declared message. The kit has checked that the sender is a peer, and the type of each field. */
  readonly on: { readonly [Type in keyof D]: (message: MessageOf<D, Type>, from: MemberId) => void };
  /** Sees each message before its handler, and returns false to drop it. It is the place for a rule about epochs. */
  admit?(message: MessageOf<D>, from: MemberId): boolean;
  /** Called every `heartbeatMs`. After a pause of the process it is called only once, so a pause uses up no timeout that counts ticks. */
  tick?(): void;
  /** Called after each batch of inputs, which includes appended proposals and completed syncs. It is the place for the commit rule. */
  endOfTurn?(): void;
  /** A link to the peer has opened. Earlier messages may have been lost, and an earlier stream to the peer has ended. */
  linkUp?(peer: MemberId): void;
  /** A hint that the peer has died or is silent, so that waiting for a timeout is useless. Safety must not depend on it. */
  peerLost?(peer: MemberId): void;
  /** Asks this member, which does not lead, to become the leader now. */
  campaign?(): void;
  /** Asks this member, which leads, to hand its leadership to a peer. */
  transfer?(to: MemberId): void;
}

/** One member, as its protocol sees it. Its methods may be called only from `create` and from handlers. */
export interface ProtocolMember<D extends MessageDeclarations, S extends object = object> {
  readonly self: MemberId;
  /** All members, in ascending order. */
  readonly voters: readonly MemberId[];
  /** All members except this one. */
  readonly peers: readonly MemberId[];
  /** The size of a majority of the voters. */
  readonly majority: number;
  /** The election timeout, as a number of ticks. */
  readonly timeoutTicks: number;
  /** Returns a uniform random number in [0, 1). */
  readonly random: () => number;
  /** The protocol's view, term or ballot. It is stored, begins at 0, and never decreases. */
  readonly epoch: number;
  /** After each start, a member is a follower without a leader. */
  readonly role: 'leader' | 'follower' | 'candidate';
  readonly leader: MemberId | undefined;
  /** True if this member leads, and a quorum has answered it within the last election timeout. */
  readonly hasQuorum: boolean;
  /** The stored fields. An assignment is written at the end of the turn, atomically with the epoch and the log. */
  readonly stored: S;
  readonly log: {
    readonly last: Index;
    /** The epoch in which the last entry was first appended, or 0 if the log is empty. */
    readonly lastEpoch: number;
    /** The last index that is on this member's disk. */
    readonly durable: Index;
    readonly commit: Index;
  };
  /** Makes this member a follower in an epoch. Like `elect` and `lead`, it ends all streams if the epoch, role or leader changes. */
  follow(epoch: number, leader?: MemberId): void;
  /** Makes this member a candidate: it takes part in an election for this epoch, and has no leader. */
  elect(epoch: number): void;
  /**
   * Makes this member the leader of an epoch, which must be above `log.lastEpoch`. It appends a no-op and returns its index. From
   * now on the kit appends proposals, and it serves reads once the no-op is applied.
   */
  lead(epoch: number): Index;
  /** Sends a message once all that was changed up to the end of this turn is on disk. It is dropped for a peer without a link. */
  send(to: MemberId | readonly MemberId[], message: MessageOf<D>): void;
  /**
   * Sends a peer the log after the index `after`, and keeps doing so as the log grows. `wrap` puts each slice into a message. A
   * slice, which may be empty, is also sent at once, at each tick, and when the commit index grows. With `early`, slices do not
   * wait for this member's disk. The stream replaces an earlier one to the peer, and ends with the link.
   */
  stream(peer: MemberId, after: Index, wrap: (slice: LogSlice) => MessageOf<D>, options?: { readonly early?: boolean }): void;
  isStreaming(peer: MemberId): boolean;
  /** Records that the peer has this member's log up to `index`, which makes room in the window of its stream. */
  acknowledge(peer: MemberId, index: Index): void;
  /** Returns the highest index that was acknowledged for the present stream to the peer, or 0. */
  acknowledged(peer: MemberId): Index;
  /**
   * Adds a slice of the message being handled to the log. It keeps the entries that are already there, truncates only at one with
   * another epoch, and downloads an offered snapshot. Returns the index up to which the log is now known to equal the sender's, or
   * undefined if the slice does not follow an entry of this log.
   */
  accept(slice: LogSlice): Index | undefined;
  /** Commits the entries up to `index`, which must be in the log. An index below `log.commit` changes nothing. */
  commit(index: Index): void;
  /** Counts a message that no correct member sends, and closes the link to its sender. */
  refuse(peer: MemberId, reason: string): void;
}

import type { Config, Index, LeaseGrant, MemberId, SnapshotMeta } from '@quorate/interface';

/**
 * All messages between ZAB members, named as in the paper. They are plain readonly objects, every number is a non-negative safe
 * integer, and a zxid is a pair of fields. The transactions (txns) of `propose` and `inform` are sent alongside the message, in
 * `Send.entries`.
 */
export type ZabMessage =
  | Notification
  | FollowerInfo
  | NewEpoch
  | AckEpoch
  | Diff
  | Truncate
  | Snap
  | NewLeader
  | AckLeader
  | UpToDate
  | Propose
  | Ack
  | Commit
  | Inform
  | Stored
  | Ping
  | Pong
  | Sync
  | SyncResponse
  | Designate;

/** The states of a member, as numbers in `Notification.state`. */
export const serverStates = { looking: 0, following: 1, leading: 2, observing: 3 } as const;

/** One of {@link serverStates}. */
export type ServerState = (typeof serverStates)[keyof typeof serverStates];

/**
 * A vote for `leader` in Fast Leader Election, with that candidate's last logged zxid and `currentEpoch` (`peerEpoch`). `leader`
 * is 0 if the sender votes for nobody.
 */
export interface Notification {
  readonly kind: 'notification';
  readonly leader: MemberId;
  readonly zxidEpoch: number;
  readonly zxidCounter: number;
  readonly peerEpoch: number;
  readonly round: number;
  readonly state: number;
  /**
   * The sender's active configuration, with the candidate's pending one as `next`. Absent if the membership has never changed.
   */
  readonly config?: Config;
  /** The candidates that a looking sender excludes from this round, because they established no epoch. Absent if there are none. */
  readonly excluded?: { readonly ids: readonly MemberId[] };
  /** True if the sender leads a quorum of synchronised followers. */
  readonly established?: boolean;
}

/** CEPOCH (FOLLOWERINFO or OBSERVERINFO in ZooKeeper): a learner's first message to its leader, sent once per link. */
export interface FollowerInfo {
  readonly kind: 'cepoch';
  readonly acceptedEpoch: number;
}

/** NEWEPOCH(e') (LEADERINFO in ZooKeeper): the prospective leader proposes a new epoch. */
export interface NewEpoch {
  readonly kind: 'new-epoch';
  readonly epoch: number;
}

/**
 * ACK-E (ACKEPOCH in ZooKeeper), with the sender's current epoch and last zxid. `counts` is false if the sender had already
 * accepted `epoch`, in which case it does not count towards the quorum.
 */
export interface AckEpoch {
  readonly kind: 'ack-epoch';
  readonly epoch: number;
  readonly counts: boolean;
  readonly currentEpoch: number;
  readonly zxidEpoch: number;
  readonly zxidCounter: number;
}

/** DIFF: the receiver's history, which ends at this zxid, is a prefix of the leader's. The missing txns follow. */
export interface Diff {
  readonly kind: 'diff';
  readonly epoch: number;
  readonly zxidEpoch: number;
  readonly zxidCounter: number;
}

/** TRUNC: the receiver must remove its txns after this zxid. The leader's txns follow. */
export interface Truncate {
  readonly kind: 'trunc';
  readonly epoch: number;
  readonly zxidEpoch: number;
  readonly zxidCounter: number;
}

/**
 * SNAP: the receiver must replace its history with this snapshot, which its replica pulls. The txns after the snapshot follow.
 */
export interface Snap {
  readonly kind: 'snap';
  readonly epoch: number;
  readonly meta: SnapshotMeta;
}

/**
 * NEWLEADER(e'): the whole history has been sent. Txns up to this zxid get no COMMIT, because they are already committed or will
 * be by the quorum of ACK-LD.
 */
export interface NewLeader {
  readonly kind: 'new-leader';
  readonly epoch: number;
  readonly zxidEpoch: number;
  readonly zxidCounter: number;
}

/** ACK-LD (the ACK of zxid (e', 0) in ZooKeeper): the sender has persisted the history and then `currentEpoch`. */
export interface AckLeader {
  readonly kind: 'ack-leader';
  readonly epoch: number;
}

/** COMMIT-LD (UPTODATE): everything up to this zxid is committed. */
export interface UpToDate {
  readonly kind: 'up-to-date';
  readonly epoch: number;
  readonly zxidEpoch: number;
  readonly zxidCounter: number;
}

/**
 * PROPOSE (PROPOSAL in ZooKeeper): the attached txns begin at this zxid. `epoch` is the leader's epoch; during synchronisation
 * the txns may be from earlier ones.
 */
export interface Propose {
  readonly kind: 'propose';
  readonly epoch: number;
  readonly zxidEpoch: number;
  readonly zxidCounter: number;
}

/** ACK: the txns `from` … `to` of `epoch`, and everything before them, are durable at the sender. */
export interface Ack {
  readonly kind: 'ack';
  readonly epoch: number;
  readonly from: number;
  readonly to: number;
}

/** COMMIT: the txns `from` … `to` of `epoch` are committed. */
export interface Commit {
  readonly kind: 'commit';
  readonly epoch: number;
  readonly from: number;
  readonly to: number;
}

/**
 * INFORM: the attached txns are committed and begin at this zxid. Only observers get it, in place of PROPOSE and COMMIT, and they
 * send no ACK.
 */
export interface Inform {
  readonly kind: 'inform';
  readonly epoch: number;
  readonly zxidEpoch: number;
  readonly zxidCounter: number;
}

/**
 * Flow control: the sender has persisted the leader's history up to this zxid. It opens the window, and never counts towards a
 * quorum. In response to SNAP, an unchanged zxid means that the snapshot was not installed, and the leader must plan the
 * synchronisation again.
 */
export interface Stored {
  readonly kind: 'stored';
  readonly epoch: number;
  readonly zxidEpoch: number;
  readonly zxidCounter: number;
}

/**
 * The leader's heartbeat. `epoch` is 0 until the leader has proposed one. `readRound` is the newest read round, which the
 * response confirms.
 */
export interface Ping {
  readonly kind: 'ping';
  readonly epoch: number;
  readonly readRound: number;
  /** True to request a lease grant. If it is absent, the leader holds no lease and releases all earlier grants. */
  readonly lease?: boolean;
}

/**
 * The response to a ping. It echoes `epoch` and `readRound` only if the sender is synchronised with that leader; otherwise both
 * are 0.
 */
export interface Pong {
  readonly kind: 'pong';
  readonly epoch: number;
  readonly readRound: number;
  readonly grant?: LeaseGrant;
}

/**
 * A follower asks the leader for a read point. Unlike ZooKeeper's SYNC, the leader confirms it with a quorum. A member never uses
 * the same pair of `incarnation` and `context` for two requests.
 */
export interface Sync {
  readonly kind: 'sync';
  readonly epoch: number;
  readonly incarnation: number;
  readonly context: number;
}

/** The leader's response with the read point. If the leader could not confirm it, `confirmed` is false and `index` is 0. */
export interface SyncResponse {
  readonly kind: 'sync-response';
  readonly epoch: number;
  readonly incarnation: number;
  readonly context: number;
  readonly confirmed: boolean;
  readonly index: Index;
  /** True if the leader served the read from its lease, without a read round. */
  readonly leased?: boolean;
}

/**
 * Transfers leadership: the leader of `epoch` names its successor, and the receiver treats that as the result of an election
 * (Shraer et al. 2012, §3.4).
 */
export interface Designate {
  readonly kind: 'designate';
  readonly epoch: number;
  readonly leader: MemberId;
}

/** Formats a message as one line for traces, without its txns. Not meant for the hot path. */
export function describeMessage(message: ZabMessage): string {
  switch (message.kind) {
    case 'notification': {
      const { leader, round, state, peerEpoch } = message;
      const without = message.excluded === undefined ? '' : ` without ${message.excluded.ids.join(',')}`;
      return `vote for ${leader} round ${round} e${peerEpoch} ${zxid(message)} ${stateNames[state] ?? 'unknown'}${without}`;
    }
    case 'cepoch':
      return `CEPOCH e${message.acceptedEpoch}`;
    case 'new-epoch':
      return `NEWEPOCH e${message.epoch}`;
    case 'ack-epoch':
      return `ACK-E e${message.epoch} ${message.counts ? '' : 'not counted '}current e${message.currentEpoch} last ${zxid(message)}`;
    case 'snap':
      return `SNAP e${message.epoch} ${message.meta.index}@${message.meta.epoch.round}`;
    case 'new-leader':
      return `NEWLEADER e${message.epoch} committed ${zxid(message)}`;
    case 'ack-leader':
      return `ACK-LD e${message.epoch}`;
    case 'ack':
    case 'commit':
      return `${message.kind.toUpperCase()} ${run(message)}`;
    case 'ping':
    case 'pong':
      return `${message.kind} e${message.epoch}${message.readRound > 0 ? ` read ${message.readRound}` : ''}`;
    case 'sync':
      return `SYNC e${message.epoch} context ${message.context}`;
    case 'sync-response':
      return `sync-response e${message.epoch} context ${message.context} ${message.confirmed ? `at ${message.index}` : 'refused'}`;
    case 'designate':
      return `designate e${message.epoch} ${message.leader}`;
    default:
      return `${names[message.kind]} e${message.epoch} ${zxid(message)}`;
  }
}

const stateNames: readonly string[] = Object.keys(serverStates);
const names = {
  diff: 'DIFF',
  trunc: 'TRUNC',
  'up-to-date': 'UPTODATE',
  propose: 'PROPOSE',
  inform: 'INFORM',
  stored: 'stored',
} as const;

function zxid({ zxidEpoch, zxidCounter }: { readonly zxidEpoch: number; readonly zxidCounter: number }): string {
  return `(${zxidEpoch},${zxidCounter})`;
}

function run({ epoch, from, to }: Ack | Commit): string {
  return from === to ? `(${epoch},${from})` : `(${epoch},${from}-${to})`;
}

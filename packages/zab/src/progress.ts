import type { EntryBatch, Index, LinkId, MemberId, SnapshotMeta } from '@quorate/interface';
import { createInflight, forgetInflight } from '@quorate/replicated-log';
import type { Inflight } from '@quorate/replicated-log';
import { noZxid } from './zxid.ts';
import type { Zxid } from './zxid.ts';

/**
 * This member's view of another one; on a leader, also how far that follower is on the link that is up. The relation ends with the link:
 * acknowledgements on an earlier link count for nothing (ZOOKEEPER-4712).
 */
export interface Peer {
  readonly id: MemberId;
  /** The link that is up; 0: none, nothing can be sent. */
  link: LinkId;
  isVoter: boolean;
  /** It gets PROPOSE and COMMIT in place of INFORM: from the moment at which it votes to the end of the relation. */
  getsProposals: boolean;
  /** The last txn that it got by INFORM. If it becomes a voter, its ACKs begin behind that. */
  informedTo: Index;
  /** Our vote, or our state, is yet to be told to it. */
  voteOwed: boolean;
  /** When it was last heard from; monotonic milliseconds. */
  heardAt: number;
  stage: PeerStage;
  /** Of its CEPOCH. */
  acceptedEpoch: number;
  /** Of its ACK-E: the last txn that it has logged, and whether it counts towards the epoch. */
  zxid: Zxid;
  counted: boolean;
  /** How it is brought to our history; `none` before that is decided. */
  mode: SyncMode;
  /** Payload bytes sent to it before NEWLEADER. */
  syncBytes: number;
  /** NEWLEADER follows this index: the end of the history when its synchronisation began. */
  registeredTo: Index;
  /** The cursor into the log: the next txn to send. */
  next: Index;
  /** Durable there, as acknowledged on this link (ACK-LD and ACK); 0 before ACK-LD. */
  acked: Index;
  /** COMMITs, or UPTODATE, were sent up to here. */
  commitSent: Index;
  upToDateSent: boolean;
  /** The newest round of reads that it confirmed. */
  readAck: number;
  /** Messages with txns that it has not stored yet, oldest first. */
  readonly inflight: Inflight;
  /** A fetch from the journal under way for this peer, and where it begins; 0: none. The entries that it returned wait in `fetched`. */
  fetch: number;
  fetchFrom: Index;
  fetched: EntryBatch[];
  /** The snapshot that it was offered. */
  offered: SnapshotMeta | undefined;
  /** The journal could not read what it needs next: tried again an election timeout after `damagedSince`. 0: no damage known. */
  damagedAt: Index;
  damagedSince: number;
}

/**
 * `none`: no relation. `info`: sent CEPOCH. `epoch`: was sent NEWEPOCH. `acked`: sent ACK-E, waits for its synchronisation. `snap`: was
 * offered a snapshot. `stream`: is sent the history. `new-leader`: was sent NEWLEADER. `synced`: sent ACK-LD.
 */
export type PeerStage = 'none' | 'info' | 'epoch' | 'acked' | 'snap' | 'stream' | 'new-leader' | 'synced';

/** See {@link Peer.mode}. */
export type SyncMode = 'none' | 'DIFF' | 'TRUNC' | 'SNAP';

/** A peer that nothing is known of yet. */
export function createPeer(id: MemberId, link: LinkId, windowMessages: number): Peer {
  return {
    id,
    link,
    isVoter: false,
    getsProposals: false,
    informedTo: 0,
    voteOwed: false,
    heardAt: 0,
    stage: 'none',
    acceptedEpoch: 0,
    zxid: noZxid,
    counted: false,
    mode: 'none',
    syncBytes: 0,
    registeredTo: 0,
    next: 1,
    acked: 0,
    commitSent: 0,
    upToDateSent: false,
    readAck: 0,
    inflight: createInflight(windowMessages),
    fetch: 0,
    fetchFrom: 0,
    fetched: [],
    offered: undefined,
    damagedAt: 0,
    damagedSince: 0,
  };
}

/** The relation is over, with its link or with our leadership. */
export function endRelation(peer: Peer): void {
  peer.stage = 'none';
  peer.acceptedEpoch = 0;
  peer.zxid = noZxid;
  peer.counted = false;
  peer.mode = 'none';
  peer.syncBytes = 0;
  peer.registeredTo = 0;
  peer.acked = 0;
  peer.getsProposals = peer.isVoter;
  peer.informedTo = 0;
  peer.commitSent = 0;
  peer.upToDateSent = false;
  peer.readAck = 0;
  peer.offered = undefined;
  peer.damagedAt = 0;
  startStream(peer, 1);
  peer.stage = 'none';
}

/** Txns go to it from `next` on, one window at a time. */
export function startStream(peer: Peer, next: Index): void {
  peer.stage = 'stream';
  peer.next = next;
  peer.fetch = 0;
  peer.fetched = [];
  forgetInflight(peer.inflight);
}

/** True where it is sent txns. */
export function isStreaming({ stage }: Peer): boolean {
  return stage === 'stream' || stage === 'new-leader' || stage === 'synced';
}

import { isCheckpointId, isFailure } from '@quorate/interface';
import type { LinkId, MemberId, SnapshotMeta, SnapshotWriter } from '@quorate/interface';
import type { SnapshotChunk } from '@quorate/runtime';
import type { PeerLinks } from '../peers/links.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { ReadAhead } from './read-ahead.ts';
import { snapshotResidue } from './snapshot-format.ts';
import type { Snapshots } from './snapshots.ts';

/** Chunks shrink if one takes longer to arrive. A lost link costs a whole chunk, and the source keeps a snapshot only while it is asked. */
const slowChunkMs = 3000;
const minChunkBytes = 65_536;

/** The state of a snapshot download. */
interface Pull {
  readonly meta: SnapshotMeta;
  /** Takes the snapshot in place of the core, which has not ordered it. */
  readonly onReceived: ((meta: SnapshotMeta) => void) | undefined;
  writer: SnapshotWriter | undefined;
  /** The number of bytes written to the store. `received` also counts those that are not written yet. */
  offset: number;
  received: number;
  /** The chunks that arrived while an earlier one was being written. */
  readonly waiting: Uint8Array[];
  /** The link that was asked last, which may send further chunks unasked. */
  stream: { readonly link: LinkId; readonly ahead: ReadAhead } | undefined;
  /** The preferred source, which is the peer that the core named. */
  peer: MemberId;
  /** The members that do not have the snapshot, or did not reply in time. */
  readonly without: Set<MemberId>;
  /** The link on which a request is outstanding, or 0 if there is none. */
  link: LinkId;
  askedAtMs: number;
  writing: boolean;
  /** True once the store was asked for the writer. On a node, a download does not open its file before it has a slot. */
  hasBegun: boolean;
}

/**
 * Downloads a snapshot chunk by chunk, from the peer that the core named or from any other member that has it. A download resumes
 * after a lost link or a restart. Each chunk is followed by a request for the next, so at most two are in memory. On a long link
 * that request also lets the source send ahead, up to `limits.snapshotReads` chunks.
 */
export class SnapshotPull<M> {
  private readonly member: ReplicaContext<M>;
  private readonly links: PeerLinks;
  private readonly snapshots: Pick<Snapshots<M>, 'received'>;
  private pull: Pull | undefined;
  /**
   * On a node: until when the slot is kept after a superseded checkpoint was denied. The author has pinned the one that is offered next, and
   * would release it while this replica waits for a slot again.
   */
  private slotKeptUntilMs = Number.POSITIVE_INFINITY;
  /** The size to ask for, which outlasts a download because ZAB cancels one with each lost link. */
  private chunkBytes = Number.POSITIVE_INFINITY;
  /** For how long the chunk that was last asked for has been seen arriving. */
  private arrivingMs = 0;

  constructor(member: ReplicaContext<M>, links: PeerLinks, snapshots: Pick<Snapshots<M>, 'received'>) {
    this.member = member;
    this.links = links;
    this.snapshots = snapshots;
  }

  get meta(): SnapshotMeta | undefined {
    return this.pull?.meta;
  }

  get doneBytes(): number {
    return this.pull?.offset ?? 0;
  }

  receive(peer: MemberId, meta: SnapshotMeta, onReceived?: Pull['onReceived']): void {
    if (this.pull?.meta.id === meta.id) {
      this.pull.peer = peer;
      this.pull.without.delete(peer);
      this.ask(this.pull);
      return;
    }
    this.cancel(Number.isFinite(this.slotKeptUntilMs));
    const pull: Pull = {
      meta,
      onReceived,
      writer: undefined,
      offset: 0,
      received: 0,
      waiting: [],
      stream: undefined,
      peer,
      without: new Set(),
      link: 0,
      askedAtMs: 0,
      writing: true,
      hasBegun: false,
    };
    this.pull = pull;
    this.begin(pull);
  }

  private begin(pull: Pull): void {
    const { member } = this;
    if (!this.holdsSlot(this.source(pull))) return;
    pull.hasBegun = true;
    member.options.storage.snapshots.writer(pull.meta, true, (writer) =>
      member.post(() => {
        if (isFailure(writer)) this.giveUp(pull, `${writer.code}: ${writer.text}`);
        else if (this.pull !== pull) writer.abort();
        else {
          pull.writer = writer;
          pull.offset = pull.received = writer.offset;
          pull.writing = false;
          this.proceed(pull);
        }
      }),
    );
  }

  cancel(keepsSlot = false): void {
    this.pull?.writer?.abort();
    this.pull = undefined;
    this.slotKeptUntilMs = Number.POSITIVE_INFINITY;
    if (!keepsSlot) this.member.share?.pool.receiving.release(this.member);
  }

  /** False while a node's other downloads go first. One that has no source must not keep them waiting. */
  private holdsSlot(source: MemberId | undefined): boolean {
    const { member } = this;
    const slots = member.share?.pool.receiving;
    if (slots === undefined) return true;
    if (source === undefined) slots.release(member);
    return source !== undefined && slots.acquire(member);
  }

  private proceed(pull: Pull): void {
    const next = pull.writing ? undefined : pull.waiting.shift();
    if (next !== undefined) this.write(pull, next);
    if (this.pull !== pull) return;
    if (pull.offset < pull.meta.bytes) this.ask(pull);
    else if (!pull.writing) this.finish(pull);
  }

  private ask(pull: Pull): void {
    const { member, links } = this;
    if (pull.writer === undefined || pull.received >= pull.meta.bytes || pull.link !== 0) return;
    const roomBytes = (pull.stream?.ahead.bytes ?? 0) - sizeOf(pull.waiting);
    if (pull.waiting.length > 0 && roomBytes <= 0) return;
    // If no other source is left, try again those that were silent or lacked the snapshot.
    if (this.source(pull) === undefined) pull.without.clear();
    const peer = this.source(pull);
    // The download continues when a link comes up, or a slot is free.
    if (!this.holdsSlot(peer) || peer === undefined) return;
    const link = links.linkOf(peer);
    if (link === undefined) return;
    pull.link = link;
    pull.askedAtMs = member.now();
    if (pull.stream?.link !== link) pull.stream = { link, ahead: new ReadAhead(this.maxAheadBytes, pull.askedAtMs) };
    const request = { kind: 'snapshot-read', id: pull.meta.id, offset: pull.received, maxBytes: this.nextChunkBytes() } as const;
    links.sendRuntime(link, 'bulk', pull.stream.ahead.bytes > 0 ? { ...request, aheadBytes: roomBytes } : request, []);
  }

  /** A chunk that overtakes another is dropped, so only an ordered transport reads ahead. The downloads of a node share their links. */
  private get maxAheadBytes(): number {
    const { options, share } = this.member;
    const bytes = options.limits.snapshotReads * options.limits.snapshotChunkBytes;
    return options.transport.delivery === 'fifo' ? Math.ceil(share === undefined ? bytes : bytes / 2) : 0;
  }

  private nextChunkBytes(): number {
    if (this.arrivingMs > slowChunkMs) this.chunkBytes = Math.max(minChunkBytes, this.chunkBytes >>> 2);
    this.arrivingMs = 0;
    this.chunkBytes = Math.min(this.chunkBytes, this.member.options.limits.snapshotChunkBytes);
    return this.chunkBytes;
  }

  /**
   * Returns the member to download from: the preferred one if it is connected, otherwise any that is not known to lack the
   * snapshot.
   */
  private source(pull: Pull): MemberId | undefined {
    if (!pull.without.has(pull.peer) && this.links.linkOf(pull.peer) !== undefined) return pull.peer;
    for (const peer of this.links.peers()) if (!pull.without.has(peer)) return peer;
    return undefined;
  }

  /** Handles a received chunk. Returns false if it is malformed. */
  chunk(link: LinkId, peer: MemberId, message: SnapshotChunk, bytes: Uint8Array): boolean {
    const { pull, member } = this;
    if (pull === undefined || pull.meta.id !== message.id || pull.received !== message.offset) return true;
    const isSentAhead = pull.stream?.link === link && sizeOf(pull.waiting) < this.maxAheadBytes;
    if (pull.link !== link && !isSentAhead) return true;
    pull.link = 0;
    if (message.total === 0) {
      pull.stream = undefined;
      pull.without.add(peer);
      if (this.source(pull) !== undefined) this.ask(pull);
      // If a write is in flight, its completion asks all members once more, so do not give up yet.
      else if (!pull.writing)
        this.giveUp(pull, 'E_SNAP_GONE: no connected member still has this snapshot', isCheckpointId(pull.meta.id));
      return true;
    }
    const fits = bytes.length > 0 && bytes.length <= member.options.limits.snapshotChunkBytes;
    const inside = message.total === pull.meta.bytes && pull.received + bytes.length <= pull.meta.bytes;
    if (!fits || !inside || member.options.host.crc32(bytes, 0) !== message.checksum) return false;
    if (this.arrivingMs < slowChunkMs / 3) this.chunkBytes *= 2;
    pull.received += bytes.length;
    pull.waiting.push(bytes);
    pull.stream?.ahead.arrived(bytes.length, member.now());
    this.proceed(pull);
    return true;
  }

  private write(pull: Pull, bytes: Uint8Array): void {
    pull.writing = true;
    pull.writer?.write(bytes, (problem) =>
      this.member.post(() => {
        if (this.pull !== pull) return;
        pull.writing = false;
        if (problem !== undefined) {
          this.giveUp(pull, `${problem.code}: ${problem.text}`);
          return;
        }
        pull.offset += bytes.length;
        this.proceed(pull);
      }),
    );
  }

  private finish(pull: Pull): void {
    const { member } = this;
    pull.writing = true;
    pull.writer?.finish(snapshotResidue, (result) =>
      member.post(() => {
        if (this.pull !== pull) return;
        if (isFailure(result)) {
          this.giveUp(pull, `${result.code}: ${result.text}`);
          return;
        }
        this.pull = undefined;
        member.share?.pool.receiving.release(member);
        this.snapshots.received(result);
        member.counters.snapshotsReceived += 1;
        member.emit({ type: 'snapshot', stage: 'received', meta: result });
        // The core now decides how the snapshot changes its log, and writes the mark. The state is replaced only after that.
        if (pull.onReceived === undefined) member.step({ type: 'snapshotReceived', meta: result });
        else pull.onReceived(result);
      }),
    );
  }

  private giveUp(pull: Pull, why: string, isSuperseded = false): void {
    if (this.pull !== pull) return;
    this.cancel(isSuperseded);
    if (isSuperseded) this.slotKeptUntilMs = this.member.now() + this.member.options.limits.snapshotPatienceMs;
    this.member.log(
      isSuperseded ? 'info' : 'warn',
      `${why}. The download of snapshot ${pull.meta.id} is abandoned; the leader will offer another one.`,
    );
    this.member.emit({ type: 'snapshot', stage: 'failed', meta: pull.meta });
    if (pull.onReceived === undefined) this.member.step({ type: 'snapshotFailed', meta: pull.meta });
  }

  /** Gives the source more time, because its chunk is arriving. */
  progress(link: LinkId): void {
    if (this.pull?.link !== link) return;
    const now = this.member.now();
    this.arrivingMs += now - this.pull.askedAtMs;
    this.pull.askedAtMs = now;
  }

  linkUp(): void {
    if (this.pull !== undefined) this.ask(this.pull);
  }

  linkDown(link: LinkId): void {
    const { pull } = this;
    if (pull === undefined || pull.link !== link) return;
    pull.link = 0;
    this.ask(pull);
  }

  /**
   * Continues a download that has waited for a slot, or switches to another source if the current one has not replied within
   * `limits.snapshotPatienceMs`. Called once per turn.
   */
  expire(now: number): void {
    const { pull, member } = this;
    if (now >= this.slotKeptUntilMs) this.cancel();
    if (pull?.hasBegun === false) this.begin(pull);
    else if (pull !== undefined && member.share !== undefined) this.ask(pull);
    if (pull === undefined || pull.link === 0 || now < this.controlDeadlineMs) return;
    const silent = this.links.peerOf(pull.link);
    pull.link = 0;
    pull.stream = undefined;
    if (silent !== undefined) pull.without.add(silent);
    member.share?.pool.receiving.release(member);
    this.ask(pull);
  }

  get isWaiting(): boolean {
    return this.pull !== undefined || Number.isFinite(this.slotKeptUntilMs);
  }

  get controlDeadlineMs(): number {
    const { pull } = this;
    if (pull === undefined || pull.link === 0) return this.slotKeptUntilMs;
    return pull.askedAtMs + this.member.options.limits.snapshotPatienceMs;
  }
}

function sizeOf(chunks: readonly Uint8Array[]): number {
  return chunks.reduce((sum, { length }) => sum + length, 0);
}

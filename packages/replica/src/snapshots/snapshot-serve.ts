import { isCheckpointId, isFailure } from '@quorate/interface';
import type { LinkId } from '@quorate/interface';
import type { SnapshotRead } from '@quorate/runtime';
import type { Uses } from '../components.ts';
import type { LearnerThrottle } from './learner-throttle.ts';
import type { PeerLinks } from '../peers/links.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { saturatedAt } from '../peers/pacing.ts';
import type { Snapshots } from './snapshots.ts';

const lostFile = new Set(['E_SNAP_DAMAGED', 'E_SNAP_MISSING', 'E_DISK_MISSING', 'E_DISK_IO']);

/** The download on one link. It is kept after its last chunk, so that the requests for chunks in flight are not answered again. */
interface Stream {
  /** The latest request. */
  request: SnapshotRead;
  /** The offset of the first byte that has not been sent. */
  next: number;
  isReading: boolean;
  isOver: boolean;
}

/** Serves chunks of stored snapshots to other members, at most `limits.snapshotReads` at a time. */
export class SnapshotServe<M> {
  private readonly member: ReplicaContext<M>;
  private readonly links: PeerLinks;
  private readonly snapshots: Readonly<Snapshots<M>>;
  private readonly throttle: Uses<LearnerThrottle<M>, 'admit'>;
  /** A request that continues no stream replaces the one of its link, which the peer has given up on. */
  private readonly streams = new Map<LinkId, Stream>();
  private readonly throttled = new Set<LinkId>();
  private reading = 0;

  constructor(
    member: ReplicaContext<M>,
    links: PeerLinks,
    snapshots: Readonly<Snapshots<M>>,
    throttle: Uses<LearnerThrottle<M>, 'admit'>,
  ) {
    this.member = member;
    this.links = links;
    this.snapshots = snapshots;
    this.throttle = throttle;
  }

  read(link: LinkId, request: SnapshotRead): void {
    const { streams } = this;
    for (const old of streams.keys()) if (this.links.peerOf(old) === undefined) streams.delete(old);
    const stream = streams.get(link);
    const continues = request.aheadBytes !== undefined && stream?.request.id === request.id && stream.next >= request.offset;
    if (continues) stream.request = request;
    else streams.set(link, { request, next: request.offset, isReading: false, isOver: false });
    this.proceed(link);
  }

  private proceed(link: LinkId): void {
    const { limits, transport } = this.member.options;
    const due = (): Stream | undefined => {
      const stream = this.streams.get(link);
      if (stream === undefined || stream.isReading || stream.isOver) return undefined;
      const { offset, aheadBytes = 1 } = stream.request;
      const maxBytes = Math.min(limits.snapshotReads * limits.snapshotChunkBytes, saturatedAt(transport, link) ?? Infinity);
      return stream.next < offset + Math.max(1, Math.min(aheadBytes, maxBytes)) ? stream : undefined;
    };
    if (this.throttled.has(link) || due() === undefined) return;
    this.throttled.add(link);
    this.throttle.admit(this.links.peerOf(link), limits.snapshotChunkBytes, (granted, spent) => {
      this.throttled.delete(link);
      const stream = due();
      if (stream === undefined) return;
      // The downloads of many groups may share a narrow link, and each must ask again before its snapshot counts as unused.
      const inTwoSeconds = 2 * (saturatedAt(transport, link) ?? Infinity);
      const maxBytes = Math.max(1, Math.min(stream.request.maxBytes, granted, inTwoSeconds));
      this.answer(link, stream, { kind: 'snapshot-read', id: stream.request.id, offset: stream.next, maxBytes }, spent);
    });
  }

  private answer(link: LinkId, stream: Stream, request: SnapshotRead, spent: (bytes: number) => void): void {
    const { member, snapshots } = this;
    const { limits, storage, host } = member.options;
    const send = (chunk: Uint8Array, total: number, checksum = host.crc32(chunk, 0)): void => {
      spent(chunk.length);
      snapshots.checkpoints?.peerCatchesUp(true);
      const { id, offset } = request;
      this.links.sendRuntime(link, 'bulk', { kind: 'snapshot-chunk', id, offset, total, checksum }, [chunk]);
      stream.next += chunk.length;
      stream.isReading = false;
      stream.isOver = stream.next >= total || chunk.length === 0;
      this.proceed(link);
    };
    // The state may have been wrong long before that was noticed. Without a better one, the peer must catch up to take part in a repair.
    const { problem, healthy } = member.standing;
    if (member.patches?.failure !== undefined || (problem !== undefined && healthy.length > 0)) return this.deny(link, stream);
    const peer = this.links.peerOf(link);
    if (snapshots.checkpoints !== undefined && peer !== undefined && isCheckpointId(request.id, member.options.self)) {
      // Exports are read after a turn has flushed its links, so the next turn sends the chunk.
      const done = (chunk?: Uint8Array, total = 0): void =>
        member.post(() => (chunk === undefined ? this.deny(link, stream) : send(chunk, total)));
      stream.isReading = true;
      snapshots.checkpoints.exports.read(peer, { ...request, done });
      return;
    }
    const meta = snapshots.known.get(request.id);
    if (meta === undefined) {
      this.deny(link, stream);
      return;
    }
    if (this.reading >= limits.snapshotReads) return; // Drop the request. The peer will time out, and retry here or at another member.
    this.reading += 1;
    stream.isReading = true;
    snapshots.served(meta.id);
    storage.snapshots.read(meta.id, request.offset, request.maxBytes, (chunk, known) =>
      member.post(() => {
        this.reading -= 1;
        if (isFailure(chunk)) {
          member.log('error', `${chunk.code}: ${chunk.text}`);
          // The peer would be offered the same snapshot again and again, so it is replaced even if the scrub is off.
          if (meta.id === snapshots.current?.id && lostFile.has(chunk.code)) storage.journal.onDamage?.(chunk);
          this.deny(link, stream);
          return;
        }
        send(chunk, meta.bytes, known);
      }),
    );
  }

  private deny(link: LinkId, stream: Stream): void {
    const [{ id }, offset] = [stream.request, stream.next];
    stream.isOver = true;
    this.links.sendRuntime(link, 'bulk', { kind: 'snapshot-chunk', id, offset, total: 0, checksum: 0 }, []);
  }
}

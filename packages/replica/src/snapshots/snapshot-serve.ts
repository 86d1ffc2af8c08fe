import { isFailure } from '@quorate/interface';
import type { LinkId, SnapshotRead } from '@quorate/interface';
import { isCheckpointId } from '@quorate/interface/internal';
import type { Uses } from '../components.ts';
import type { LearnerThrottle } from './learner-throttle.ts';
import type { PeerLinks } from '../peers/links.ts';
import type { Member } from '../member.ts';
import { saturatedAt } from '../peers/pacing.ts';
import type { Snapshots } from './snapshots.ts';

const lostFile = new Set(['E_SNAP_DAMAGED', 'E_SNAP_MISSING', 'E_DISK_MISSING', 'E_DISK_IO']);

/** Serves chunks of stored snapshots to other members, at most `limits.snapshotReads` at a time. */
export class SnapshotServe<M> {
  private readonly member: Member<M>;
  private readonly links: PeerLinks;
  private readonly snapshots: Readonly<Snapshots<M>>;
  private readonly throttle: Uses<LearnerThrottle<M>, 'admit'>;
  /** The latest throttled request on each link. A new request replaces the earlier one, which the peer has given up on. */
  private readonly waiting = new Map<LinkId, SnapshotRead>();
  private reading = 0;

  constructor(
    member: Member<M>,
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
    const isInLine = this.waiting.has(link);
    this.waiting.set(link, request);
    if (isInLine) return;
    this.throttle.admit(this.links.peerOf(link), this.member.options.limits.snapshotChunkBytes, (granted, spent) => {
      const newest = this.waiting.get(link) ?? request;
      this.waiting.delete(link);
      // The downloads of many groups may share a narrow link, and each must ask again before its snapshot counts as unused.
      const inTwoSeconds = 2 * (saturatedAt(this.member.options.transport, link) ?? Infinity);
      this.answer(link, { ...newest, maxBytes: Math.max(1, Math.min(newest.maxBytes, granted, inTwoSeconds)) }, spent);
    });
  }

  private answer(link: LinkId, request: SnapshotRead, spent: (bytes: number) => void): void {
    const { member, snapshots } = this;
    const { limits, storage, host } = member.options;
    const send = (chunk: Uint8Array, total: number, checksum = host.crc32(chunk, 0)): void => {
      spent(chunk.length);
      snapshots.checkpoints?.peerCatchesUp(true);
      const { id, offset } = request;
      this.links.sendRuntime(link, 'bulk', { kind: 'snapshot-chunk', id, offset, total, checksum }, [chunk]);
    };
    const peer = this.links.peerOf(link);
    if (snapshots.checkpoints !== undefined && peer !== undefined && isCheckpointId(request.id, member.options.self)) {
      // Exports are read after a turn has flushed its links, so the next turn sends the chunk.
      const done = (chunk?: Uint8Array, total = 0): void =>
        member.post(() => (chunk === undefined ? this.deny(link, request) : send(chunk, total)));
      snapshots.checkpoints.exports.read(peer, { ...request, done });
      return;
    }
    const meta = snapshots.known.get(request.id);
    if (meta === undefined) {
      this.deny(link, request);
      return;
    }
    if (this.reading >= limits.snapshotReads) return; // Drop the request. The peer will time out, and retry here or at another member.
    this.reading += 1;
    snapshots.served(meta.id);
    storage.snapshots.read(meta.id, request.offset, request.maxBytes, (chunk, known) =>
      member.post(() => {
        this.reading -= 1;
        if (isFailure(chunk)) {
          member.log('error', `${chunk.code}: ${chunk.text}`);
          // The peer would be offered the same snapshot again and again, so it is replaced even if the scrub is off.
          if (meta.id === snapshots.current?.id && lostFile.has(chunk.code)) storage.journal.onDamage?.(chunk);
          this.deny(link, request);
          return;
        }
        send(chunk, meta.bytes, known);
      }),
    );
  }

  private deny(link: LinkId, { id, offset }: SnapshotRead): void {
    this.links.sendRuntime(link, 'bulk', { kind: 'snapshot-chunk', id, offset, total: 0, checksum: 0 }, []);
  }
}

import { failure, isFailure } from '@quorate/interface';
import type { CheckpointExport, MemberId } from '@quorate/interface';
import type { GuardedReader } from '../apply/guarded-machine.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { keepServedMs } from '../snapshots/snapshot-schedule.ts';
import { ExportCursor } from './export-cursor.ts';
import type { ChunkRequest } from './export-cursor.ts';
import type { StoredCheckpoint } from './stored-checkpoint.ts';

const released = failure('E_NOT_READY', 'the member has stopped or installs a snapshot, which ends a backup. Try again.', 70);

/** Each such time that a download has lasted lets it pause for another `keepServedMs`, because it has more to lose. */
const earnsPauseMs = 5000;
const maxExtraMs = 300_000;

interface Download {
  cursor: ExportCursor | undefined;
  readonly beganMs: number;
  untilMs: number;
  /** How long the download is kept beyond `untilMs`, unless somebody waits for the pin. */
  extraMs: number;
}

/** An exported checkpoint, and the peers and backups that read it. */
export class CheckpointPin<M> {
  readonly checkpoint: StoredCheckpoint;
  private readonly member: ReplicaContext<M>;
  private readonly exported: CheckpointExport;
  private readonly downloads = new Map<MemberId, Download>();
  private readonly backups = new Set<GuardedReader>();

  constructor(member: ReplicaContext<M>, checkpoint: StoredCheckpoint, exported: CheckpointExport) {
    this.member = member;
    this.checkpoint = checkpoint;
    this.exported = exported;
  }

  /** The time at which the next download may be given up. */
  get deadlineMs(): number {
    const now = this.member.now();
    return Math.min(...[...this.downloads.values()].map(({ untilMs, extraMs }) => (now < untilMs ? untilMs : untilMs + extraMs)));
  }

  get hasBackups(): boolean {
    return this.backups.size > 0;
  }

  /** Forgets the peers that have stopped asking, and with `isWanted` also those that have all bytes. Returns true if nobody is left. */
  isUnused(now: number, isWanted: boolean): boolean {
    for (const [peer, { cursor, untilMs, extraMs }] of this.downloads) {
      if (isWanted ? now < untilMs && cursor?.isEnded !== true : now < untilMs + extraMs) continue;
      cursor?.close();
      this.downloads.delete(peer);
    }
    return this.downloads.size + this.backups.size === 0;
  }

  /** Works on a request until `untilMs`. Returns true if it is answered. */
  serve(peer: MemberId, request: ChunkRequest, untilMs: number): boolean {
    const { member, checkpoint } = this;
    const { meta, section } = checkpoint;
    const download = this.downloads.get(peer) ?? { cursor: undefined, beganMs: member.now(), untilMs: 0, extraMs: 0 };
    // A peer that asks for a superseded checkpoint is offered this one next, so the pin is kept for that peer too.
    download.untilMs = member.now() + keepServedMs;
    if (meta !== undefined) this.downloads.set(peer, download);
    if (meta?.id !== request.id || request.offset >= meta.bytes) {
      request.done();
      return true;
    }
    if (download.cursor?.canRead(request.offset) !== true) {
      download.cursor?.close();
      const reader = member.machine.snapshot(this.exported);
      download.cursor = reader && new ExportCursor(reader, section, meta.bytes, member.options.host);
    }
    const chunk = download.cursor?.read(request, untilMs);
    if (download.cursor !== undefined && chunk === undefined) return false;
    if (chunk === undefined || isFailure(chunk)) {
      if (chunk !== undefined) member.log('error', `${chunk.code}: ${chunk.text}`);
      download.cursor?.close();
      this.downloads.delete(peer);
      request.done();
      return true;
    }
    if (download.cursor?.isEnded === true) download.untilMs = member.now() + member.options.limits.snapshotPatienceMs;
    const earnedMs = Math.floor((member.now() - download.beganMs) / earnsPauseMs) * keepServedMs;
    download.extraMs = Math.min(earnedMs, download.cursor?.isEnded === true ? keepServedMs : maxExtraMs);
    request.done(chunk, meta.bytes);
    return true;
  }

  /** Returns a reader for a backup, or undefined if the state machine fails. */
  openBackup(): GuardedReader | undefined {
    const reader = this.member.machine.snapshot(this.exported);
    if (reader === undefined) return undefined;
    this.backups.add(reader);
    return {
      version: reader.version,
      next: (maxBytes) => (this.backups.has(reader) ? reader.next(maxBytes) : released),
      close: () => {
        if (this.backups.delete(reader)) reader.close();
        this.member.request();
      },
    };
  }

  close(): void {
    for (const { cursor } of this.downloads.values()) cursor?.close();
    for (const reader of this.backups) reader.close();
    this.downloads.clear();
    this.backups.clear();
    this.member.machine.contain('CheckpointExport.close', () => this.exported.close());
  }
}

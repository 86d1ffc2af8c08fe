import { isFailure } from '@quorate/interface';
import type { CheckpointExport, ConsensusError, Index, MemberId } from '@quorate/interface';
import type { GuardedReader } from '../apply/guarded-machine.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { CheckpointPin } from './checkpoint-pin.ts';
import type { Engine } from './engine.ts';
import type { ChunkRequest } from './export-cursor.ts';
import type { StoredCheckpoint } from './stored-checkpoint.ts';

/** A backup that waits for a checkpoint at or after `index`. */
export interface BackupRequest {
  readonly index: Index;
  /** It limits only the wait for the readers of an older checkpoint. */
  readonly deadlineMs: number;
  readonly done: (result: { checkpoint: StoredCheckpoint; reader: GuardedReader | undefined } | ConsensusError) => void;
}

const maxBackups = 64;

/** Exports the last checkpoint when a peer or a backup needs it. All share one pin, because an engine may keep only one old version. */
export class CheckpointExports<M> {
  pin: CheckpointPin<M> | undefined;
  /** True from the call of `export` until its result is handled. */
  isOpening = false;
  private readonly member: ReplicaContext<M>;
  private readonly engine: Engine<M>;
  private readonly requests = new Map<MemberId, ChunkRequest>();
  private backups: BackupRequest[] = [];
  /** An export that is open, and has not become `pin` yet. */
  private opened: CheckpointExport | undefined;

  constructor(member: ReplicaContext<M>, engine: Engine<M>) {
    this.member = member;
    this.engine = engine;
  }

  /** A peer's new request replaces its earlier one, which it has given up on. */
  read(peer: MemberId, request: ChunkRequest): void {
    this.requests.set(peer, request);
    this.member.request();
  }

  backUp(request: BackupRequest): void {
    if (this.backups.length < maxBackups) this.backups.push(request);
    else request.done(this.member.error('E_OVERLOADED', 'too many backups wait. Try again later.', 'not-applied'));
    this.member.request();
  }

  /** True if a backup needs a checkpoint after `last`, and could export it. */
  needsCheckpoint(last: StoredCheckpoint | undefined): boolean {
    return this.pin === undefined && this.backups.some(({ index }) => index > (last?.index ?? -1));
  }

  get deadlineMs(): number {
    if (this.pin === undefined) return Number.POSITIVE_INFINITY;
    return Math.min(this.pin.deadlineMs, ...this.backups.map(({ deadlineMs }) => deadlineMs));
  }

  /**
   * Called once per turn. `last` is undefined while nothing may be exported, and `isWanted` is true if somebody waits for a later mark.
   */
  proceed(last: StoredCheckpoint | undefined, isWanted: boolean): void {
    const { pin, member } = this;
    if (pin !== undefined) {
      const untilMs = member.now() + member.options.limits.sliceMs;
      for (const [peer, request] of this.requests) {
        if (pin.serve(peer, request, untilMs)) this.requests.delete(peer);
        else member.request();
      }
      if (this.backups.length > 0) this.serveBackups(pin);
      if (!pin.isUnused(member.now(), isWanted || this.backups.length > 0)) return;
      this.release();
    }
    if (last === undefined || this.isOpening) return;
    // A checkpoint that is not offered would only keep the next one from being marked.
    if (last.meta === undefined) this.denyAll();
    if (this.requests.size > 0 || this.backups.some(({ index }) => index <= last.index)) this.open(last);
  }

  release(): void {
    const { opened } = this;
    this.pin?.close();
    this.pin = this.opened = undefined;
    if (opened !== undefined) this.member.machine.contain('CheckpointExport.close', () => opened.close());
  }

  giveUpAll(): void {
    this.failBackups(this.member.error('E_STOPPED', 'this member has stopped.', 'not-applied'));
  }

  private failBackups(error: ConsensusError): void {
    for (const backup of this.backups.splice(0)) this.answer(backup, error);
  }

  private open(last: StoredCheckpoint): void {
    const { member, engine } = this;
    this.isOpening = true;
    engine.call<Parameters<Parameters<typeof engine.durable.export>[0]>[0]>(
      'export',
      (finish) => engine.durable.export(finish),
      (result) => {
        if (!isFailure(result)) this.opened = result;
        member.post(() => {
          this.isOpening = false;
          if (isFailure(result)) {
            member.log('error', `${result.code}: ${result.text}`);
            this.denyAll();
            this.failBackups(member.error('E_STATE_MACHINE', result.text, 'not-applied'));
          } else if (this.opened !== undefined) this.pin = new CheckpointPin(member, last, this.opened);
          this.opened = undefined;
        });
      },
    );
  }

  private serveBackups(pin: CheckpointPin<M>): void {
    const { member } = this;
    const { checkpoint } = pin;
    const busy = 'a peer or another backup is still reading an older checkpoint. Try again later, or ask another member.';
    for (const backup of this.backups.splice(0)) {
      if (backup.index <= checkpoint.index) this.answer(backup, { checkpoint, reader: pin.openBackup() });
      else if (member.now() < backup.deadlineMs || pin.isUnused(member.now(), true)) this.backups.push(backup);
      else this.answer(backup, member.error('E_NOT_READY', busy, 'not-applied'));
    }
  }

  private answer({ done }: BackupRequest, result: Parameters<BackupRequest['done']>[0]): void {
    this.member.deliver(() => done(result), 0, undefined, undefined);
  }

  private denyAll(): void {
    for (const { done } of this.requests.values()) done();
    this.requests.clear();
  }
}

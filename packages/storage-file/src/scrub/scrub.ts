import { firstScrubDelayMs, isFailure } from '@quorate/interface';
import type { Disk, Failure, ScrubEvent } from '@quorate/interface';
import { loop } from '../io/loop.ts';
import type { Done } from '../io/whole-file.ts';
import type { JournalContext } from '../journal/segment.ts';
import { ThrottledReads } from './throttled-reads.ts';

/** One file that the scrub verifies. */
export interface ScrubTarget {
  readonly path: string;
  /** Damage that recovery has found already. */
  readonly damage?: Failure | undefined;
  /** True if the member's memory can replace the whole file, should it be deleted. */
  readonly isRewritable?: boolean;
  /** False once the file is obsolete or was replaced. Whatever a check has found by then does not count. */
  isNeeded(): boolean;
  /** True while damage from the file lives on elsewhere. Default: never. */
  readonly lingers?: () => boolean;
  check(disk: Disk, done: Done): void;
  /** Works towards making the file obsolete. It is called repeatedly until it is. */
  repair(damage: Failure): void;
}

/** The pauses between attempts to repair. They grow, because an attempt may cost a snapshot. */
const minRetryMs = 250;
const maxRetryMs = 60_000;
/** The failures that mean damage. Any other one, such as a lack of file descriptors, says nothing about the data. */
const damageCodes = /^E_(?:JOURNAL_\w+|SNAP_\w+|\w+_DAMAGED|DISK_IO)$/u;

/** Says whether the whole directory may have been deleted or moved. */
export interface Presence {
  mayBeMissing(done: (mayBe: boolean) => void): void;
}

/** Reads all files of a storage slowly, again and again, and has those repaired that fail two checks in a row. */
export class Scrub {
  readonly #host: JournalContext['host'];
  readonly #presence: Presence | undefined;
  readonly #reads: ThrottledReads;
  readonly #targets: () => ScrubTarget[];
  readonly #intervalMs: number;
  readonly #report: (event: ScrubEvent) => void;
  /** The paths of the files that are being repaired. */
  readonly #damaged = new Set<string>();
  readonly #timers = new Set<{ cancel(): void }>();
  #isStopped = false;

  constructor(
    context: Pick<JournalContext, 'disk' | 'host'> & { readonly presence?: Presence | undefined },
    targets: () => ScrubTarget[],
    intervalMs: number,
    report: (event: ScrubEvent) => void,
  ) {
    this.#host = context.host;
    this.#presence = context.presence;
    this.#reads = new ThrottledReads(context);
    this.#targets = targets;
    this.#intervalMs = intervalMs;
    this.#report = report;
  }

  begin(): void {
    for (const target of this.#targets()) if (target.damage !== undefined) this.#found(target, target.damage);
    this.#after(firstScrubDelayMs(this.#intervalMs), () => this.#pass());
  }

  /** Has a file repaired at once in which another reader has met damage. */
  noteReadFailure(path: string, failed: Failure): void {
    if (this.#isStopped || this.#damaged.has(path) || !damageCodes.test(failed.code)) return;
    const target = this.#targets().find((one) => one.path === path);
    if (target?.isNeeded() === true) this.#unlessGone(failed, (damage) => damage && this.#found(target, damage));
  }

  stop(): void {
    this.#isStopped = true;
    for (const timer of this.#timers) timer.cancel();
    this.#reads.stop();
  }

  #pass(): void {
    const targets = this.#targets();
    const bytesBefore = this.#reads.bytes;
    loop((again) => {
      if (this.#isStopped) return;
      const target = targets.pop();
      if (target === undefined) {
        this.#after(this.#intervalMs, () => this.#pass());
        return this.#report({ type: 'passed', bytes: this.#reads.bytes - bytesBefore });
      }
      // The second check rules out a fault of the read itself.
      this.#check(target, (first) => {
        if (first === undefined) return again();
        this.#check(target, (second) => {
          if (second !== undefined) this.#found(target, second);
          again();
        });
      });
    });
  }

  #check(target: ScrubTarget, done: Done): void {
    if (this.#damaged.has(target.path) || !target.isNeeded()) return done();
    target.check(this.#reads.disk, (failed) =>
      this.#unlessGone(failed, (damage) => done(isFailure(damage) && !this.#isStopped && target.isNeeded() ? damage : undefined)),
    );
  }

  /** The files of a directory that was deleted or moved are not damaged. A repair would fail, and the member would give up its state. */
  #unlessGone(failed: Failure | undefined, done: Done): void {
    if (failed?.code.endsWith('_MISSING') !== true || this.#presence === undefined) return done(failed);
    this.#presence.mayBeMissing((mayBe) => done(mayBe ? undefined : failed));
  }

  #found(target: ScrubTarget, damage: Failure): void {
    if (damageCodes.test(damage.code)) this.repair(target, damage);
    else if (!this.#damaged.has(target.path))
      this.#report({ type: 'skipped', text: `${damage.code}: the scrub could not check ${target.path}: ${damage.text}` });
  }

  /** Has a file repaired, unless that is under way. It needs no `begin`. */
  repair(target: ScrubTarget, damage: Failure): void {
    const { path } = target;
    if (this.#damaged.has(path)) return;
    this.#damaged.add(path);
    const what = damage.reason === 'lost-data' ? `${damage.fact} Check the disk.` : damage.text;
    this.#report({ type: 'found', text: `${damage.code}: found damage, and began to repair it: ${what}` });
    const attempt = (retryMs: number): void => {
      if (target.isNeeded() || target.lingers?.() === true) {
        this.#after(retryMs, () => attempt(Math.min(2 * retryMs, maxRetryMs)));
        if (!this.#isStopped) target.repair(damage);
        return;
      }
      this.#damaged.delete(path);
      this.#report({ type: 'repaired', text: `repaired the damage in ${path}` });
    };
    attempt(minRetryMs);
  }

  #after(delayMs: number, run: () => void): void {
    if (this.#isStopped) return;
    const timer = this.#host.at(this.#host.monotonicMs() + delayMs, () => {
      this.#timers.delete(timer);
      run();
    });
    this.#timers.add(timer);
  }
}

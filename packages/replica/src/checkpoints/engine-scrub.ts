import { firstScrubDelayMs, isFailure } from '@quorate/interface';
import type { Failure, Host, ScrubEvent, ScrubStep } from '@quorate/interface';

/** About 4 MiB a second, as for the storage's files. */
const bytesPerMs = 4096;
const minPauseMs = 5;
/** How often a damaged member looks whether the others can do without it. */
const spareCheckMs = 1000;

/** What an {@link EngineScrub} reads, and whom it tells. */
export interface ScrubSetup {
  readonly host: Pick<Host, 'at' | 'monotonicMs'>;
  readonly intervalMs: number;
  /** Does what `DurableState.scrub` does. */
  readonly step: (done: (step: ScrubStep | Failure) => void) => void;
  readonly report: (event: ScrubEvent) => void;
  /** Undefined if nothing would replace the damaged copy. */
  readonly replace: ((damage: Failure) => void) | undefined;
  /** This copy's place in the order in which damaged ones are given up, from 0, or Infinity while the others need it. */
  readonly rank: () => number;
}

/**
 * Reads an engine slowly, again and again. Its state is not in memory, so only a replacement repairs it. The damaged copy is given up only
 * once the others can do without it, because nothing may ever need the damaged part.
 */
export class EngineScrub {
  passes = 0;
  hasFoundDamage = false;
  private readonly setup: ScrubSetup;
  private bytes = 0;
  private timer: { cancel(): void } | undefined;
  private isStopped = false;

  constructor(setup: ScrubSetup) {
    this.setup = setup;
  }

  begin(delayMs: number = firstScrubDelayMs(this.setup.intervalMs)): void {
    this.after(delayMs, () => this.read(false));
  }

  stop(): void {
    this.isStopped = true;
    this.timer?.cancel();
  }

  private read(isRepeat: boolean): void {
    const { step, intervalMs, report } = this.setup;
    step((result) => {
      if (this.isStopped) return;
      // The second read rules out a fault of the read itself.
      if (isFailure(result)) return isRepeat ? this.failed(result) : this.after(minPauseMs, () => this.read(true));
      this.bytes += result.bytes;
      if (!result.isLast) return this.begin(Math.max(minPauseMs, result.bytes / bytesPerMs));
      const { bytes } = this;
      [this.bytes, this.passes] = [0, this.passes + 1];
      this.begin(intervalMs);
      report({ type: 'passed', bytes });
    });
  }

  private failed(damage: Failure): void {
    const { report, replace, rank } = this.setup;
    if (damage.code !== 'E_DATA_DAMAGED') {
      this.begin(this.setup.intervalMs);
      return report({ type: 'skipped', text: `${damage.code}: the scrub could not check the engine: ${damage.text}` });
    }
    this.hasFoundDamage = true;
    const what = damage.reason === 'lost-data' ? `${damage.fact} Check the disk.` : damage.text;
    const next =
      replace === undefined
        ? 'Replace this member or node, or turn on self-repair.'
        : 'This copy is replaced once the others have a quorum without it.';
    report({ type: 'found', text: `${damage.code}: found damage in the engine: ${what} ${next}` });
    // The members' checks are not in step, so each rank waits for two more, in which it sees an earlier one leave.
    const attempt = (spareChecks: number): void => {
      const place = rank();
      if (spareChecks >= 2 * place) replace?.(damage);
      else this.after(spareCheckMs, () => attempt(Number.isFinite(place) ? spareChecks + 1 : 0));
    };
    return replace && attempt(0);
  }

  private after(delayMs: number, run: () => void): void {
    const { host } = this.setup;
    if (!this.isStopped) this.timer = host.at(host.monotonicMs() + delayMs, run);
  }
}

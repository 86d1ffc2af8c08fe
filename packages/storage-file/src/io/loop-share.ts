const windowMs = 200;
const minSyncs = 8;
/** Syncs may take this share of the time from an event loop with other work. */
const maxSyncShare = 0.05;
/** A loop has other work if that takes this share of the time. */
const minOtherShare = 0.2;
/** A faster sync costs the event loop little more than handing it to a thread and waking up for the answer. */
const minSyncMs = 0.5;
/** A fast disk also needs time to transfer a batch. Without this allowance a member at full load would take its disk for slow. */
const bytesPerMs = 131_072;

/** Tells whether syncs take too much of the event loop from other work, or would if they ran there. */
export class LoopShare {
  /** The verdict on the last complete window. */
  isTooLarge = false;
  readonly #idleMs: () => number;
  #began: { readonly atMs: number; readonly idleMs: number } | undefined;
  #syncs = 0;
  #fastSyncs = 0;
  #syncMs = 0;
  #blockedMs = 0;

  /** `idleMs` returns the total time for which the event loop has had nothing to do. */
  constructor(idleMs: () => number) {
    this.#idleMs = idleMs;
  }

  /** Records a sync that ended at `nowMs`. `bytes` is the size of its batch, and `blockedMs` is its time in the loop. */
  record(durationMs: number, bytes: number, blockedMs: number, nowMs: number): void {
    this.#syncs++;
    if (durationMs < minSyncMs + bytes / bytesPerMs) this.#fastSyncs++;
    this.#syncMs += durationMs;
    this.#blockedMs += blockedMs;
    const began = this.#began;
    if (began !== undefined && (nowMs < began.atMs + windowMs || this.#syncs < minSyncs)) return;
    const idleMs = this.#idleMs();
    if (began !== undefined) {
      const spanMs = nowMs - began.atMs;
      const otherMs = spanMs - (idleMs - began.idleMs) - this.#blockedMs;
      // On a busy machine many syncs of a fast disk are slow, so a quarter of fast ones is enough to call it fast.
      const isFast = this.#fastSyncs * 4 >= this.#syncs;
      this.isTooLarge = !isFast && this.#syncMs > maxSyncShare * spanMs && otherMs >= minOtherShare * spanMs;
    }
    this.#began = { atMs: nowMs, idleMs };
    this.#syncs = this.#fastSyncs = this.#syncMs = this.#blockedMs = 0;
  }
}

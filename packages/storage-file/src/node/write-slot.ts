/** The bit of `signal` that says that the slot holds a write. The bits below count the messages that the thread has not finished. */
export const holdsWrite = 0x4000_0000;

/**
 * Memory that the journal's thread shares with the event loop. The thread sleeps on `signal` between jobs. A write that is passed here
 * needs no serialization and no turn of the thread's event loop, which together cost more than the write and its sync.
 */
export interface WriteSlot {
  readonly signal: Int32Array;
  /** The descriptor, the number of bytes, the position, and the descriptor to sync. */
  readonly write: Float64Array;
}

export function createWriteSlot(): WriteSlot {
  return { signal: new Int32Array(new SharedArrayBuffer(4)), write: new Float64Array(new SharedArrayBuffer(32)) };
}

/** Wakes the thread for a message, with 1, or for the write in the slot, with `holdsWrite`. */
export function wake({ signal }: WriteSlot, reason: number): void {
  Atomics.add(signal, 0, reason);
  Atomics.notify(signal, 0);
}

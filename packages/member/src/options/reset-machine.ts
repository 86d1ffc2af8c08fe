import type { StateMachine } from '@quorate/interface';

/** An empty state is small. A larger one is not kept in memory for a second start that may never come. */
const maxBytes = 1_048_576;

interface EmptyState {
  readonly chunks: readonly Uint8Array[];
  readonly version: number;
}

/** The state with which each state machine has first been opened, or null if it could not be saved. */
const emptyStates = new WeakMap<StateMachine, EmptyState | null>();

/**
 * Makes sure that a state machine starts empty, also if it has served a member before. The replay of the log would otherwise apply each
 * command to it a second time. Returns false if the state machine may have a state that cannot be undone.
 */
export function resetMachine(machine: StateMachine): boolean {
  const empty = emptyStates.get(machine);
  if (empty === undefined) emptyStates.set(machine, saved(machine));
  if (!empty) return empty === undefined;
  try {
    const sink = machine.restore(empty.version);
    for (const chunk of empty.chunks) sink.write(chunk.slice());
    sink.finish();
    machine.versionActivated?.(1);
  } catch {
    // A state machine without a state may have no working `restore`.
    return false;
  }
  return true;
}

function saved(machine: StateMachine): EmptyState | null {
  try {
    const reader = machine.snapshot(1);
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    try {
      for (let chunk = reader.next(maxBytes); chunk !== undefined; chunk = reader.next(maxBytes)) {
        // An empty chunk counts too, so that this loop ends for any reader.
        bytes += chunk.length + 1;
        if (bytes > maxBytes) return null;
        chunks.push(new Uint8Array(chunk));
      }
    } finally {
      reader.close();
    }
    return { chunks, version: reader.version ?? machine.version };
  } catch {
    // The member reports a snapshot that fails when it needs one.
    return null;
  }
}

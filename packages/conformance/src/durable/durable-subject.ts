import type { StateMachine } from '@quorate/interface';
import type { StateMachineSubject } from '../state-machine/state-machine-subject.ts';

/**
 * The optional capabilities of an engine.
 *
 * - `keys`: it keeps the data of each `DurableContext.key` apart, which groups need.
 * - `pressure`: the subject's commands raise its pressure to 1. Give the engine a small limit, so that a restore reaches 2 as well.
 * - `unknownData`: the harness has `writeUnknown`.
 */
export type DurableCapability = 'keys' | 'pressure' | 'unknownData';

/** A state machine with `durable` under test, with the commands and queries that the suite needs. */
export interface DurableSubject<Harness extends DurableHarness = DurableHarness> extends Pick<
  StateMachineSubject,
  'commands' | 'queries' | 'eventData'
> {
  /** Returns a harness over new, empty storage. A case may have several at once. */
  readonly open: () => Promise<Harness>;
  /**
   * Returns a harness over what a power loss at this instant would leave of a harness's storage, such as a copy of its directory. The
   * original goes on undisturbed. Leave out what was not synced, or the suite cannot notice a missing sync. Without this function, the cases
   * about crashes are skipped.
   */
  crash?(harness: Harness): DurableHarness;
}

/** The storage of one member or node, such as a temporary directory. */
export interface DurableHarness {
  /** Creates a state machine over this storage, without opening its engine. */
  create(): StateMachine;
  /** Stores data under `key` without a checkpoint, as another program would. The engine is closed. */
  writeUnknown?(key: string): void | Promise<void>;
  /**
   * The suite sets this while it wants crashes. Call it after each write or sync that the harness can see. Otherwise the suite crashes the
   * engine only where that yields, and misses the moment between two synchronous writes.
   */
  onWrite?: (() => void) | undefined;
  /** Resolves once the condition holds. If it never does, rejects with an error that mentions `what`. */
  until(condition: () => boolean, what: string): Promise<void>;
  /** Releases the harness's resources at the end of the case. */
  close(): Promise<void>;
}

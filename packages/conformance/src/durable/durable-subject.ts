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
export interface DurableSubject extends Pick<StateMachineSubject, 'commands' | 'queries' | 'eventData'> {
  /** Returns a harness over new, empty storage. A case may have several at once. */
  readonly open: () => Promise<DurableHarness>;
}

/** The storage of one member or node, such as a temporary directory. */
export interface DurableHarness {
  /** Creates a state machine over this storage, without opening its engine. */
  create(): StateMachine;
  /** Stores data under `key` without a checkpoint, as another program would. The engine is closed. */
  writeUnknown?(key: string): void | Promise<void>;
  /** Resolves once the condition holds. If it never does, rejects with an error that mentions `what`. */
  until(condition: () => boolean, what: string): Promise<void>;
  /** Releases the harness's resources at the end of the case. */
  close(): Promise<void>;
}

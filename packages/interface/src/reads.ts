import type { ReadMethod } from './core/effects.ts';
import type { Index } from './identifiers.ts';

/**
 * The consistency of a read. A `linearizable` read sees every operation that completed before it began. A `local` read sees
 * whatever the serving member has applied, which may be stale; etcd calls this serializable.
 */
export type Consistency = 'linearizable' | 'local';

/**
 * The consistency level of a read: a {@link Consistency}, or `session`. A session read sees a state at least as new as any
 * earlier response of the same client or member, and at least as new as the index `after`.
 */
export type ReadLevel = Consistency | 'session';

/** The consistency options of one read. */
export interface ReadChoice {
  /** The consistency level. Default: `linearizable`. */
  readonly consistency?: ReadLevel | undefined;
  /**
   * Makes a `session` read wait until this index is applied, for example the {@link ReadReport} index of another client. With any
   * other level it is an `E_USAGE` error.
   */
  readonly after?: Index | undefined;
  /**
   * Called just before the result is delivered, with the method that served the read. It is not called if the member runs an
   * older release that sends no reports.
   */
  readonly onServed?: ((report: ReadReport) => void) | undefined;
}

/** How a read was served. */
export interface ReadReport {
  /** The read method. `local` and `session` involve no other member; all other methods are linearizable. */
  readonly method: ReadMethod | 'local' | 'session';
  /** The applied index of the serving member. A session read that passes it as `after` sees at least what this read saw. */
  readonly index: Index;
}

import type { StateMachine } from '@quorate/interface';

/** The key under which a state machine has its {@link Application}. */
export const applicationKey: unique symbol = Symbol.for('quorate.application');

/** What the replica needs from a state machine whose code may change at any deploy. Only plain states have it. */
export interface Application {
  /** The name without the initial state, which the state machine's name includes. */
  readonly name: string;
  /** Undefined if the commands have no types that the state declares. */
  readonly commandTypes: readonly string[] | undefined;
  /** True while the operator may want to replay the log in another way, so that no early snapshot may replace the log. */
  needsLog(): boolean;
  /** Upgrades a copy of the current state in a few steps, and returns why that has failed. */
  tryUpgrade(version: number): Iterator<undefined, string | undefined>;
  /** Called once, before the replica starts. */
  attach(context: ApplicationContext): void;
}

/** What an {@link Application} may ask of its replica. */
export interface ApplicationContext {
  now(): number;
  warn(text: string): void;
  /** Returns the error with which `apply` stops this member, because its code cannot follow the log. */
  versionError(text: string): Error;
  /** Returns the name of a member whose program is known to lack a type of command. */
  memberLacking(type: string): string | undefined;
  /** True if no member runs a release before Preview 5. */
  allHavePreview5(): boolean;
  /** True if a release before Preview 5 may have applied the current entry on this member. */
  mayPredatePreview5(): boolean;
}

export function applicationOf(machine: StateMachine): Application | undefined {
  return (machine as { readonly [applicationKey]?: Application })[applicationKey];
}

import { envelopeKinds, hasId, isLeaderOnly } from '../apply/envelope.ts';
import type { CommandId, EnvelopeKind, SessionPosition } from '../apply/envelope.ts';
import { waiterFlags } from './waiters.ts';
import type { Receiver } from './waiters.ts';

/** A command that a caller submits. */
export interface Submission {
  readonly kind: EnvelopeKind;
  readonly command: Uint8Array;
  readonly position: SessionPosition | undefined;
  /** The tenure of a leader task's command. */
  readonly number?: number;
  /** The id of a `keptIdCommand`. */
  readonly id?: CommandId | undefined;
  /** True for a caller's command that has a tenure. */
  readonly isFenced?: boolean;
  readonly deadlineMs: number;
  /** See `ClientCommands.slackMs`. */
  readonly slackMs?: number | undefined;
  readonly receiver: Receiver;
  readonly token: number;
  /** Exempts the command from load shedding. It is meant for commands that reduce the load, or that other work depends on. */
  readonly urgent?: boolean;
  /** Lets the command overtake those in a backlog. Its effect must not depend on the order. */
  readonly overtakes?: boolean;
}

/** Returns the flags with which a command starts to wait, which say whether and where it may be retried, and whether it may overtake. */
export function flagsOf({ kind, isFenced, overtakes }: Submission): number {
  if (isFenced === true) return waiterFlags.leaderOnly | waiterFlags.fenced | waiterFlags.overtakes;
  if (kind === envelopeKinds.sessionCommand || hasId(kind)) return waiterFlags.session;
  const isFirst = overtakes === true || kind === envelopeKinds.openSession || kind === envelopeKinds.beginTenure;
  return (isLeaderOnly(kind) ? waiterFlags.leaderOnly : 0) | (isFirst ? waiterFlags.overtakes : 0);
}

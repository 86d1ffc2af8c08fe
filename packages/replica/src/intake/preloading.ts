import { at } from '@quorate/interface';
import { envelopeKinds, isLeaderOnly } from '../apply/envelope.ts';
import type { EnvelopeKind } from '../apply/envelope.ts';
import { waiterFlags } from '../commands/waiters.ts';
import type { IntakeParts } from './intake.ts';

/** True if the state machine will look at the next commands before they are proposed, and can read ahead for that. */
export function preloads<M>({ member, disk }: IntakeParts<M>): boolean {
  const { stateMachine } = member.options;
  return (
    stateMachine.durable?.preload !== undefined && (stateMachine.prepare !== undefined || member.memory.isFull || disk.isLimiting)
  );
}

/** True if the leader lets the state machine prepare a command of this kind, and holds the command to the quotas. */
export function isChecked(kind: EnvelopeKind, flags: number): boolean {
  return (flags & waiterFlags.fenced) !== 0 || !(kind === envelopeKinds.openSession || isLeaderOnly(kind));
}

/** Returns false if the state machine has more to read for a command. */
export function preload<M>(parts: IntakeParts<M>, envelope: Uint8Array, flags = 0): boolean {
  if (!preloads(parts) || !isChecked(envelope[1] as EnvelopeKind, flags)) return true;
  return parts.member.machine.preload(envelope.subarray(parts.forwarding.commandAt(envelope)), parts.engineWatch);
}

/** Like {@link preload}, for a command of this member. It reads nothing after `untilMs`. */
export function preloadOwn<M>(parts: IntakeParts<M>, slot: number, untilMs: number): boolean {
  const { chunks, starts, lengths, flags } = parts.waiters;
  const start = at(starts, slot);
  const envelope = (chunks[slot] as Uint8Array).subarray(start, start + at(lengths, slot));
  return parts.member.now() < untilMs && preload(parts, envelope, at(flags, slot));
}

import { at } from '@quorate/interface';
import { envelopeKinds, isLeaderOnly } from '../apply/envelope.ts';
import type { EnvelopeKind } from '../apply/envelope.ts';
import type { ProposalParts } from './proposals.ts';
import type { Waiters } from './waiters.ts';

/** True if the state machine will look at the next commands before they are proposed, and can read ahead for that. */
export function preloads<M>({ member, disk }: ProposalParts<M>): boolean {
  const { stateMachine } = member.options;
  return (
    stateMachine.durable?.preload !== undefined && (stateMachine.prepare !== undefined || member.memory.isFull || disk.isLimiting)
  );
}

/** Returns false if the state machine has more to read for a command. */
export function preload<M>(parts: ProposalParts<M>, envelope: Uint8Array): boolean {
  const kind = envelope[1] as EnvelopeKind;
  if (!preloads(parts) || kind === envelopeKinds.openSession || isLeaderOnly(kind)) return true;
  return parts.member.machine.preload(envelope.subarray(parts.forwarding.commandAt(envelope)));
}

/** Like {@link preload}, for a command of this member. It reads nothing after `untilMs`. */
export function preloadOwn<M>(
  parts: ProposalParts<M>,
  { chunks, starts, lengths }: Waiters,
  slot: number,
  untilMs: number,
): boolean {
  const start = at(starts, slot);
  return parts.member.now() < untilMs && preload(parts, (chunks[slot] as Uint8Array).subarray(start, start + at(lengths, slot)));
}

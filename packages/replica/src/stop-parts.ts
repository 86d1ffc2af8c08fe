import type { ShutdownParts } from './shutdown.ts';

/**
 * Ends the background work of a member that has stopped or failed, and fails every call that still waits. Each component that holds callers
 * or timers belongs here, so that both ways to end reach it. The callers come last, because their callbacks may throw.
 */
export function stopParts<M>(parts: Omit<ShutdownParts<M>, 'forwarding'>, how: 'stopped' | 'failed'): void {
  const { member, repair, tenures, proposals, reads, membership, snapshots } = parts;
  member.share?.close();
  repair.stop();
  snapshots.checkpoints?.scrub?.stop();
  tenures.end();
  proposals.refusals.giveUpAll(`this member ${how}`);
  reads.giveUpAll(`This member ${how}`);
  membership.giveUpAll();
  member.eras?.giveUpAll();
  snapshots.calls.giveUpAll();
  snapshots.checkpoints?.exports.giveUpAll();
}

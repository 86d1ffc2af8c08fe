import type { RuntimeMessage } from '@quorate/runtime';

/** The round of a poll that is a probe. `ProgressPoll` counts its own rounds from 1. */
export const probeRound = 0;

/** True for a probe, and for the answer to one. */
export function isProbe(message: RuntimeMessage | undefined): boolean {
  return (message?.kind === 'progress-asked' || message?.kind === 'progress') && message.round === probeRound;
}

import type { MemberId } from '@quorate/interface';

/** A leader passes on only silences of this length, so that an ordinary restart causes no messages. */
export const minSharedSilenceMs = 5000;
/** After this long without news, a member may have missed that the silent one has returned. */
const validMs = 30_000;

/**
 * What the last leader has said about silent members. The next one goes on counting from there, because otherwise a dead member would never
 * be replaced while leaders change more often than `healAfterMs`. The time between the two leaders does not count.
 */
export class InheritedSilences {
  private silences: readonly (readonly [MemberId, number])[] = [];
  private heardMs = 0;

  replace(silences: readonly (readonly [member: MemberId, silentMs: number])[], now: number): void {
    this.silences = silences;
    this.heardMs = now;
  }

  /** Called when a member has shown that it is alive. */
  forget(member: MemberId): void {
    this.silences = this.silences.filter(([id]) => id !== member);
  }

  silentMs(member: MemberId, now: number): number {
    return now - this.heardMs > validMs ? 0 : (this.silences.find(([id]) => id === member)?.[1] ?? 0);
  }
}

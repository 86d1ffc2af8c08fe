import { addressText, type Group } from '../../machine/redis/group.ts';
import type { Member } from '../member.ts';
import { serverEvent, type SentinelEvent } from './sentinel-events.ts';
import { conflictTexts, type Conflict } from './standing.ts';

/** Reports the conflicts of one group that last, each once. */
export class ConflictReports {
  readonly #member: Member;
  readonly #publish: (event: SentinelEvent) => void;
  readonly #open = new Map<string, { readonly conflict: Conflict; readonly sinceMs: number; isReported: boolean }>();

  constructor(member: Member, publish: (event: SentinelEvent) => void) {
    this.#member = member;
    this.#publish = publish;
  }

  get reported(): Conflict[] {
    return [...this.#open.values()].flatMap(({ conflict, isReported }) => (isReported ? conflict : []));
  }

  /** Takes the conflicts that exist now, and reports those that have existed for `delayMs`. */
  update(group: Group, conflicts: readonly Conflict[], delayMs: number): void {
    const nowMs = this.#member.host.monotonicMs();
    const found = new Map(conflicts.map((conflict) => [`${conflict.kind} ${addressText(conflict.server)}`, conflict]));
    for (const [key, { conflict, isReported }] of this.#open) {
      if (found.has(key)) continue;
      this.#open.delete(key);
      if (isReported) this.#publish(serverEvent('-conflict', group, conflict.server));
    }
    for (const [key, conflict] of found) {
      const entry = this.#open.get(key) ?? { conflict, sinceMs: nowMs, isReported: false };
      this.#open.set(key, entry);
      if (entry.isReported || nowMs - entry.sinceMs < delayMs) continue;
      entry.isReported = true;
      this.#publish(serverEvent('+conflict', group, conflict.server));
      this.#warn(group, conflict);
    }
  }

  #warn({ name }: Group, { kind, server }: Conflict): void {
    const forget = kind === 'no-candidate' ? '' : `, or SENTINEL RESET ${name} if this server no longer belongs to the group`;
    this.#member.logger.warn(
      `conflict in a Redis group: ${addressText(server)} ${conflictTexts[kind]}. Send SENTINEL RESOLVE ${name} HOST PORT with the server whose data is to be kept${forget}`,
      { group: name, conflict: kind },
    );
  }
}

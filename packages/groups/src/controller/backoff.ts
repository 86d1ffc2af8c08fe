import type { GroupId } from '../identifiers.ts';

const maxDoublings = 5;

/** Spaces out the attempts to change a group, with exponential backoff. */
export class Backoff<T> {
  private readonly firstMs: number;
  private readonly attempts = new Map<GroupId, { readonly count: number; readonly untilMs: number; readonly value: T }>();

  constructor(firstMs: number) {
    this.firstMs = firstMs;
  }

  note(group: GroupId, value: T, now: number): void {
    const count = this.attempts.get(group)?.count ?? 0;
    this.attempts.set(group, { count: count + 1, untilMs: now + this.firstMs * 2 ** Math.min(count, maxDoublings), value });
  }

  /** Returns what was noted with the group's last attempt, as long as the next one has to wait. */
  pending(group: GroupId, now: number): T | undefined {
    const attempt = this.attempts.get(group);
    return attempt !== undefined && now < attempt.untilMs ? attempt.value : undefined;
  }

  reset(group: GroupId): void {
    this.attempts.delete(group);
  }

  resetAll(): void {
    this.attempts.clear();
  }

  /** Forgets old attempts, and returns when the next wait ends. */
  nextMs(now: number): number {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const [group, { untilMs }] of this.attempts)
      if (untilMs > now) nextMs = Math.min(nextMs, untilMs);
      else if (now - untilMs > this.firstMs * 2 ** maxDoublings) this.attempts.delete(group);
    return nextMs;
  }
}

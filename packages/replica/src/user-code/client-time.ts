/** The time that users' code has run for clients since a timer was set, and how much of it came after the timer was due. */
export class ClientTime {
  totalMs = 0;
  overdueMs = 0;
  private dueMs = 0;

  restart(dueMs: number): void {
    this.dueMs = dueMs;
    this.totalMs = this.overdueMs = 0;
  }

  add(startMs: number, endMs: number): void {
    this.totalMs += endMs - startMs;
    if (endMs > this.dueMs) this.overdueMs += endMs - Math.max(startMs, this.dueMs);
  }
}

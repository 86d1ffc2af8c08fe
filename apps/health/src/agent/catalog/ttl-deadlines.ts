/** When one registration of a TTL check expires, in milliseconds since the Unix epoch. */
export interface TtlDeadline {
  readonly id: string;
  readonly registration: number;
  readonly atMs: number;
}

/** Keeps the deadlines of a member's TTL checks across restarts. They are local, because heartbeats do not enter the log. */
export interface TtlDeadlines {
  wallMs(): number;
  get(id: string): TtlDeadline | undefined;
  set(deadline: TtlDeadline): void;
  delete(id: string): void;
  /** Stores these deadlines, and forgets all others. */
  replace(deadlines: readonly TtlDeadline[]): void;
}

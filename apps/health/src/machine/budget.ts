/** The size of the largest state. Every member keeps all of it in memory. */
export const stateLimits: { readonly records: number; readonly bytes: number } = { records: 100_000, bytes: 64 * 1024 * 1024 };

/** Counts the records and bytes of all tables. A command asks {@link Budget.allows} before it changes anything. */
export class Budget {
  records = 0;
  bytes = 0;

  /** True if the state may grow by this much. A change that does not grow it is always allowed. */
  allows(records: number, bytes: number): boolean {
    return (
      (records <= 0 || this.records + records <= stateLimits.records) && (bytes <= 0 || this.bytes + bytes <= stateLimits.bytes)
    );
  }
}

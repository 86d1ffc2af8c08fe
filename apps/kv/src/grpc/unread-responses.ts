/** Responses below this size are not counted, because they take no more memory than the call itself. */
const shortBytes = 4096;

/**
 * Limits the bytes of unary responses that clients have not read, since a client may make a thousand calls and read none. When
 * the total exceeds the limit, the connection with the most unread bytes is closed.
 */
export class UnreadResponses<Connection> {
  private readonly maxBytes: number;
  private readonly end: (connection: Connection) => void;
  private readonly bytesOf = new Map<Connection, number>();
  private bytes = 0;

  constructor(maxBytes: number, end: (connection: Connection) => void) {
    this.maxBytes = maxBytes;
    this.end = end;
  }

  /**
   * Counts a response that has been written. Returns false if it is too short to count; `read` must then not be called for it.
   */
  sent(connection: Connection, bytes: number): boolean {
    if (bytes < shortBytes) return false;
    this.count(connection, this.counted(bytes));
    while (this.bytes > this.maxBytes) this.closeLargest();
    return true;
  }

  /** Called when the client has read the response or cancelled the call. */
  read(connection: Connection, bytes: number): void {
    if (this.bytesOf.has(connection)) this.count(connection, -this.counted(bytes));
  }

  // One response of any size fits, or a client that reads it at once would lose its connection and all other calls on it.
  private counted(bytes: number): number {
    return Math.min(bytes, Math.ceil(0.75 * this.maxBytes));
  }

  private count(connection: Connection, bytes: number): void {
    this.bytes += bytes;
    const held = (this.bytesOf.get(connection) ?? 0) + bytes;
    if (held === 0) this.bytesOf.delete(connection);
    else this.bytesOf.set(connection, held);
  }

  private closeLargest(): void {
    let largestBytes = 0;
    let largest: Connection | undefined;
    for (const [connection, held] of this.bytesOf) {
      if (held <= largestBytes) continue;
      largestBytes = held;
      largest = connection;
    }
    if (largest === undefined) return;
    this.bytes -= largestBytes;
    this.bytesOf.delete(largest);
    this.end(largest);
  }
}

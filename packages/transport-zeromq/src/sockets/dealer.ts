import { Context, Dealer } from 'zeromq';
import type { SocketHandlers } from '../network.ts';
import type { CurveKeys } from './curve-keys.ts';
import { KeyDesk } from './key-desk.ts';

/** What all sockets of a transport share. */
export interface SocketOptions {
  /** A larger message ends its connection. */
  readonly messageBytes: number;
  /** The time from the start of a connection to its first message. */
  readonly handshakeMs: number;
  /** Absent: no encryption. */
  readonly keys?: CurveKeys | undefined;
}

/** ZeroMQ's own options. */
export type DealerOptions = NonNullable<ConstructorParameters<typeof Dealer>[0]>;

// The bytes that are read without a pause: a socket that always has more must not delay timers and other sockets.
const turnBytes = 2_097_152;

// A context cannot be closed, so all transports share one. The default one is left to the program: it holds only 1 023 sockets, and a
// context has one place at which keys are judged.
const context = new Context({ maxSockets: 65_535 });
let desk: KeyDesk | undefined;

/** The desk that the sockets of {@link openDealer} ask. */
export function keyDesk(): KeyDesk {
  desk ??= new KeyDesk(context);
  return desk;
}

/** A socket for one connection. */
export function openDealer(options: SocketOptions, more: DealerOptions): Dealer {
  return new Dealer({
    context,
    // Unsent messages are lost when a socket closes, and the process can exit at once.
    linger: 0,
    // A send to a full queue fails at once, so that it never waits, and no two sends overlap.
    sendTimeout: 0,
    // Reconnecting would hide lost messages. The link table delays the next attempt and opens a new link.
    reconnectInterval: -1,
    maxMessageSize: options.messageBytes,
    ...more,
  });
}

/** Sends at once or not at all. So calls may follow each other without waiting. */
export function post(dealer: Dealer, message: Uint8Array, handlers: SocketHandlers | undefined): void {
  dealer.send(message).then(
    () => handlers?.sent('taken'),
    () => handlers?.sent('full'),
  );
}

/** Delivers messages until the socket is closed. One of several parts is none of ours, and is delivered empty. */
export async function receiveAll(dealer: Dealer, deliver: (message: Uint8Array) => void): Promise<void> {
  let left = turnBytes;
  while (!dealer.closed) {
    let parts: readonly Buffer[];
    try {
      parts = await dealer.receive();
    } catch (error) {
      if (dealer.closed) return;
      // This has never been observed. It ends the process, because a member that receives nothing without knowing it would be worse.
      throw error;
    }
    if (dealer.closed) return;
    const only = parts.length === 1 ? parts[0] : undefined;
    // A plain Uint8Array: `slice` of a Buffer would not copy.
    deliver(only === undefined ? new Uint8Array(0) : new Uint8Array(only.buffer, only.byteOffset, only.length));
    for (const part of parts) left -= part.length;
    if (left > 0) continue;
    left = turnBytes;
    await new Promise((resolve) => void setImmediate(resolve));
  }
}

/** The shortest name of an error, for the log. */
export function codeOf(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return code ?? message;
}

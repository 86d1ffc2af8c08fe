import type { Socket } from 'node:net';
import { noteSent } from '@quorate/server/internal';
import { peerOf } from '../../access/peer.ts';
import type { ClientSocket } from '../server-options.ts';
import type { ZooKeeperServer } from '../server.ts';

/** How long a closing connection gets to receive its last frames before the socket is destroyed. */
const lingerMs = 2000;
const largeFrameBytes = 16_384;

/** Connects a client's socket to the ZooKeeper server. */
export function serveSocket(server: ZooKeeperServer, socket: Socket): void {
  // Errors are ignored, because clients commonly disconnect with a reset, and `close` always follows.
  socket.on('error', ignore);
  const listener = server.accept(new NodeClientSocket(socket));
  if (listener === undefined) return void socket.destroy();
  socket.on('data', (chunk: Buffer) => listener.received(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length)));
  socket.on('drain', () => listener.drained());
  socket.on('close', () => listener.closed());
  return undefined;
}

function ignore(): void {}

class NodeClientSocket implements ClientSocket {
  readonly address: string;
  readonly port: number;
  readonly subject: string | undefined;
  readonly opensslSubject: string | undefined;
  private readonly socket: Socket;

  constructor(socket: Socket) {
    this.socket = socket;
    ({ address: this.address, subject: this.subject, opensslSubject: this.opensslSubject } = peerOf(socket));
    this.port = socket.remotePort ?? 0;
  }

  get unsentBytes(): number {
    return this.socket.writableLength;
  }

  write(chunks: readonly Uint8Array[], bytes: number): void {
    if (!this.socket.writable) return;
    const [first] = chunks;
    // A small frame is copied even if it is alone, or a slow client could pin a whole slab with each.
    this.socket.write(first?.length === bytes && bytes >= largeFrameBytes ? first : Buffer.concat(chunks, bytes));
    if (bytes >= largeFrameBytes) noteSent(bytes);
  }

  pause(): void {
    this.socket.pause();
  }

  resume(): void {
    this.socket.resume();
  }

  abort(): void {
    this.socket.destroy();
  }

  end(): void {
    const { socket } = this;
    // Keep reading: closing a socket with unread bytes, such as the newline of `echo ruok | nc`, sends a reset that can discard
    // the response.
    socket.resume().end();
    const timer = setTimeout(() => socket.destroy(), lingerMs).unref();
    socket.once('close', () => clearTimeout(timer));
  }
}

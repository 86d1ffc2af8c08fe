import { setImmediate } from 'node:timers/promises';
import type { Http2Connection, Http2Server } from '../../src/index.ts';
import { Auditor } from './auditor.ts';
import { plainBlock, post } from './block-encoder.ts';
import type { Exchange } from './exchange.ts';
import { data, Flag, headers, type Frame, type FrameType } from './frames.ts';
import { MemorySocket } from './memory-socket.ts';

/** A client that sends the bytes which a test gives it. All that it receives is audited. */
export class RawClient extends Auditor {
  readonly socket: MemorySocket;
  readonly connection: Http2Connection;
  /** The requests that have reached the handler. */
  readonly exchanges: Exchange[] = [];
  private readonly arrived: Buffer[] = [];
  private nextId = 1;

  constructor(server: Http2Server) {
    super();
    this.socket = new MemorySocket((bytes) => this.arrived.push(bytes));
    this.connection = server.adopt(this.socket);
    // The server may keep no reference to what it has read.
    this.socket.on('data', (chunk: Buffer) => chunk.fill(0xee));
  }

  /** True once the server has closed its side. */
  get isEnded(): boolean {
    return this.socket.writableEnded || this.socket.destroyed;
  }

  get last(): Exchange {
    const last = this.exchanges.at(-1);
    if (last === undefined) throw new Error('no request has reached the handler');
    return last;
  }

  newId(): number {
    this.nextId += 2;
    return this.nextId - 2;
  }

  /** The frames of a request on a new stream. Without a body it stays open. */
  request(path: string, body?: Uint8Array | string): Buffer {
    const id = this.newId();
    const head = headers(id, plainBlock(post(path)));
    return body === undefined ? head : Buffer.concat([head, data(id, body, Flag.endStream)]);
  }

  all(type: FrameType): Frame[] {
    return this.frames.filter((frame) => frame.type === type);
  }

  /** Passes chunks to the server within one turn, and waits until it has nothing more to do. */
  async send(...chunks: readonly Uint8Array[]): Promise<void> {
    for (const chunk of chunks) {
      this.sent(chunk);
      if (chunk.length > 0) this.socket.push(Buffer.from(chunk));
    }
    await this.settle();
  }

  async settle(): Promise<void> {
    for (let quietTurns = 0; quietTurns < 2; quietTurns++) {
      await setImmediate();
      if (this.arrived.length > 0) quietTurns = -1;
      for (const bytes of this.arrived.splice(0)) this.received(bytes);
    }
  }
}

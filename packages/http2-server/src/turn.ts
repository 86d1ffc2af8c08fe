import type { Connection } from './connection.ts';
import { FrameWriter } from './frame-writer.ts';
import type { Stream } from './stream.ts';

/** Writes once to each connection that has something to send, when the current callback and all its microtasks have run. */
export class Turn {
  /** Rises with each turn. */
  count = 0;
  private readonly writer = new FrameWriter();
  private connections: Connection[] = [];
  private streams: Stream[] = [];
  private isDue = false;
  private isEnding = false;
  private next: NodeJS.Immediate | undefined;

  /** Has a connection flushed. */
  flush(connection: Connection): void {
    this.connections.push(connection);
    this.schedule();
  }

  /** Has a stream's listener told, after the writes. */
  tell(stream: Stream): void {
    this.streams.push(stream);
    this.schedule();
  }

  schedule(): void {
    if (this.isDue || this.isEnding) return;
    this.isDue = true;
    queueMicrotask(this.afterMicrotasks);
  }

  // A tick that a microtask asks for runs when no microtask is left.
  private readonly afterMicrotasks = (): void => process.nextTick(this.end);

  private readonly end = (): void => {
    this.isDue = false;
    this.isEnding = true;
    this.count = (this.count + 1) & 0xff_ff_ff;
    try {
      const { connections } = this;
      this.connections = [];
      for (const connection of connections) connection.flush(this.writer);
      const { streams } = this;
      this.streams = [];
      for (const stream of streams) stream.tell();
    } finally {
      this.isEnding = false;
    }
    // What is left waits for the event loop, so that a long answer to a fast reader does not keep it from other sockets.
    if (this.connections.length > 0 || this.streams.length > 0) this.next ??= setImmediate(this.again);
  };

  private readonly again = (): void => {
    this.next = undefined;
    this.end();
  };
}

import type { Connection } from './connection.ts';
import { FrameWriter } from '../frames/frame-writer.ts';
import type { Stream } from './stream.ts';

/**
 * Batches writes. When the current callback and all its microtasks have run, which is the end of a *turn*, it writes once to each
 * connection that has something to send.
 */
export class Turn {
  /** Incremented with each turn. */
  count = 0;
  private readonly writer = new FrameWriter();
  private connections: Connection[] = [];
  private streams: Stream[] = [];
  private isDue = false;
  private isEnding = false;
  private hasNext = false;

  /** Schedules a flush of the connection at the end of the turn. */
  flush(connection: Connection): void {
    this.connections.push(connection);
    this.schedule();
  }

  /** Schedules a notification of the stream's listener, after the writes of this turn. */
  notify(stream: Stream): void {
    this.streams.push(stream);
    this.schedule();
  }

  schedule(): void {
    if (this.isDue || this.isEnding) return;
    this.isDue = true;
    queueMicrotask(this.afterMicrotasks);
  }

  // A `nextTick` callback that is scheduled from a microtask runs only after the microtask queue is empty.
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
      for (const stream of streams) stream.notify();
    } finally {
      this.isEnding = false;
    }
    // Leave the remaining work to the next event loop iteration, so that a long response to a fast client does not starve other
    // sockets.
    if (this.hasNext || (this.connections.length === 0 && this.streams.length === 0)) return;
    this.hasNext = true;
    setImmediate(this.again);
  };

  private readonly again = (): void => {
    this.hasNext = false;
    this.end();
  };
}

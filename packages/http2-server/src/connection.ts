import type { Duplex } from 'node:stream';
import { Allowance } from './allowance.ts';
import { ConnectionFault } from './connection-fault.ts';
import type { Http2Connection, RequestHandler } from './contracts.ts';
import { FrameReader } from './frame-reader.ts';
import type { FrameWriter } from './frame-writer.ts';
import { ErrorCode, firstWindowBytes, FrameType, Setting } from './frames.ts';
import { Inbox } from './inbox.ts';
import type { Http2ServerOptions } from './options.ts';
import { Outbox } from './outbox.ts';
import { PingReplies } from './ping-replies.ts';
import { ResetStreams } from './reset-streams.ts';
import type { Stream } from './stream.ts';
import type { Turn } from './turn.ts';

/** The time for which input is dropped after the last write. A socket that is closed with unread input loses its unsent output. */
const lingerMs = 1000;
/**
 * While a write is stuck, reading stops after so many requests and control frames to reply to. It cannot stop at once: some clients,
 * Node's among them, do not read while a write of their own is stuck.
 */
const maxBacklog = 1024;

/** What the connections of a server share. */
export interface ConnectionOwner {
  readonly options: Http2ServerOptions;
  readonly handler: RequestHandler;
  readonly turn: Turn;
  /** Called when the socket is closed. */
  closed(connection: Connection): void;
}

/** The life of one connection: its socket, its streams and its end. */
export class Connection implements Http2Connection {
  readonly options: Http2ServerOptions;
  readonly turn: Turn;
  readonly outbox: Outbox = new Outbox(this);
  readonly streams: Map<number, Stream> = new Map();
  readonly resetStreams: ResetStreams = new ResetStreams();
  readonly pings: Allowance;
  readonly pingReplies: PingReplies;
  readonly emptyFrames: Allowance;
  maxStreams: number;
  unacknowledgedSettings = 0;
  /** The highest stream that the client has opened. */
  lastStreamId = 0;
  /** The last stream that is served, once GOAWAY is queued. */
  finalStreamId: number | undefined = undefined;
  requestsSinceWrite = 0;
  /** True once nothing more is read, and no stream is left. */
  isOver = false;
  private readonly owner: ConnectionOwner;
  private readonly socket: Duplex;
  private readonly inbox: Inbox;
  private readonly reader: FrameReader;
  private isAwake = false;
  private isWriting = false;
  private isPaused = false;
  /** Runs while the client owes the rest of something, and at the end. */
  private timer: NodeJS.Timeout | undefined;
  private timedProgress = 0;

  constructor(owner: ConnectionOwner, socket: Duplex) {
    const { options } = owner;
    this.owner = owner;
    this.options = options;
    this.turn = owner.turn;
    this.socket = socket;
    this.maxStreams = options.maxConcurrentStreams;
    this.pings = new Allowance('pings', options.maxPings, options.floodPeriodMs);
    this.pingReplies = new PingReplies(this.outbox, options.pingDelayMs);
    this.emptyFrames = new Allowance('empty frames', options.maxEmptyFrames, options.floodPeriodMs);
    this.inbox = new Inbox(this, owner.handler);
    this.reader = new FrameReader(this.inbox);
  }

  start(): void {
    const { socket, options } = this;
    socket.on('data', (chunk: Buffer) => this.read(chunk));
    socket.on('end', () => this.fail(ErrorCode.noError, ''));
    socket.on('error', () => this.destroy());
    socket.on('close', () => {
      this.destroy();
      this.owner.closed(this);
    });
    this.sendSettings([
      [Setting.maxConcurrentStreams, this.maxStreams],
      [Setting.initialWindowSize, options.streamWindowBytes],
      [Setting.maxHeaderListSize, options.maxHeaderListBytes],
    ]);
    const moreBytes = options.connectionWindowBytes - firstWindowBytes;
    if (moreBytes > 0) this.outbox.windowUpdate(0, moreBytes);
    this.watchProgress();
    socket.resume();
  }

  allowStreams(count: number): void {
    const allowed = Math.min(Math.floor(count), 2 ** 31 - 1);
    if (!(allowed > this.maxStreams) || this.isOver) return;
    this.maxStreams = allowed;
    this.sendSettings([[Setting.maxConcurrentStreams, allowed]]);
  }

  close(): void {
    if (this.finalStreamId === undefined && !this.isOver) this.goAway(ErrorCode.noError, '');
  }

  destroy(): void {
    this.stop();
    this.socket.destroy();
  }

  /** Has the outbox flushed at the end of the turn. */
  wake(): void {
    if (this.isAwake) return this.turn.schedule();
    this.isAwake = true;
    return this.turn.flush(this);
  }

  flush(writer: FrameWriter): void {
    const { socket, outbox } = this;
    if (!socket.writable) return;
    // The last frames of a broken connection do not wait for an earlier write.
    if (!this.isWriting || this.isOver) this.write(writer);
    this.isAwake = false;
    if (this.isOver) socket.end();
    else if (outbox.unsentBytes > this.options.maxUnsentBytes) this.fail(ErrorCode.enhanceYourCalm, 'too many unread bytes');
    else if (this.isWriting) return;
    else if (outbox.hasMore) this.wake();
    else if (this.finalStreamId !== undefined && this.streams.size === 0) {
      this.linger();
      socket.end();
    }
  }

  /** Called when the end of an answer has become a frame. */
  answered(stream: Stream): void {
    // RFC 9113 §8.1: a server that has answered may tell the client to stop its request.
    if (stream.isRequestComplete) this.remove(stream);
    else this.reset(stream.id, ErrorCode.noError);
  }

  /** Sends RST_STREAM, and closes the stream if it is open. */
  reset(streamId: number, code: number): void {
    const stream = this.streams.get(streamId);
    if (stream !== undefined) this.remove(stream);
    this.resetStreams.add(streamId);
    this.outbox.control(FrameType.reset << 8, streamId, [code]);
  }

  remove(stream: Stream): void {
    this.streams.delete(stream.id);
    this.outbox.forget(stream);
    stream.drop();
    this.turn.tell(stream);
    if (this.finalStreamId !== undefined) this.wake();
  }

  private read(chunk: Buffer): void {
    if (this.isOver) return;
    try {
      this.reader.read(chunk);
    } catch (error) {
      if (error instanceof ConnectionFault) return this.fail(error.errorCode, error.message);
      // The handler has thrown, and the rest of the chunk is lost.
      this.fail(ErrorCode.internalError, '');
      throw error;
    }
    if (this.isOver) return;
    this.watchProgress();
    if (!this.isWriting || this.requestsSinceWrite + this.outbox.controlCount <= maxBacklog) return;
    this.isPaused = true;
    this.socket.pause();
  }

  private write(writer: FrameWriter): void {
    const dataFrames = this.outbox.fill(writer);
    if (writer.bytes === 0) return;
    if (!this.isOver) this.pingReplies.join(writer, dataFrames > 0);
    if (dataFrames > 0) this.pings.earn(1);
    this.emptyFrames.earn(2 * dataFrames);
    this.requestsSinceWrite = 0;
    writer.send(this.socket, this.written);
    this.isWriting = this.socket.writableLength > 0;
  }

  private readonly written = (): void => {
    if (!this.isWriting || this.socket.writableLength > 0) return;
    this.isWriting = false;
    this.resume();
    this.wake();
  };

  private resume(): void {
    if (!this.isPaused) return;
    this.isPaused = false;
    this.timer?.refresh();
    this.socket.resume();
  }

  private watchProgress(): void {
    const { inbox } = this;
    if (!inbox.isWaiting && !this.reader.isWithinControlFrame) {
      clearTimeout(this.timer);
      this.timer = undefined;
    } else if (this.timer === undefined) this.timer = setTimeout(this.losePatience, this.options.patienceMs).unref();
    else if (inbox.progress !== this.timedProgress) this.timer.refresh();
    this.timedProgress = inbox.progress;
  }

  private readonly losePatience = (): void => {
    if (!this.isPaused) this.fail(ErrorCode.enhanceYourCalm, 'an unfinished preface, frame or header block');
  };

  private sendSettings(settings: readonly (readonly [id: number, value: number])[]): void {
    const payload = Buffer.alloc(6 * settings.length);
    for (const [place, [id, value]] of settings.entries()) payload.writeUInt32BE(value, payload.writeUInt16BE(id, 6 * place));
    this.unacknowledgedSettings++;
    this.outbox.control(FrameType.settings << 8, 0, payload);
  }

  private goAway(code: number, text: string): void {
    const payload = Buffer.alloc(8 + text.length);
    this.finalStreamId ??= this.lastStreamId;
    payload.writeUInt32BE(this.finalStreamId, 0);
    payload.writeUInt32BE(code, 4);
    payload.write(text, 8, 'latin1');
    this.outbox.control(FrameType.goAway << 8, 0, payload);
  }

  private fail(code: number, text: string): void {
    if (this.isOver) return;
    this.goAway(code, text);
    this.linger();
  }

  private linger(): void {
    this.stop();
    this.resume();
    this.timer = setTimeout(() => this.destroy(), lingerMs).unref();
  }

  private stop(): void {
    this.isOver = true;
    this.pingReplies.stop();
    clearTimeout(this.timer);
    this.timer = undefined;
    for (const stream of this.streams.values()) this.remove(stream);
  }
}

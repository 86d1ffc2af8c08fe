import type { Connection } from './connection.ts';
import type { EncodedHeaders } from './contracts.ts';
import type { FrameWriter } from './frame-writer.ts';
import { firstWindowBytes, Flag, FrameType, maxPayloadBytes } from './frames.ts';
import type { Stream } from './stream.ts';

/** A write takes no further streams above this length. It bounds what the socket of a slow reader holds. */
const fullWriteBytes = 1 << 18;
/** The most that a stream sends before the next one has its turn, even if the client accepts larger frames. */
const longestTurnBytes = 65_536;
const emptyTable = Uint8Array.of(0x20);

interface ControlFrame {
  readonly kind: number;
  readonly streamId: number;
  readonly payload: readonly number[] | Uint8Array;
}

/** What a connection has to send: control frames first, then the streams in turns, as far as the client's windows allow. */
export class Outbox {
  /** The connection's window. */
  windowBytes: number = firstWindowBytes;
  /** The client's settings. */
  initialWindowBytes: number = firstWindowBytes;
  maxFrameBytes: number = maxPayloadBytes;
  /** The sum over all streams. */
  unsentBytes = 0;
  private readonly connection: Connection;
  private controls: ControlFrame[] = [];
  private first: Stream | undefined = undefined;
  private last: Stream | undefined = undefined;
  /** The streams that wait for the connection's window, in the order in which they get it. */
  private readonly starved = new Set<Stream>();
  private table: 'default' | 'shrinking' | 'empty' = 'default';

  constructor(connection: Connection) {
    this.connection = connection;
  }

  get controlCount(): number {
    return this.controls.length;
  }

  /** True where another write would carry something. */
  get hasMore(): boolean {
    return this.first !== undefined || this.controls.length > 0 || (this.windowBytes > 0 && this.starved.size > 0);
  }

  /** Queues a frame, whose payload is bytes or words of 32 bits. `kind` is its type times 256 plus its flags. */
  control(kind: number, streamId: number, payload: ControlFrame['payload']): void {
    this.controls.push({ kind, streamId, payload });
    this.connection.wake();
  }

  windowUpdate(streamId: number, bytes: number): void {
    this.control(FrameType.windowUpdate << 8, streamId, [bytes]);
  }

  /** RFC 7541 §4.2: a client that lowers its table's size must see that confirmed, even by an encoder that never uses the table. */
  shrinkTable(): void {
    if (this.table === 'default') this.table = 'shrinking';
  }

  /** Gives a stream a turn. */
  enqueue(stream: Stream): void {
    this.connection.wake();
    if (!stream.isQueued) this.append(stream);
  }

  /** Called before a stream is dropped. */
  forget(stream: Stream): void {
    this.unsentBytes -= stream.unsentBytes;
    if (stream.isQueued) this.starved.delete(stream);
  }

  /** Writes the frames of one write, and returns the number of DATA frames among them. */
  fill(writer: FrameWriter): number {
    let dataFrames = 0;
    this.fillControls(writer);
    if (this.starved.size > 0) {
      for (const stream of this.starved) {
        if (this.windowBytes <= 0 || writer.bytes >= fullWriteBytes) break;
        this.starved.delete(stream);
        dataFrames += this.serve(stream, writer);
      }
    }
    for (let stream = this.first; stream !== undefined && writer.bytes < fullWriteBytes; stream = this.first) {
      this.first = stream.nextInQueue;
      if (this.first === undefined) this.last = undefined;
      stream.nextInQueue = undefined;
      if (!stream.isClosed) dataFrames += this.serve(stream, writer);
    }
    // The resets behind answers that ended before their requests.
    this.fillControls(writer);
    return dataFrames;
  }

  private fillControls(writer: FrameWriter): void {
    if (this.controls.length === 0) return;
    for (const { kind, streamId, payload } of this.controls) {
      writer.head(payload instanceof Uint8Array ? payload.length : 4 * payload.length, kind, streamId);
      if (payload instanceof Uint8Array) writer.append(payload);
      else for (const word of payload) writer.word(word);
    }
    this.controls = [];
  }

  private append(stream: Stream): void {
    stream.isQueued = true;
    if (this.last === undefined) this.first = stream;
    else this.last.nextInQueue = stream;
    this.last = stream;
  }

  // One turn of a stream, with at most one DATA frame. Returns their number.
  private serve(stream: Stream, writer: FrameWriter): number {
    const { unsentHeaders, unsentBytes, trailers } = stream;
    const streamWindowBytes = this.initialWindowBytes + stream.windowOffsetBytes;
    const count = Math.max(0, Math.min(unsentBytes, streamWindowBytes, this.windowBytes, this.maxFrameBytes, longestTurnBytes));
    const ends = stream.isEnded && count === unsentBytes;
    const endFlag = ends && trailers === undefined ? Flag.endStream : 0;
    const hasData = count > 0 || (endFlag !== 0 && unsentHeaders === undefined);
    stream.isQueued = false;
    stream.unsentHeaders = undefined;
    if (unsentHeaders !== undefined) this.headers(writer, stream.id, unsentHeaders, hasData ? 0 : endFlag);
    if (hasData) writer.head(count, (FrameType.data << 8) | endFlag, stream.id);
    if (count > 0) {
      stream.pour(writer, count);
      this.windowBytes -= count;
      this.unsentBytes -= count;
      if (!ends && stream.untoldBytes === 0) this.connection.turn.tell(stream);
      stream.untoldBytes += count;
    }
    if (ends) {
      if (trailers !== undefined) this.headers(writer, stream.id, trailers, Flag.endStream);
      this.connection.answered(stream);
    } else if (count < unsentBytes && count < streamWindowBytes) {
      stream.isQueued = true;
      if (count > 0) this.append(stream);
      else this.starved.add(stream);
    }
    return hasData ? 1 : 0;
  }

  private headers(writer: FrameWriter, streamId: number, headers: EncodedHeaders, endFlag: number): void {
    let { block } = headers;
    if (this.table === 'shrinking') {
      block = Buffer.concat([emptyTable, block]);
      this.table = 'empty';
    }
    let kind = (FrameType.headers << 8) | endFlag;
    for (; block.length > maxPayloadBytes; block = block.subarray(maxPayloadBytes)) {
      writer.head(maxPayloadBytes, kind, streamId);
      writer.append(block.subarray(0, maxPayloadBytes));
      kind = FrameType.continuation << 8;
    }
    writer.head(block.length, kind | Flag.endHeaders, streamId);
    writer.append(block);
  }
}

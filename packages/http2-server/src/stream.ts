import { invariant } from '@quorate/interface';
import type { Connection } from './connection.ts';
import type { EncodedHeaders, Http2Stream, RequestListener } from './contracts.ts';
import { longPieceBytes, type FrameWriter } from './frame-writer.ts';
import { ErrorCode } from './frames.ts';

/** So many pieces of a stream that waits for its client are joined, because each short one may keep a much larger buffer alive. */
const mostLoosePieces = 256;

/** One stream. Its answer stays here until the connection's outbox turns it into frames. */
export class Stream implements Http2Stream {
  readonly connection: Connection;
  readonly id: number;
  listener: RequestListener | undefined = undefined;
  isClosed = false;

  isRequestComplete = false;
  /** The bytes that `content-length` still promises; undefined without that header. */
  promisedBytes: number | undefined;
  /** Received bytes for which the client has not got new window. */
  receivedBytes = 0;
  private isWindowHeld = false;

  /** The window for sending, less the client's initial window, which a setting changes for all streams at once. */
  windowOffsetBytes = 0;
  unsentHeaders: EncodedHeaders | undefined = undefined;
  unsentBytes = 0;
  trailers: EncodedHeaders | undefined = undefined;
  isEnded = false;
  /** True while the stream is in one of the outbox's queues. */
  isQueued = false;
  nextInQueue: Stream | undefined = undefined;
  private hasResponded = false;
  private pieces: (Uint8Array | undefined)[] | undefined = undefined;
  private firstPiece = 0;
  /** The number of pieces at the end that were not joined, and the turn in which the first of them was written. */
  private loosePieces = 0;
  private looseSinceTurn = 0;

  /** Sent bytes of which the listener has not heard. */
  untoldBytes = 0;

  constructor(connection: Connection, id: number, promisedBytes: number | undefined) {
    this.connection = connection;
    this.id = id;
    this.promisedBytes = promisedBytes;
  }

  respond(headers: EncodedHeaders): void {
    if (this.isClosed || this.isEnded) return;
    invariant(!this.hasResponded, 'a stream responds once');
    this.hasResponded = true;
    this.unsentHeaders = headers;
    this.connection.outbox.enqueue(this);
  }

  write(bytes: Uint8Array): void {
    if (this.isClosed || this.isEnded || bytes.length === 0) return;
    invariant(this.hasResponded, 'a stream responds before it writes');
    if (this.pieces === undefined) this.pieces = [bytes];
    else this.pieces.push(bytes);
    const turn = this.connection.turn.count;
    if (this.loosePieces++ === 0) this.looseSinceTurn = turn;
    else if (this.loosePieces >= mostLoosePieces && turn !== this.looseSinceTurn) this.joinPieces(this.pieces);
    this.unsentBytes += bytes.length;
    this.connection.outbox.unsentBytes += bytes.length;
    // A client may renew both windows for each message that it reads, however many of them share a frame.
    this.connection.emptyFrames.earn(2);
    this.connection.outbox.enqueue(this);
  }

  end(trailers?: EncodedHeaders): void {
    if (this.isClosed || this.isEnded) return;
    invariant(this.hasResponded, 'a stream responds before it ends');
    this.isEnded = true;
    this.trailers = trailers;
    this.connection.outbox.enqueue(this);
  }

  reset(code: number = ErrorCode.cancel): void {
    if (!this.isClosed) this.connection.reset(this.id, code);
  }

  holdWindow(): void {
    this.isWindowHeld = true;
  }

  releaseWindow(): void {
    this.isWindowHeld = false;
    this.renewWindow();
  }

  /** Gives the client new window once it has used a quarter. */
  renewWindow(): void {
    if (this.receivedBytes < this.connection.options.streamWindowBytes >>> 2) return;
    if (this.isWindowHeld || this.isClosed || this.isRequestComplete) return;
    this.connection.outbox.windowUpdate(this.id, this.receivedBytes);
    this.receivedBytes = 0;
  }

  /** Moves the next bytes of the body into a frame. */
  pour(writer: FrameWriter, count: number): void {
    const pieces = this.pieces ?? [];
    for (let left = count; left > 0;) {
      const piece = pieces[this.firstPiece];
      invariant(piece !== undefined, 'the pieces of a stream hold its unsent bytes');
      if (piece.length <= left) {
        writer.append(piece);
        pieces[this.firstPiece++] = undefined;
      } else {
        writer.append(piece.subarray(0, left));
        pieces[this.firstPiece] = piece.subarray(left);
      }
      left -= piece.length;
    }
    this.unsentBytes -= count;
    this.windowOffsetBytes -= count;
    this.loosePieces = Math.min(this.loosePieces, pieces.length - this.firstPiece);
    if (2 * this.firstPiece < pieces.length) return;
    this.pieces = this.unsentBytes === 0 ? undefined : pieces.slice(this.firstPiece);
    this.firstPiece = 0;
  }

  /** Marks the stream as closed and frees its answer. */
  drop(): void {
    this.isClosed = true;
    this.pieces = undefined;
    this.unsentBytes = 0;
  }

  /** Tells the listener what has happened since the last call. */
  tell(): void {
    const { listener, untoldBytes } = this;
    this.untoldBytes = 0;
    if (untoldBytes > 0) listener?.sent?.(untoldBytes);
    if (!this.isClosed) return;
    this.listener = undefined;
    listener?.closed?.();
  }

  private joinPieces(pieces: (Uint8Array | undefined)[]): void {
    let short: Uint8Array[] = [];
    for (const piece of [...pieces.splice(-this.loosePieces), undefined]) {
      if (piece !== undefined && piece.length < longPieceBytes) short.push(piece);
      else {
        if (short.length > 0) pieces.push(Buffer.concat(short));
        if (piece !== undefined) pieces.push(piece);
        short = [];
      }
    }
    this.loosePieces = 0;
  }
}

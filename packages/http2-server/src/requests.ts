import { Allowance } from './allowance.ts';
import { ConnectionFault } from './connection-fault.ts';
import type { Connection } from './connection.ts';
import type { Header, RequestHandler } from './contracts.ts';
import { ErrorCode, Flag, type Frame } from './frames.ts';
import { HeadReader } from './head-reader.ts';
import { Stream } from './stream.ts';

/** Follows the states of a connection's streams (RFC 9113 §5.1), and passes valid requests to the handler. */
export class Requests {
  private readonly connection: Connection;
  private readonly handler: RequestHandler;
  private readonly heads: HeadReader;
  private readonly resets: Allowance;
  /** Received bytes for which the client has not got new window on the connection. */
  private receivedBytes = 0;
  /** The streams between these two are the last that the client has skipped. */
  private skippedAfterId = 0;
  private skippedBeforeId = 0;

  constructor(connection: Connection, handler: RequestHandler) {
    const { maxHeaderListBytes, maxResets, floodPeriodMs } = connection.options;
    this.connection = connection;
    this.handler = handler;
    this.heads = new HeadReader(maxHeaderListBytes);
    this.resets = new Allowance('resets', maxResets, floodPeriodMs);
  }

  /** Takes a complete header block. Each is decoded, even if it is refused, because it may change the dynamic table. */
  headers(block: Frame, dependsOnItself: boolean): void {
    const { connection } = this;
    const { streamId } = block;
    if (streamId <= connection.lastStreamId) return this.trailers(block, dependsOnItself);
    const head = this.heads.head(block.bytes, block.from, block.to);
    if (streamId > connection.lastStreamId + 2) {
      this.skippedAfterId = connection.lastStreamId;
      this.skippedBeforeId = streamId;
    }
    connection.lastStreamId = streamId;
    if (connection.finalStreamId !== undefined) return connection.emptyFrames.take();
    const isComplete = (block.flags & Flag.endStream) !== 0;
    if (head === undefined || dependsOnItself || (isComplete && (head.contentLength ?? 0) > 0))
      return this.refuse(streamId, ErrorCode.protocolError);
    if (connection.streams.size >= connection.maxStreams) {
      if (connection.unacknowledgedSettings === 0) throw new ConnectionFault(ErrorCode.protocolError, 'too many streams');
      return this.refuse(streamId, ErrorCode.refusedStream);
    }
    const stream = new Stream(connection, streamId, head.contentLength);
    connection.streams.set(streamId, stream);
    connection.requestsSinceWrite++;
    connection.emptyFrames.earn(2);
    stream.listener = this.handler(stream, head) ?? undefined;
    return isComplete ? this.complete(stream, undefined) : undefined;
  }

  /** Takes a DATA frame without its padding. Windows count `paddedBytes`. */
  data({ flags, streamId, bytes, from, to }: Frame, paddedBytes: number): void {
    const { connection } = this;
    const isLast = (flags & Flag.endStream) !== 0;
    // The connection's window is renewed whatever the streams do, so that one held stream cannot stop the others.
    this.receivedBytes += paddedBytes;
    if (this.receivedBytes >= connection.options.connectionWindowBytes >>> 2) {
      connection.outbox.windowUpdate(0, this.receivedBytes);
      this.receivedBytes = 0;
    }
    const stream = connection.streams.get(streamId);
    if (from === to && (!isLast || stream === undefined)) connection.emptyFrames.take();
    if (stream === undefined || stream.isRequestComplete) return this.refuse(streamId, ErrorCode.streamClosed);
    stream.receivedBytes += paddedBytes;
    if (stream.receivedBytes > connection.options.streamWindowBytes) return this.refuse(streamId, ErrorCode.flowControlError);
    if (stream.promisedBytes !== undefined) {
      stream.promisedBytes -= to - from;
      if (stream.promisedBytes < 0) return this.refuse(streamId, ErrorCode.protocolError);
    }
    if (from < to) stream.listener?.data?.(bytes, from, to);
    return isLast ? this.complete(stream, undefined) : stream.renewWindow();
  }

  /** The client has reset a stream. */
  cancel(streamId: number): void {
    const stream = this.connection.streams.get(streamId);
    if (stream === undefined) return this.connection.emptyFrames.take();
    this.resets.take();
    return this.connection.remove(stream);
  }

  /** Resets a stream for a fault of the client, unless the client cannot know yet that the stream is gone. */
  refuse(streamId: number, code: number): void {
    if (!this.connection.streams.has(streamId) && this.isIgnored(streamId)) return;
    this.resets.take();
    this.connection.reset(streamId, code);
  }

  private trailers({ flags, streamId, bytes, from, to }: Frame, dependsOnItself: boolean): void {
    const trailers = this.heads.trailers(bytes, from, to);
    const stream = this.connection.streams.get(streamId);
    if (stream === undefined) {
      if (this.isIgnored(streamId)) return this.connection.emptyFrames.take();
      if (streamId > this.skippedAfterId && streamId < this.skippedBeforeId)
        throw new ConnectionFault(ErrorCode.protocolError, 'a new stream with a lower number');
      throw new ConnectionFault(ErrorCode.streamClosed, 'HEADERS on a closed stream');
    }
    if (stream.isRequestComplete) return this.refuse(streamId, ErrorCode.streamClosed);
    if (trailers === undefined || dependsOnItself || (flags & Flag.endStream) === 0)
      return this.refuse(streamId, ErrorCode.protocolError);
    return this.complete(stream, trailers);
  }

  private complete(stream: Stream, trailers: readonly Header[] | undefined): void {
    if (stream.isClosed) return;
    if ((stream.promisedBytes ?? 0) > 0) return this.refuse(stream.id, ErrorCode.protocolError);
    stream.isRequestComplete = true;
    stream.listener?.end?.(trailers);
  }

  private isIgnored(streamId: number): boolean {
    const { finalStreamId = Infinity, resetStreams } = this.connection;
    return streamId > finalStreamId || resetStreams.mayHave(streamId);
  }
}

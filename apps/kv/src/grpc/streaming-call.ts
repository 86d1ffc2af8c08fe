import { ErrorCode, type RequestListener } from '@quorate/http2-server';
import type { Host } from '@quorate/interface';
import { etcdErrors } from '../api/etcd-errors.ts';
import type { CallHead } from './call-head.ts';
import type { Connection } from './connection.ts';
import { fail, grpcHeaders, okTrailers, wireHeaders } from './grpc-headers.ts';
import { RequestAssembler, type RequestRules } from './request-assembler.ts';
import type { RpcStream, StreamListener } from './rpc-server.ts';
import { Code, rpcStatus, type RpcStatus } from './rpc-status.ts';
import type { BudgetedStream, StreamBudget } from './stream-budget.ts';
import type { WireStream } from './wire.ts';

/** A stream applies backpressure once its client has this many unread bytes. */
const fullBytes = 1 << 20;
/**
 * How long a client may take to read the rest of a stream that has ended. This needs a bound, because the stream limit no longer
 * counts such a stream.
 */
const lingerMs = 60_000;
const success = rpcStatus(Code.ok, '');
const nothing = Buffer.alloc(0);

/** The part of the gRPC server that a streaming call uses. */
export interface StreamOwner {
  readonly host: Pick<Host, 'monotonicMs' | 'at'>;
  readonly streamRules: RequestRules;
  readonly budget: StreamBudget;
  /** Adds `bytes`, which may be negative, to the total of incomplete requests. Returns false if the total exceeds the limit. */
  countIncomplete(bytes: number, stream: WireStream): boolean;
}

/** A streaming gRPC call on one HTTP/2 stream. */
export class StreamingCall implements RpcStream, BudgetedStream {
  readonly path: string;
  readonly token: string | undefined;
  readonly requiresLeader: boolean;
  readonly deadlineMs: number;
  private readonly owner: StreamOwner;
  private readonly stream: WireStream;
  private readonly connection: Connection | undefined;
  private readonly encoding: string | undefined;
  private listener: StreamListener | undefined;
  private assembler: RequestAssembler;
  /**
   * Input that is buffered while the stream is paused or full. HTTP/2 flow control bounds it, and it counts as incomplete request
   * bytes.
   */
  private input: Buffer = nothing;
  private inputFrom = 0;
  private inputTo = 0;
  private incompleteBytes = 0;
  private isHalfClosing = false;
  private isPaused = false;
  private wasFull = false;
  private hasResponded = false;
  private isOver = false;
  /** The deadline timer while the stream is open, and the `lingerMs` timer after it has ended. */
  private timer: { cancel(): void } | undefined;

  constructor(owner: StreamOwner, stream: WireStream, head: CallHead, connection: Connection | undefined) {
    this.owner = owner;
    this.stream = stream;
    this.connection = connection;
    this.path = head.path;
    this.token = head.token;
    this.requiresLeader = head.requiresLeader;
    this.deadlineMs = owner.host.monotonicMs() + head.timeoutMs;
    this.encoding = head.encoding;
    this.assembler = new RequestAssembler(owner.streamRules, head.encoding);
  }

  get commonName(): string | undefined {
    return this.connection?.commonName;
  }

  get socket(): RpcStream['socket'] {
    return this.connection?.socket;
  }

  get isFull(): boolean {
    const isFull =
      this.isOver || this.stream.isClosed || this.stream.unsentBytes >= fullBytes || !this.owner.budget.hasRoomFor(this);
    this.wasFull ||= isFull;
    return isFull;
  }

  /** Registers the stream with its connection, and returns the listener for its HTTP/2 events. */
  open(): RequestListener {
    this.connection?.count(1);
    if (this.deadlineMs < Infinity) this.timer = this.owner.host.at(this.deadlineMs, () => this.end(etcdErrors.deadline));
    return {
      data: (bytes, from, to) => this.receive(bytes, from, to),
      end: () => {
        this.isHalfClosing = true;
        this.read();
      },
      sent: (bytes) => {
        this.owner.budget.removeUnread(this, bytes);
        this.wake();
      },
      closed: () => {
        this.timer?.cancel();
        this.connection?.count(-1);
        this.close(Code.canceled);
        this.owner.budget.removeUnread(this, Infinity);
      },
    };
  }

  listen(listener: StreamListener): void {
    this.listener = listener;
  }

  send(chunks: readonly Uint8Array[]): void {
    const { stream } = this;
    if (this.isOver || stream.isClosed) return;
    if (!this.hasResponded) stream.respond(grpcHeaders);
    this.hasResponded = true;
    const before = stream.unsentBytes;
    for (const chunk of chunks) stream.write(chunk);
    this.owner.budget.addUnread(this, stream.unsentBytes - before);
  }

  pause(): void {
    this.isPaused = true;
  }

  resume(): void {
    if (this.isPaused) queueMicrotask(() => this.read());
    this.isPaused = false;
  }

  end(failure?: RpcStatus): void {
    const { stream } = this;
    if (this.isOver) return;
    this.close(failure?.code ?? Code.ok);
    if (stream.isClosed) return;
    stream.releaseWindow();
    if (!this.hasResponded) return fail(stream, failure ?? success);
    const { host } = this.owner;
    this.timer = host.at(host.monotonicMs() + lingerMs, () => this.destroy());
    stream.end(failure === undefined ? okTrailers : wireHeaders(failure.trailers));
  }

  wake(): void {
    if (!this.wasFull || this.isFull) return;
    this.wasFull = false;
    this.read();
    this.listener?.drained?.();
  }

  destroy(): void {
    this.stream.reset(ErrorCode.internalError);
  }

  private close(code: number): void {
    if (this.isOver) return;
    this.isOver = true;
    this.timer?.cancel();
    this.keepInput(nothing);
    this.countIncomplete(-this.incompleteBytes);
    queueMicrotask(() => this.listener?.closed?.(code));
  }

  private receive(bytes: Buffer, from: number, to: number): void {
    const at = this.input === nothing ? this.take(bytes, from, to) : from;
    if (at === to || this.isOver) return;
    if (this.inputTo + to - at > this.input.length) {
      const larger = Buffer.allocUnsafe(2 * (this.inputTo - this.inputFrom) + to - at);
      this.inputTo = this.input.copy(larger, 0, this.inputFrom, this.inputTo);
      this.inputFrom = 0;
      if (!this.keepInput(larger)) return this.end(etcdErrors.tooManyRequests);
    }
    this.inputTo += bytes.copy(this.input, this.inputTo, at, to);
    this.stream.holdWindow();
  }

  private read(): void {
    this.inputFrom = this.take(this.input, this.inputFrom, this.inputTo);
    if (this.isOver || this.inputFrom < this.inputTo) return;
    this.keepInput(nothing);
    this.inputFrom = this.inputTo = 0;
    this.stream.releaseWindow();
    if (!this.isHalfClosing || this.isPaused) return;
    this.isHalfClosing = false;
    if (this.incompleteBytes === 0) return this.listener?.halfClosed?.();
    this.assembler.end();
    this.end(this.assembler.failure);
  }

  // Delivers messages until the stream is paused or full. Returns the offset of the first byte that was not consumed.
  private take(bytes: Buffer, from: number, to: number): number {
    let at = from;
    while (at < to && !this.isPaused && !this.isFull) {
      const { assembler } = this;
      const before = at;
      at = assembler.push(bytes, at, to);
      if (assembler.failure !== undefined) this.end(assembler.failure);
      else if (assembler.request !== undefined) {
        this.countIncomplete(-this.incompleteBytes);
        this.assembler = new RequestAssembler(this.owner.streamRules, this.encoding);
        this.listener?.message(assembler.request);
      } else if (!this.countIncomplete(at - before)) this.end(etcdErrors.tooManyRequests);
    }
    return at;
  }

  // Replaces the input buffer. Returns false if the server now buffers too many request bytes.
  private keepInput(input: Buffer): boolean {
    const moreBytes = input.length - this.input.length;
    this.input = input;
    return this.owner.countIncomplete(moreBytes, this.stream);
  }

  private countIncomplete(bytes: number): boolean {
    this.incompleteBytes += bytes;
    return this.owner.countIncomplete(bytes, this.stream);
  }
}

import { constants } from 'node:http2';
import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import type { Host } from '@quorate/interface';
import { etcdErrors } from '../etcd/etcd-errors.ts';
import { fail, grpcHeaders, okTrailers, oneOf, tokenOf, withTrailers } from './grpc-headers.ts';
import { RequestAssembler } from './request-assembler.ts';
import type { RpcLimits, RpcStream, StreamListener } from './rpc-server.ts';
import { Code, rpcStatus } from './rpc-status.ts';
import type { RpcStatus } from './rpc-status.ts';
import type { Spender, StreamBudget } from './stream-budget.ts';

/** A stream is full with so many unread bytes. */
const fullBytes = 1 << 20;
/** Shorter pieces are joined, which costs less than writing each. Longer ones stay shared between streams. */
const longestCopyBytes = 16_384;
/** The time that a client has to read the rest of a stream that has ended, which the limit on streams no longer counts. */
const lingerMs = 60_000;

/** What the streams of a server share. */
export interface StreamOwner {
  readonly host: Pick<Host, 'monotonicMs' | 'at'>;
  readonly limits: RpcLimits;
  readonly budget: StreamBudget;
  /** Counts bytes of incomplete messages, or fewer of them. Returns false where there are too many. */
  countIncomplete(bytes: number): boolean;
}

/** A stream of gRPC over one of `node:http2`. */
export class NodeRpcStream implements RpcStream, Spender {
  readonly path: string;
  readonly token: string | undefined;
  readonly commonName: string | undefined;
  readonly requiresLeader: boolean;
  private readonly owner: StreamOwner;
  private readonly stream: ServerHttp2Stream;
  private readonly encoding: string | undefined;
  private listener: StreamListener | undefined;
  private assembler: RequestAssembler;
  /** Bytes of the client that wait while the stream is paused or full. */
  private input: Buffer | undefined;
  private incompleteBytes = 0;
  private isHalfClosing = false;
  private isPaused = false;
  private wasFull = false;
  private isOver = false;
  private output: Uint8Array[] = [];
  private unreadBytes = 0;

  constructor(owner: StreamOwner, stream: ServerHttp2Stream, headers: IncomingHttpHeaders, commonName: string | undefined) {
    this.owner = owner;
    this.stream = stream;
    this.path = headers[':path'] ?? '';
    this.token = tokenOf(headers);
    this.commonName = commonName;
    this.requiresLeader = headers['hasleader'] === 'true';
    this.encoding = oneOf(headers['grpc-encoding']);
    this.assembler = new RequestAssembler(owner.limits.maxMessageBytes, this.encoding);
    // Node reports the end of a reset stream only once its bytes are read.
    stream.on('aborted', () => this.destroy());
    stream.on('close', () => {
      this.close(Code.canceled);
      owner.budget.repay(this, Infinity);
    });
  }

  get isFull(): boolean {
    const isFull = this.isOver || this.unreadBytes >= fullBytes || !this.owner.budget.hasRoomFor(this);
    this.wasFull ||= isFull;
    return isFull;
  }

  listen(listener: StreamListener): void {
    this.listener = listener;
    this.stream.on('data', (piece: Buffer) => {
      this.input = piece;
      this.read();
    });
    this.stream.on('end', () => {
      this.isHalfClosing = true;
      this.read();
    });
  }

  send(pieces: readonly Uint8Array[]): void {
    if (this.isOver) return;
    if (this.output.length === 0) queueMicrotask(this.flush);
    let bytes = 0;
    for (const piece of pieces) {
      this.output.push(piece);
      bytes += piece.length;
    }
    this.unreadBytes += bytes;
    this.owner.budget.spend(this, bytes);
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
    this.flush();
    stream.resume();
    if (stream.destroyed || stream.closed) return;
    if (!stream.headersSent) return fail(stream, failure ?? rpcStatus(Code.ok, ''));
    const { host } = this.owner;
    const late = host.at(host.monotonicMs() + lingerMs, () => this.destroy());
    stream.on('close', () => late.cancel());
    stream.on('wantTrailers', () => {
      stream.sendTrailers(failure?.trailers ?? okTrailers);
      // Node hands trailers over in the next turn, and a reset before that would replace them.
      setImmediate(() => setImmediate(() => stream.close(constants.NGHTTP2_NO_ERROR)));
    });
    stream.end();
  }

  wake(): void {
    if (!this.wasFull || this.isFull) return;
    this.wasFull = false;
    this.read();
    this.listener?.drained?.();
  }

  destroy(): void {
    this.stream.destroy(new Error('the client does not read'));
  }

  private close(code: number): void {
    if (this.isOver) return;
    this.isOver = true;
    this.countIncomplete(-this.incompleteBytes);
    queueMicrotask(() => this.listener?.closed?.(code));
  }

  private read(): void {
    while (this.input !== undefined && !this.isPaused && !this.isFull) this.take(this.input);
    if (this.isOver) return;
    if (this.input !== undefined) return void this.stream.pause();
    this.stream.resume();
    if (!this.isHalfClosing || this.isPaused) return;
    this.isHalfClosing = false;
    if (this.incompleteBytes === 0) return this.listener?.halfClosed?.();
    this.assembler.end();
    this.end(this.assembler.failure);
  }

  private take(piece: Buffer): void {
    const { assembler } = this;
    this.input = undefined;
    if (!assembler.push(piece)) return this.countIncomplete(piece.length) ? undefined : this.end(etcdErrors.tooManyRequests);
    const { request, rest, failure } = assembler;
    if (request === undefined) return this.end(failure);
    this.countIncomplete(-this.incompleteBytes);
    this.assembler = new RequestAssembler(this.owner.limits.maxMessageBytes, this.encoding);
    if (rest?.length !== 0) this.input = rest;
    this.listener?.message(request);
  }

  private countIncomplete(bytes: number): boolean {
    this.incompleteBytes += bytes;
    return this.owner.countIncomplete(bytes);
  }

  private readonly flush = (): void => {
    const { output, stream } = this;
    this.output = [];
    if (output.length === 0 || stream.destroyed || stream.closed) return;
    if (!stream.headersSent) stream.respond(grpcHeaders, withTrailers);
    let first = 0;
    for (let place = 0; place <= output.length; place++) {
      const piece = output[place];
      if (piece !== undefined && piece.length <= longestCopyBytes) continue;
      if (first < place) this.write(Buffer.concat(output.slice(first, place)));
      if (piece !== undefined) this.write(piece);
      first = place + 1;
    }
  };

  private write(bytes: Uint8Array): void {
    this.stream.write(bytes, () => {
      this.unreadBytes -= bytes.length;
      this.owner.budget.repay(this, bytes.length);
      this.wake();
    });
  }
}

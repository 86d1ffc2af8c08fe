import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/** The maximum number of pipelined requests of one connection that are served concurrently. */
const maxActive = 16;
/** Only bodies of at least this size count against a limit on bytes. Smaller ones are bounded by their number. */
const countedBytes = 16_384;

const pipelines = new WeakMap<Socket, Pipeline>();

/** Bounds the bytes that slow clients make a server hold, by closing the connections that have held theirs the longest. */
class ByteLimit {
  private readonly maxBytes: number;
  /** The sizes by response, oldest first. */
  private readonly held = new Map<ServerResponse, number>();
  private bytes = 0;

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes;
  }

  /** Sets the number of bytes that are held for this response or its request. */
  hold(response: ServerResponse, bytes: number): void {
    if (bytes < countedBytes || response.req.socket.destroyed) return;
    this.bytes += bytes - (this.held.get(response) ?? 0);
    this.held.set(response, bytes);
    for (const oldest of this.held.keys()) {
      if (this.bytes <= this.maxBytes) break;
      if (oldest === response) continue;
      this.release(oldest);
      oldest.req.socket.destroy();
    }
  }

  release(response: ServerResponse): void {
    this.bytes -= this.held.get(response) ?? 0;
    this.held.delete(response);
  }
}

/**
 * Limits HTTP pipelining. Node delivers all pipelined requests of a connection at once, and buffers their responses for as long
 * as the client does not read. This class serves a few at a time and bounds the buffered bodies, so that one client cannot
 * exhaust the member's CPU or memory.
 */
export class Pipelining {
  /** The responses that their clients have not read yet. */
  readonly unsent: ByteLimit;
  /** The request bodies that have arrived in part. */
  readonly arriving: ByteLimit;

  constructor(maxUnsentBytes: number, maxArrivingBytes: number) {
    this.unsent = new ByteLimit(maxUnsentBytes);
    this.arriving = new ByteLimit(maxArrivingBytes);
  }

  /** Calls `serve` when the request may start, or never if its client has disconnected by then. */
  add(response: ServerResponse, serve: () => void): void {
    const { socket } = response.req;
    const pipeline = pipelines.get(socket) ?? new Pipeline(this, socket);
    pipelines.set(socket, pipeline);
    pipeline.add({ response, serve });
  }
}

/** Returns the limits that apply to a response, or undefined if its server has none. */
export function limitsOf(response: ServerResponse): Pipelining | undefined {
  return pipelines.get(response.req.socket)?.owner;
}

interface Request {
  readonly response: ServerResponse;
  readonly serve: () => void;
}

/** The requests of one connection. */
class Pipeline {
  readonly owner: Pipelining;
  private readonly socket: Socket;
  private readonly active = new Set<ServerResponse>();
  private readonly waiting: Request[] = [];
  private isScheduled = false;

  constructor(owner: Pipelining, socket: Socket) {
    this.owner = owner;
    this.socket = socket;
    // Node resumes the socket after each request, so pause it again while requests are queued.
    socket.on('resume', () => this.waiting.length > 0 && socket.pause());
    socket.once('close', () => {
      this.waiting.length = 0;
      // Node notifies only the response that it is sending, so those that are queued behind that one are closed from here.
      process.nextTick(() => {
        for (const response of this.active) response.destroy().emit('close');
      });
    });
  }

  add(request: Request): void {
    if (this.waiting.length === 0 && this.active.size < maxActive) return this.start(request);
    this.waiting.push(request);
    return void this.socket.pause();
  }

  private start({ response, serve }: Request): void {
    this.active.add(response);
    response.on('close', () => {
      this.active.delete(response);
      this.owner.unsent.release(response);
      this.owner.arriving.release(response);
      if (this.waiting.length === 0 || this.isScheduled) return;
      this.isScheduled = true;
      // Yield to the event loop, so that other connections are served in between.
      setImmediate(() => this.proceed());
    });
    serve();
  }

  private proceed(): void {
    this.isScheduled = false;
    if (this.socket.destroyed) return;
    for (const request of this.waiting.splice(0, maxActive - this.active.size)) this.start(request);
    if (this.waiting.length === 0) this.socket.resume();
  }
}

import { encodeText } from '@quorate/interface';
import { frameKinds, type Connection, type FrameKind, type LinkHost, type QueuedFrame, type Wire } from '@quorate/links';
import { MessageStream } from './message-stream.ts';
import type { SendResult, Socket, SocketHandlers } from './network.ts';

/** Keeps connections until the other end has received their last frame. */
export interface WireOwner {
  readonly host: LinkHost;
  /** Called when the link, or the attempt to open one, has ended. The connection may linger to deliver the reason. */
  left(wire: MessageWire): void;
  /** The connection is closed; no further call follows. */
  gone(wire: MessageWire): void;
}

// The time that the other end may take to receive the last frame before the connection is dropped.
const lingerMs = 1_000;

/**
 * One ZeroMQ connection as a stream of messages. ZeroMQ loses unsent messages when a socket closes. So the accepting end closes a link with
 * a last frame, after which the other end cuts the connection, and the dialling end waits for an answer to its own last frame.
 */
export class MessageWire implements Wire, SocketHandlers {
  private readonly connection: Connection;
  private readonly owner: WireOwner;
  private readonly stream: MessageStream;
  private state: 'carries' | 'leaving' | 'over' = 'carries';
  /** True if the connection is already closed, so that no reason can be sent. */
  private isCut = false;
  private lingering: { cancel(): void } | undefined;

  constructor(connection: Connection, owner: WireOwner, maxFrameBytes: number) {
    this.connection = connection;
    this.owner = owner;
    this.stream = new MessageStream(owner.host, maxFrameBytes);
  }

  set socket(socket: Socket) {
    this.stream.socket = socket;
  }

  get remote(): string {
    return this.stream.socket.remote;
  }

  get credentials(): object | undefined {
    return this.stream.socket.credentials;
  }

  get queuedBytes(): number {
    return this.stream.queuedBytes;
  }

  get sentMs(): number {
    return this.stream.sentMs;
  }

  push(lane: number, frame: QueuedFrame): void {
    this.stream.push(lane, frame);
  }

  flush(): void {
    this.stream.flush();
  }

  say(kind: FrameKind, payload: Uint8Array): void {
    this.stream.push(0, { kind, chunks: [payload], length: payload.length });
    this.stream.flush();
  }

  ping(): void {
    this.stream.probe();
  }

  linked(): void {
    this.stream.socket.linked?.();
  }

  end(reason: string, say: FrameKind | undefined, flush: boolean): void {
    if (!flush) this.stream.clear();
    this.state = 'leaving';
    this.owner.left(this);
    const finalFrame = say ?? (this.connection.dialled ? undefined : frameKinds.bye);
    if (finalFrame === undefined || this.isCut) {
      this.finish();
      return;
    }
    this.stream.setFinalFrame(finalFrame, encodeText(reason));
    this.lingering = this.owner.host.after(lingerMs, () => this.finish());
    this.stream.flush();
  }

  /** Closes the connection without lingering any longer. */
  finish(): void {
    if (this.state === 'over') return;
    this.state = 'over';
    this.lingering?.cancel();
    this.stream.stop();
    this.stream.socket.destroy();
    this.owner.gone(this);
  }

  // ── events of the socket ───────────────────────────────────────────────────────────────────────────────

  opened(): void {
    this.connection.opened();
  }

  message(message: Uint8Array): void {
    if (this.state === 'over') return;
    this.connection.heard();
    const problem = this.stream.take(message, (kind, payload) => this.frame(kind, payload));
    if (problem !== undefined) this.fail(problem);
    else this.stream.proceed();
    this.connection.checkDrained();
    this.connection.settle();
  }

  sent(result: SendResult): void {
    if (this.state === 'over') return;
    this.stream.sent(result === 'taken');
    this.connection.checkDrained();
    this.connection.settle();
  }

  closed(error: string): void {
    this.isCut = true;
    if (this.state === 'leaving') this.finish();
    else if (error.startsWith('E_')) this.connection.end(error, { report: true });
    else this.connection.closed(error);
    this.connection.settle();
  }

  private frame(kind: number, payload: Uint8Array): boolean {
    if (this.state === 'carries') this.connection.frame(kind, payload);
    // Both ends have sent their last frames, or the other end has received ours: the dialling end cuts the connection.
    else if (this.connection.dialled && (kind === frameKinds.refusal || kind === frameKinds.bye)) this.finish();
    return this.state !== 'over';
  }

  /** Handles a corrupt or out-of-sequence message. The link ends, because no later message on it can be trusted. */
  private fail(problem: string): void {
    if (this.state === 'leaving') this.finish();
    else this.connection.end(problem, { report: true });
  }
}

import { decodeText, type Admission, type Lane, type LinkId, type LinkKind, type MemberId } from '@quorate/interface';
import type { Wire } from './binding.ts';
import { frameKinds, laneOf, placeholderPayload, type FrameKind } from './frame-kinds.ts';
import type { LinkHost } from './link-host.ts';
import type { LinkOptions } from './link-options.ts';
import { allowNetAdvice } from './listen-failure.ts';

/** What a connection needs from the link table, which makes all decisions about connections. */
export interface ConnectionOwner {
  readonly host: LinkHost;
  readonly options: LinkOptions;
  readonly hello: Uint8Array;
  /** Admits or refuses the other end by its hello. A refusal has the form `E_NAME: text`. */
  judge(connection: Connection, hello: Uint8Array): Admission;
  /** Called when both ends have admitted each other. Returns the new link, or the reason why there is none. */
  opened(connection: Connection): LinkId | string;
  /**
   * Runs the pending calls of the transport's handlers. Called at the end of each network event, so that a handler is never
   * re-entered from a call that it made itself.
   */
  settle(): void;
  frame(link: LinkId, payload: Uint8Array): void;
  drained(connection: Connection): void;
  /** Called once when the connection has ended; no further call follows. If `report` is true, the reason should be logged. */
  ended(connection: Connection, reason: string, report: boolean): void;
}

/**
 * The states of a connection, in order. In `hello` it waits for the other end's hello. In `welcome` the accepting end waits for
 * the dialling end's confirmation.
 */
export type ConnectionState = 'connecting' | 'hello' | 'welcome' | 'up' | 'over';

/** How to close a connection. */
export interface Ending {
  /** Sends the reason to the other end in a last frame of this kind. */
  readonly say?: FrameKind;
  /** True if the reason should be logged. */
  readonly report?: boolean;
  /** True if queued frames are sent first, as in a graceful shutdown. */
  readonly flush?: boolean;
}

/**
 * The reason given when a duplicate connection between the same two members is closed. This is routine, so neither end logs it.
 */
export const superseded = 'E_SUPERSEDED: another connection between the two members replaced this one';

/**
 * One connection from its first frame to its last, over any {@link Wire}. The dialling end sends its hello; the accepting end checks it and
 * answers with its own; the dialling end checks that and sends a welcome. Only then is the link up at both ends, so that a refused
 * connection never appears as a link that ends at once.
 */
export class Connection {
  readonly dialled: boolean;
  /** The member that was dialled. Undefined for an inbound connection, whose peer is known only from its hello. */
  readonly expected: MemberId | undefined;
  state: ConnectionState;
  peer: MemberId | undefined;
  kind: LinkKind = 'member';
  incarnation = 0;
  /** The id of the link, or 0 until the link is up. */
  link: LinkId = 0;
  /** The time at which the connection began; once the link is up, the time at which it came up. */
  startedMs: number;
  /** The link table sets the wire before the first event. */
  wire!: Wire;

  private readonly owner: ConnectionOwner;
  private receivedMs: number;
  /** @internal True while the owner has this connection in its list for the next flush. */
  isDirty = false;
  private aboveHalf = false;

  constructor(owner: ConnectionOwner, dialled: boolean, expected: MemberId | undefined) {
    this.owner = owner;
    this.dialled = dialled;
    this.expected = expected;
    this.state = dialled ? 'connecting' : 'hello';
    this.startedMs = owner.host.monotonicMs();
    this.receivedMs = this.startedMs;
  }

  /** Queued bytes that the network has not taken yet. */
  get queuedBytes(): number {
    return this.state === 'over' ? 0 : this.wire.queuedBytes;
  }

  /** True while the owner waits for the queue to drain. The wire must then call `checkDrained` after its writes. */
  get isCongested(): boolean {
    return this.aboveHalf;
  }

  get isUp(): boolean {
    return this.state === 'up';
  }

  get isOver(): boolean {
    return this.state === 'over';
  }

  /** Queues a frame. Returns false if the link has already ended, or ends because this frame overflows the queue. */
  send(lane: Lane, chunks: readonly Uint8Array[], length: number): boolean {
    if (this.state !== 'up') return false;
    if (lane === 'control') this.wire.push(0, { kind: frameKinds.control, chunks, length });
    else if (lane === 'log') this.wire.push(1, { kind: frameKinds.log, chunks, length });
    else this.wire.push(2, { kind: frameKinds.bulk, chunks, length });
    const queued = this.wire.queuedBytes;
    if (queued * 2 > this.owner.options.queueBytes) this.aboveHalf = true;
    if (queued <= this.owner.options.queueBytes) return true;
    this.end(
      `E_OVERFLOW: ${queued} bytes are queued (allowed ${this.owner.options.queueBytes}). The other member reads too slowly; the link is closed and will reconnect.`,
      { report: true },
    );
    return false;
  }

  /** Writes queued frames until the network applies backpressure. */
  flush(): void {
    this.wire.flush();
  }

  /** Ends the link, or the attempt to open one. Queued frames are dropped, unless `flush` is set. */
  end(reason: string, how: Ending = {}): void {
    if (this.state === 'over') return;
    const say = this.state === 'connecting' ? undefined : how.say;
    this.state = 'over';
    this.wire.end(reason, say, how.flush ?? false);
    this.owner.ended(this, reason, how.report ?? false);
  }

  /** Checks the idle and handshake timeouts, and sends a ping if nothing was sent for a third of `idleMs`. */
  tick(now: number): void {
    const { connectTimeoutMs, idleMs } = this.owner.options;
    if (this.state === 'up') {
      const idle = now - this.receivedMs;
      if (idle >= idleMs)
        this.end(
          `E_IDLE: no data from the other member for ${Math.round(idle)} ms. That member is stalled, or the network drops packets; the link is closed and will reconnect.`,
          { report: true },
        );
      else if (now - this.wire.sentMs >= idleMs / 3) this.wire.ping();
    } else if (this.state !== 'over' && now - this.startedMs >= connectTimeoutMs) {
      this.end(
        `E_HANDSHAKE_TIMEOUT: the peer handshake did not finish within ${connectTimeoutMs} ms (state ${this.state}). Check that a member is at the other end.`,
        { report: true },
      );
    }
  }

  /**
   * Restarts the timeouts after this process has stalled. Frames that arrived during the stall have not been read yet, so the
   * silence says nothing about the other end.
   */
  forgive(now: number): void {
    this.receivedMs = now;
    if (this.state !== 'up') this.startedMs = now;
  }

  // ── events of the wire ─────────────────────────────────────────────────────────────────────────────────

  /** The dialled connection is established. */
  opened(): void {
    if (this.state !== 'connecting') return;
    this.state = 'hello';
    this.wire.say(frameKinds.hello, this.owner.hello);
    this.owner.settle();
  }

  /** Called whenever bytes arrive, even an incomplete frame. Resets the idle timeout. */
  heard(): void {
    this.receivedMs = this.owner.host.monotonicMs();
  }

  /** Handles a received frame. Returns false if the connection has ended, so that the wire must deliver no more frames. */
  frame(kind: number, payload: Uint8Array): boolean {
    if (this.state === 'up' && laneOf(kind) !== undefined) this.owner.frame(this.link, payload);
    else this.control(kind, payload);
    return this.state !== 'over';
  }

  /** Called after the network accepted bytes. Notifies the owner when the queue has drained to half of `queueBytes` again. */
  checkDrained(): void {
    if (!this.aboveHalf || this.state !== 'up' || this.wire.queuedBytes * 2 > this.owner.options.queueBytes) return;
    this.aboveHalf = false;
    this.owner.drained(this);
    this.owner.settle();
  }

  /**
   * Called when the underlying connection has closed. `error` is empty if the other end closed it cleanly. That of a failed
   * attempt may have advice in a second line.
   */
  closed(error: string): void {
    const usual = error === 'ERR_ACCESS_DENIED' ? `${allowNetAdvice}.` : 'Start the member there, or correct the address.';
    const [cause, advice = usual] = error.split('\n', 2);
    if (this.state === 'connecting') this.end(`E_UNREACHABLE: no connection (${cause}). ${advice}`, { report: true });
    else if (this.state === 'up') this.end(error === '' ? 'closed by the other end' : `E_CONNECTION: ${error}`);
    // An inbound connection that closes before it is admitted is usually a health check or a port scan, so it is not logged.
    else
      this.end(
        `E_CONNECTION: closed before the link was up (${error || 'no socket error'}). If the port has TLS, give this end a certificate that the port trusts`,
        { report: this.dialled },
      );
  }

  /** Called after the wire has reported all events of one network read or write. Runs the pending handlers. */
  settle(): void {
    this.owner.settle();
  }

  private control(kind: number, payload: Uint8Array): void {
    if (kind === frameKinds.ping && this.state === 'up') return;
    if (kind === frameKinds.hello && this.state === 'hello') this.takeHello(payload);
    else if (kind === frameKinds.welcome && this.state === 'welcome') this.goUp();
    else if (kind === frameKinds.refusal) this.takeRefusal(payload);
    else if (kind === frameKinds.bye) this.end(`closed by the other end: ${readable(payload)}`);
    else
      this.end(`E_FRAME_KIND: unexpected frame of kind ${kind} (state ${this.state}). Upgrade the older member.`, {
        report: true,
      });
  }

  private takeHello(hello: Uint8Array): void {
    const admission = this.owner.judge(this, hello);
    if ('refuse' in admission) {
      this.refuse(admission.refuse);
      return;
    }
    this.peer = admission.peer;
    this.kind = admission.kind;
    this.incarnation = admission.incarnation;
    if (this.dialled) {
      this.wire.say(frameKinds.welcome, placeholderPayload);
      this.goUp();
    } else {
      this.wire.say(frameKinds.hello, this.owner.hello);
      this.state = 'welcome';
    }
  }

  private goUp(): void {
    const result = this.owner.opened(this);
    if (typeof result === 'string') {
      this.refuse(result);
      return;
    }
    this.link = result;
    this.state = 'up';
    this.startedMs = this.owner.host.monotonicMs();
    this.wire.linked();
  }

  private refuse(text: string): void {
    this.end(text, { say: frameKinds.refusal, report: text !== superseded });
  }

  private takeRefusal(payload: Uint8Array): void {
    const text = readable(payload);
    if (text.startsWith('E_SUPERSEDED:')) this.end(superseded);
    else this.end(`${text} (refused by the other end)`, { report: true });
  }
}

/** Makes text from an untrusted sender safe to log: truncates it and replaces control characters. */
function readable(payload: Uint8Array): string {
  const text = decodeText(payload) ?? 'E_UNREADABLE: the other end gave a reason that is not valid UTF-8. Check its log.';
  return text.slice(0, 1000).replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, ' ');
}

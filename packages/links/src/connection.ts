import { decodeText, type Admission, type Lane, type LinkId, type LinkKind, type MemberId } from '@quorate/interface';
import type { Wire } from './binding.ts';
import { frameKinds, laneOf, onePayload, type FrameKind } from './frame-kinds.ts';
import type { LinkHost } from './link-host.ts';
import type { LinkOptions } from './link-options.ts';

/** Makes the decisions about connections: the table of links. */
export interface ConnectionOwner {
  readonly host: LinkHost;
  readonly options: LinkOptions;
  readonly hello: Uint8Array;
  /** Judges the other end's hello; `refuse` has the form `E_NAME: text`. */
  judge(connection: Connection, hello: Uint8Array): Admission;
  /** Called when both ends have admitted each other. Returns the new link, or the reason why there is none. */
  opened(connection: Connection): LinkId | string;
  /**
   * Called at the end of each event of the network. The transport's handlers run now, so that they are never called from within a call of
   * their own.
   */
  settle(): void;
  frame(link: LinkId, payload: Uint8Array): void;
  drained(connection: Connection): void;
  /** The connection has ended; no further call follows. `report`: the reason is worth a line in the log. */
  ended(connection: Connection, reason: string, report: boolean): void;
}

/**
 * The states in order: `connecting`; `hello`: waits for the other end's hello; `welcome`: the accepting end waits for the dialling end's
 * confirmation; `up`; `over`.
 */
export type ConnectionState = 'connecting' | 'hello' | 'welcome' | 'up' | 'over';

/** Options for the end of a connection. */
export interface Ending {
  /** Sends the reason to the other end in a last frame of this kind. */
  readonly say?: FrameKind;
  /** True where the end is worth a line in the log. */
  readonly report?: boolean;
  /** True: queued frames are sent first, as in an orderly stop. */
  readonly flush?: boolean;
}

/** The refusal of a connection in favour of another one between the same two members. It is not worth a line in any log. */
export const superseded = 'E_SUPERSEDED: another connection between the two members took its place';

/**
 * One connection from its first frame to its last, over any {@link Wire}. The dialling end sends its hello; the accepting end checks it and
 * answers with its own; the dialling end checks that and sends a welcome. Only then is the link up at both ends, so that a refused
 * connection never appears as a link that ends at once.
 */
export class Connection {
  readonly dialled: boolean;
  /** The member that was dialled; undefined where only the hello tells who the other end is. */
  readonly expected: MemberId | undefined;
  state: ConnectionState;
  peer: MemberId | undefined;
  kind: LinkKind = 'member';
  incarnation = 0;
  /** 0 until the link is up. */
  link: LinkId = 0;
  /** The time at which the connection began; once the link is up, the time at which it came up. */
  startedMs: number;
  /** Set before the first event. */
  wire!: Wire;

  private readonly owner: ConnectionOwner;
  private receivedMs: number;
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

  get isUp(): boolean {
    return this.state === 'up';
  }

  get isOver(): boolean {
    return this.state === 'over';
  }

  /** Queues a frame. Returns false where the link has ended, or ends because of this frame. */
  send(lane: Lane, chunks: readonly Uint8Array[], length: number): boolean {
    if (this.state !== 'up') return false;
    this.wire.push(lane === 'control' ? 0 : lane === 'log' ? 1 : 2, { kind: frameKinds[lane], chunks, length });
    const queued = this.wire.queuedBytes;
    if (queued * 2 > this.owner.options.queueBytes) this.aboveHalf = true;
    if (queued <= this.owner.options.queueBytes) return true;
    this.end(
      `E_OVERFLOW: ${queued} bytes are queued (allowed ${this.owner.options.queueBytes}). The other member reads too slowly; the link starts anew.`,
      { report: true },
    );
    return false;
  }

  /** Sends queued frames, as far as the network takes them. */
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

  /** Checks the timeouts, and sends a ping where no frame was sent for a while. */
  tick(now: number): void {
    const { connectTimeoutMs, idleMs } = this.owner.options;
    if (this.state === 'up') {
      const idle = now - this.receivedMs;
      if (idle >= idleMs)
        this.end(
          `E_IDLE: no data from the other member for ${Math.round(idle)} ms. That member hangs, or the network drops data; the link starts anew.`,
          { report: true },
        );
      else if (now - this.wire.sentMs >= idleMs / 3) this.wire.ping();
    } else if (this.state !== 'over' && now - this.startedMs >= connectTimeoutMs) {
      this.end(
        `E_HANDSHAKE_TIMEOUT: no link after ${connectTimeoutMs} ms (state ${this.state}). Check that a member is at the other end.`,
        { report: true },
      );
    }
  }

  /**
   * Restarts the timeouts after a pause of this process: frames that arrived during the pause have not been read yet, so the other end must
   * not be blamed for its silence.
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

  /** Bytes arrived, of any kind. */
  heard(): void {
    this.receivedMs = this.owner.host.monotonicMs();
  }

  /** A frame arrived. Returns false where it was the last one to be accepted. */
  frame(kind: number, payload: Uint8Array): boolean {
    if (this.state === 'up' && laneOf(kind) !== undefined) this.owner.frame(this.link, payload);
    else this.control(kind, payload);
    return this.state !== 'over';
  }

  /** The network took some bytes: tells the owner when a long queue has become short again. */
  checkDrained(): void {
    if (!this.aboveHalf || this.state !== 'up' || this.wire.queuedBytes * 2 > this.owner.options.queueBytes) return;
    this.aboveHalf = false;
    this.owner.drained(this);
    this.owner.settle();
  }

  /** The connection has ended. `error` is empty where the other end closed it in order. */
  closed(error: string): void {
    if (this.state === 'connecting')
      this.end(`E_UNREACHABLE: no connection (${error}). Start the member there, or correct the address.`, { report: true });
    else if (this.state === 'up') this.end(error === '' ? 'closed by the other end' : `E_CONNECTION: ${error}`);
    // An accepted connection that closes before it is admitted is a probe or a scanner.
    else
      this.end(
        `E_CONNECTION: closed before the link was up (${error || 'in order'}). If the port has TLS, give this end a certificate that the port trusts`,
        { report: this.dialled },
      );
  }

  /** All events of one input of the network are reported. */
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
      this.end(`E_FRAME_KIND: a frame of kind ${kind} does not belong here (state ${this.state}). Upgrade the older member.`, {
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
      this.wire.say(frameKinds.welcome, onePayload);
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

/** Makes a text from an unknown sender safe for a log line. */
function readable(payload: Uint8Array): string {
  const text = decodeText(payload) ?? 'E_UNREADABLE: the other end gave a reason that is no text. Look into its log.';
  return text.slice(0, 500).replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, ' ');
}

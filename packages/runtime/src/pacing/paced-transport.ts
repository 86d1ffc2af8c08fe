import type {
  Host,
  Lane,
  LinkId,
  LinkKind,
  LinkProgress,
  LinkRemote,
  MemberId,
  Transport,
  TransportExposure,
  TransportFailure,
  TransportHandlers,
  TransportPeer,
} from '@quorate/interface';
import { elapsedMs, encodeHeader, flags, fragmentType, headerBytes, minFragmentBytes, readStamp, receiptType } from './format.ts';
import { PacedSender } from './paced-sender.ts';
import { noticeableMs, Reassembly } from './reassembly.ts';
import { Saturation } from './saturation.ts';

/** The settings of a {@link PacedTransport}. */
export interface PacingOptions {
  readonly host: Pick<Host, 'monotonicMs' | 'endOfTurn'>;
  /** The largest frame that is joined from fragments. */
  readonly maxFrameBytes: number;
  /** The most that may wait for the window of one link. */
  readonly queueBytes: number;
  /** Says whether the other end of a new link understands fragments. Otherwise frames to that end pass unchanged. */
  understands(peer: MemberId, kind: LinkKind): boolean;
  /** Called before each fragment or receipt is handled. A receipt may make room in the window. */
  heard?(link: LinkId): void;
  /** Called at most once a minute for a link that carries less than is sent. */
  saturated?(peer: MemberId, bytesPerSecond: number): void;
}

interface PacedLink {
  readonly id: LinkId;
  readonly peer: MemberId;
  readonly sender: PacedSender | undefined;
  readonly log: Reassembly;
  readonly bulk: Reassembly;
  readonly saturation: Saturation;
  readonly reportedMs: Record<LinkProgress, number>;
  isBroken: boolean;
}

const malformed = 'E_DECODE: a malformed fragment or receipt';

/**
 * Lets heartbeats pass large transfers on any ordered transport. Nothing overtakes the bytes in a socket's buffer, so log and bulk frames
 * wait here instead, and leave in fragments as the other end confirms earlier bytes. If a link narrows with much in flight, the fragments
 * still show both ends that the link works.
 */
export class PacedTransport implements Transport {
  readonly delivery = 'fifo' as const;
  private readonly inner: Transport;
  private readonly options: PacingOptions;
  private readonly links = new Map<LinkId, PacedLink>();
  private handlers!: TransportHandlers;
  private isFlushDue = false;

  constructor(inner: Transport, options: PacingOptions) {
    this.inner = inner;
    this.options = options;
  }

  get exposure(): TransportExposure | undefined {
    return this.inner.exposure;
  }

  start(handlers: TransportHandlers, done: (failure?: TransportFailure) => void): void {
    this.handlers = handlers;
    const own: Required<TransportHandlers> = {
      get hello() {
        return handlers.hello;
      },
      set hello(hello) {
        Object.assign(handlers, { hello });
      },
      self: handlers.self,
      admit: (hello, credentials) => handlers.admit(hello, credentials),
      linkUp: (peer, link, kind) => {
        this.links.set(link, this.newLink(peer, link, kind));
        handlers.linkUp(peer, link, kind);
      },
      linkDown: (peer, link, reason) => {
        this.links.delete(link);
        handlers.linkDown(peer, link, reason);
      },
      unreachable: (peer) => handlers.unreachable?.(peer),
      frame: (link, frame) => this.receive(link, frame),
      progress: (link, progress) => handlers.progress?.(link, progress),
      drained: (link) => handlers.drained(link),
      trouble: (peer, text) => handlers.trouble(peer, text),
    };
    this.inner.start(own, done);
  }

  setPeers(peers: readonly TransportPeer[]): void {
    this.inner.setPeers(peers);
  }

  send(id: LinkId, lane: Lane, chunks: readonly Uint8Array[]): boolean {
    const link = this.links.get(id);
    if (link?.isBroken === true) return false;
    if (link?.sender === undefined || lane === 'control') return this.inner.send(id, lane, chunks);
    const isOpen = link.sender.send(lane, chunks);
    const { queueBytes } = this.options;
    if (link.sender.queuedBytes <= queueBytes) return isOpen;
    this.fail(
      link,
      `E_OVERFLOW: ${link.sender.queuedBytes} bytes are queued (allowed ${queueBytes}), and the other end reads too slowly`,
    );
    return false;
  }

  flush(): void {
    this.isFlushDue = false;
    this.inner.flush();
  }

  queuedBytes(link: LinkId): number {
    return this.inner.queuedBytes(link) + (this.links.get(link)?.sender?.queuedBytes ?? 0);
  }

  /** Returns a live view of a paced link's window, for an owner that has queues of its own. */
  windowOf(link: LinkId): Readonly<Pick<PacedSender, 'roomBytes' | 'fragmentBytes' | 'queuedBytes'>> | undefined {
    return this.links.get(link)?.sender;
  }

  /** Returns the bytes per second of a link that carries less than is sent, and otherwise undefined. */
  saturatedAt(link: LinkId): number | undefined {
    return this.links.get(link)?.saturation.bytesPerSecond(this.options.host.monotonicMs());
  }

  /** Returns the size of the link's incomplete frames that began to arrive before this time. */
  arrivingBytes(id: LinkId, beforeMs: number): number {
    const link = this.links.get(id);
    return (link ? [link.log, link.bulk] : []).reduce((sum, lane) => (lane.beganMs < beforeMs ? sum + lane.bytes : sum), 0);
  }

  closeLink(id: LinkId, reason: string): void {
    const link = this.links.get(id);
    if (link !== undefined) link.isBroken = true;
    this.inner.closeLink(id, reason);
  }

  remoteOf(link: LinkId): LinkRemote | undefined {
    return this.inner.remoteOf?.(link);
  }

  close(done: () => void): void {
    for (const link of this.links.values()) {
      if (!link.isBroken) link.sender?.sendAll();
      link.isBroken = true;
    }
    this.isFlushDue = false;
    this.inner.close(done);
  }

  private newLink(peer: MemberId, id: LinkId, kind: LinkKind): PacedLink {
    const never = Number.NEGATIVE_INFINITY;
    return {
      id,
      peer,
      sender: this.options.understands(peer, kind) ? new PacedSender(this.inner, id, this.options.host) : undefined,
      log: new Reassembly(),
      bulk: new Reassembly(),
      saturation: new Saturation(),
      reportedMs: { delayed: never, sending: never, log: never, bulk: never },
      isBroken: false,
    };
  }

  private receive(id: LinkId, frame: Uint8Array): void {
    const link = this.links.get(id);
    if (link?.isBroken === true) return;
    const type = frame[0];
    if (link === undefined || (type !== fragmentType && type !== receiptType)) return this.handlers.frame(id, frame);
    this.options.heard?.(id);
    if (frame.length < headerBytes) this.fail(link, malformed);
    else if (type === fragmentType) this.takeFragment(link, frame);
    else this.takeReceipt(link, frame);
  }

  private takeFragment(link: PacedLink, fragment: Uint8Array): void {
    const { host, maxFrameBytes } = this.options;
    const bits = fragment[1] as number;
    const name = (bits & flags.bulk) === 0 ? 'log' : 'bulk';
    const lane = link[name];
    const bytes = fragment.length - headerBytes;
    const isLast = (bits & flags.last) !== 0;
    if (isLast ? lane.bytes === 0 : bytes > 0 && bytes < minFragmentBytes) return this.fail(link, malformed);
    if (lane.bytes + bytes > maxFrameBytes)
      return this.fail(link, `E_FRAME_SIZE: a frame has more than ${maxFrameBytes} bytes. Give both ends the same limits`);
    const nowMs = host.monotonicMs();
    const stamp = { ...readStamp(fragment), arrivedMs: nowMs >>> 0 };
    const isDelayed = lane.isDelayed(stamp.sentMs, nowMs) && this.report(link, 'delayed', nowMs);
    if (isDelayed || (bits & flags.asks) !== 0) {
      this.inner.send(link.id, 'control', [encodeHeader(receiptType, isDelayed ? bits | flags.delayed : bits, stamp)]);
      this.flushSoon();
    }
    if (bytes > 0) lane.add(fragment.subarray(headerBytes), nowMs);
    if (isLast) this.handlers.frame(link.id, lane.take());
    else if (bytes > 0 && (isDelayed || nowMs - lane.beganMs >= noticeableMs)) this.report(link, name, nowMs);
  }

  private takeReceipt(link: PacedLink, receipt: Uint8Array): void {
    const { sender, saturation } = link;
    if (sender === undefined) return this.fail(link, malformed);
    const bits = receipt[1] as number;
    const nowMs = this.options.host.monotonicMs();
    const stamp = readStamp(receipt);
    const isFull = sender.queuedBytes > 0;
    const isDelayed = (bits & flags.delayed) !== 0;
    if (!sender.confirm(stamp, nowMs)) return this.fail(link, malformed);
    if (isFull) this.flushSoon();
    if (isDelayed) this.report(link, 'delayed', nowMs);
    if (isDelayed || (isFull && (bits & flags.bulk) === 0)) this.report(link, 'sending', nowMs);
    if (saturation.note(stamp, nowMs, isFull && elapsedMs(stamp.sentMs, nowMs) >= noticeableMs))
      this.options.saturated?.(link.peer, saturation.bytesPerSecond(nowMs) ?? 0);
  }

  /** Returns false if the same progress was reported only a moment ago. */
  private report(link: PacedLink, progress: LinkProgress, nowMs: number): boolean {
    if (nowMs - link.reportedMs[progress] < noticeableMs) return false;
    link.reportedMs[progress] = nowMs;
    this.handlers.progress?.(link.id, progress);
    return true;
  }

  private fail(link: PacedLink, problem: string): void {
    const reason = `${problem}. The link is closed and will reconnect.`;
    this.closeLink(link.id, reason);
    this.options.host.endOfTurn(() => this.handlers.trouble(link.peer, reason));
  }

  private flushSoon(): void {
    if (!this.isFlushDue) this.options.host.endOfTurn(this.flushIfDue);
    this.isFlushDue = true;
  }

  private readonly flushIfDue = (): void => {
    if (this.isFlushDue) this.flush();
  };
}

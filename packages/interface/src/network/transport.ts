import type { Lane } from '../core/effects.ts';
import type { LinkId, MemberId } from '../identifiers.ts';
import type { Failure } from '../errors.ts';

/**
 * Carries opaque frames between members, or between a member and its native clients. A connection that has passed the handshake
 * is called a link. The transport keeps dialling every peer given to `setPeers`, with backoff and jitter, and its owner decides
 * in `admit` which connections to accept.
 */
export interface Transport {
  /**
   * The delivery guarantee. A `fifo` link delivers every frame of a lane in order until `linkDown`. A `datagram` link may lose,
   * duplicate and reorder frames; only the simulator has such links.
   */
  readonly delivery: 'fifo' | 'datagram';
  /**
   * Where the transport listens, and whether it authenticates peers. Without it, the owner can judge the exposure only by the
   * advertised URLs.
   */
  readonly exposure?: TransportExposure | undefined;
  /** Starts listening. `done` gets a failure if that is not possible, for example because the port is in use. */
  start(handlers: TransportHandlers, done: (failure?: TransportFailure) => void): void;
  /** Replaces the set of peers to dial, and closes the links to peers that are no longer in it. */
  setPeers(peers: readonly TransportPeer[]): void;
  /**
   * Queues one frame, which is the concatenation of `chunks`. The caller must not modify the chunks afterwards. Returns false if
   * the link has closed. A transport may throw a `TypeError` (`E_USAGE`) if `chunks` is not an array of `Uint8Array`.
   */
  send(link: LinkId, lane: Lane, chunks: readonly Uint8Array[]): boolean;
  /**
   * Writes all queued frames to the network now. The replica calls it once per turn, before a disk sync that may block the event
   * loop.
   */
  flush(): void;
  /**
   * Returns the number of queued bytes that the network has not accepted yet. If the queue exceeds its limit, the transport
   * closes the link with a reason that begins with `E_OVERFLOW: `.
   */
  queuedBytes(link: LinkId): number;
  /** Closes a link. `reason` is a text for the log. */
  closeLink(link: LinkId, reason: string): void;
  /**
   * Describes the remote end of an open link. Without this optional method, a `ClientGuard` sees no address and no certificate
   * for native clients.
   */
  remoteOf?(link: LinkId): LinkRemote | undefined;
  /** Closes all links and stops listening. */
  close(done: () => void): void;
}

/** The addresses on which a transport listens, and whether it authenticates those who connect. */
export interface TransportExposure {
  readonly listen: readonly string[];
  /** True if links are encrypted, and the other end must have a trusted certificate or key. */
  readonly isAuthenticated: boolean;
  /** Lists the certificates that a new link would use, so that `@quorate/server` can warn before they expire. Must not throw. */
  readonly listCertificates?: () => readonly CertificateValidity[];
}

/** The period in which a certificate is valid, in milliseconds since the Unix epoch. */
export interface CertificateValidity {
  /** `own` is one that this end presents. An `authority` is trusted, or is part of an own certificate's chain. */
  readonly kind: 'own' | 'authority';
  readonly file: string;
  readonly subject: string;
  readonly validFromMs: number;
  readonly expiresAtMs: number;
}

/** The remote end of a link. */
export interface LinkRemote {
  /** The remote IP address, without the port. */
  readonly address: string;
  /** The credentials that were passed to `TransportHandlers.admit` for this link. */
  readonly credentials: object | undefined;
}

/** A peer to dial. */
export interface TransportPeer {
  readonly id: MemberId;
  readonly urls: readonly string[];
}

/** The reason why a transport could not start. */
export type TransportFailure = Pick<Failure, 'code' | 'text' | 'fact' | 'advice'>;

/** What is at the remote end of a link: another member, or a native client. */
export type LinkKind = 'member' | 'client';

/**
 * The result of {@link TransportHandlers.admit}: either the accepted peer, or a refusal. `refuse` has the form `E_NAME: text`,
 * and is sent to the remote end, which logs it.
 */
export type Admission =
  | { readonly peer: MemberId; readonly kind: LinkKind; readonly incarnation: number }
  | { readonly refuse: string };

/**
 * The TLS identity of the remote end. If it presented no certificate from a trusted authority, the name is empty and `covers` is
 * always false.
 */
export interface CertificateCredentials {
  /** The common name of the certificate's subject, or empty if it has none. */
  readonly commonName: string;
  /**
   * The user that the certificate authenticates. Present only if the listener treats common names as user names
   * (`clientCertAuth`).
   */
  readonly user?: string;
  /** The verified certificate in DER format. */
  readonly certificate?: Uint8Array;
  /** True if the certificate is valid for the host of this URL. */
  covers(url: string): boolean;
}

/**
 * A sign that a slow link works. `log` and `bulk`: more of a large frame of that lane has arrived. `sending`: the other end is receiving
 * the log lane, in which frames still wait. `delayed`: bytes arrive at either end, but so slowly that control frames wait behind them.
 */
export type LinkProgress = 'log' | 'bulk' | 'sending' | 'delayed';

/** The callbacks and handshake data that the owner of a transport passes to {@link Transport.start}. */
export interface TransportHandlers {
  /** The first frame to send on every connection. The transport does not interpret it. It can change, so read it for each connection. */
  readonly hello: Uint8Array;
  /** This member's id, or 0 for a client. It breaks the tie when two members dial each other at the same time. */
  readonly self: MemberId;
  /** Accepts or refuses a connection, given the remote end's hello. `credentials` is its TLS or CURVE identity, if it has one. */
  admit(hello: Uint8Array, credentials: object | undefined): Admission;
  /**
   * Called when a link is ready for frames. There is at most one link to each member, but any number to clients. If two
   * connections to a member compete, the one with the higher incarnation wins, and then the one dialled by the member with the
   * higher id. The loser's `linkDown` comes before the winner's `linkUp`.
   */
  linkUp(peer: MemberId, link: LinkId, kind: LinkKind): void;
  /** Called once when a link has closed. Frames that were queued on it may have been lost. */
  linkDown(peer: MemberId, link: LinkId, reason: string): void;
  /**
   * Called when a dial fails and there is no link to that peer. A transport need not call it, but if it does, a dead leader is
   * replaced at once instead of after an election timeout.
   */
  unreachable?(peer: MemberId): void;
  /** Called with each received frame. The handler takes ownership of the bytes. */
  frame(link: LinkId, frame: Uint8Array): void;
  /** Postpones the owner's timeouts. A transport need not call it, because members measure the progress of ordered links themselves. */
  progress?(link: LinkId, progress: LinkProgress): void;
  /** Called when a link's send queue, after growing above half of its limit, has fallen below that again. */
  drained(link: LinkId): void;
  /**
   * Reports a warning for the log, such as a refused handshake, a malformed frame or an unreachable peer. `text` has the form
   * `E_NAME: text`. The transport limits the rate of these calls.
   */
  trouble(peer: MemberId | undefined, text: string): void;
}

/**
 * Encodes and decodes the messages of one protocol. An encoded message is the head of a frame; entries and commands follow it as
 * raw bytes, and never pass through the codec.
 */
export interface MessageCodec<M> {
  /** The protocol whose messages this codec handles: a `CoreKind.protocol`, or `runtime` for {@link RuntimeMessage}. */
  readonly protocol: string;
  readonly version: number;
  /** Encodes a message. The caller owns the result. */
  encode(message: M): Uint8Array;
  /** Decodes a message. Returns undefined if it is malformed or has a value out of range, and never throws. */
  decode(head: Uint8Array): M | undefined;
}

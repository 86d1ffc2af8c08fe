import { frameHead, frameTypes, parseFrame } from '@quorate/interface';
import type { Admission, LinkId, MemberId, TransportHandlers } from '@quorate/interface';
import type { Hello, RuntimeMessage } from '@quorate/runtime';
import { Alarm, fragmentsBit, pacedClientVersion, PacedTransport } from '@quorate/runtime/internal';
import { EndpointList } from './endpoint-list.ts';
import { KnownCluster } from './known-cluster.ts';
import type { ResolvedClientOptions } from './options.ts';
import { Scout } from './scout.ts';

/** Events that a connection reports to its owner. */
export interface ConnectionEvents {
  /** A member accepted the link: messages can be sent. */
  up(): void;
  /** The link has closed, and unanswered messages may or may not have arrived. Called once for each `up`. */
  down(reason: string): void;
  /** The link is slow, but requests or replies are moving. */
  progress(): void;
  /** A message has arrived. `rest` holds the raw bytes that follow it. */
  message(message: RuntimeMessage, rest: Uint8Array): void;
  /**
   * The client can never connect, because no endpoint is usable or the transport could not start. `text` has the form `E_NAME:
   * text`.
   */
  fatal(text: string): void;
}

const wireVersion = 1;
/** The member's `limits.clientBytes` bounds a reply. This bound protects only against a faulty member. */
const maxFrameBytes = 2 ** 30;

/**
 * Maintains one link to one of the endpoints, and fails over between them. Member ids are unknown before the hello, so the
 * transport is given one peer at a time, whose id is the endpoint's position plus 1.
 */
export class Connection {
  readonly #options: ResolvedClientOptions;
  readonly #events: ConnectionEvents;
  readonly #endpoints: EndpointList;
  readonly #dialAlarm: Alarm;
  readonly #scout: Scout;
  /** True once one endpoint has led to different members. */
  #hasBalancer = false;
  readonly #cluster: KnownCluster;
  #position = 0;
  #link: LinkId | undefined;
  #dialUntilMs = Infinity;
  #startsAtMs = Infinity;
  #movedAtMs = -Infinity;
  /** How long the last successful dial took. */
  #dialMs = 0;
  /** The number of members that have turned the client away since one last served it. */
  #turnedAway = 0;
  #closed = false;
  #takesFragments = false;
  /** The reason why the client refused the hello of the member that it is dialling, if it did. */
  #refusal: string | undefined;
  /**
   * The transport's last error for each endpoint since its last successful link. It is kept because the transport reports a
   * repeated error only once.
   */
  readonly #lastErrors = new Map<number, string>();
  /** True if the most recently admitted member authenticates its clients. */
  takesLogins = false;
  /** True if the member accepts commands with ids. */
  takesIds = false;
  requestLimits: Hello['requestLimits'];
  /** The number of dials since the last successful link. */
  attempts = 0;
  /**
   * True if the client could not fail over to another member after losing its last link, so that the whole cluster may have been
   * down.
   */
  followsOutage = false;
  /** True while the client has left a lone endpoint by its own choice, and the transport has reported no error since. */
  isRedialling = false;
  /** The position of the endpoint that the last link went to. */
  #linkedAt: number | undefined;
  /** Why each endpoint has failed since the last link, the latest last. */
  readonly failures: Map<string, string> = new Map();
  /** The number of malformed frames received. */
  malformed = 0;

  constructor(options: ResolvedClientOptions, events: ConnectionEvents) {
    const { transport, host } = options;
    // The windows of commands and reads bound the queue.
    const pacing = { host, maxFrameBytes, queueBytes: Infinity, understands: () => this.#takesFragments };
    this.#options = transport.delivery === 'fifo' ? { ...options, transport: new PacedTransport(transport, pacing) } : options;
    this.#events = events;
    this.#cluster = new KnownCluster(options.clusterId);
    this.#endpoints = new EndpointList(options.endpoints, () => options.host.random());
    this.#dialAlarm = new Alarm(options.host, () => this.#dialDue());
    this.#scout = new Scout(this.#options);
  }

  get isUp(): boolean {
    return this.#link !== undefined;
  }

  /** The endpoint of the current link or dial. */
  get endpoint(): string {
    return this.#endpoints.url(this.#position);
  }

  /** The member at the other end of the link, if there is one. */
  get member(): MemberId | undefined {
    return this.#link === undefined ? undefined : this.#endpoints.member(this.#position);
  }

  start(): void {
    const { codec, clusterId } = this.#options;
    const cluster = this.#cluster;
    const handlers: TransportHandlers = {
      get hello() {
        return codec.encode(clientHello(clusterId, cluster.history));
      },
      self: 0,
      admit: (hello) => this.#admit(hello),
      linkUp: (peer, link) => this.#linkUp(peer, link),
      linkDown: (_peer, link, reason) => this.#linkDown(link, reason),
      frame: (link, frame) => this.#frame(link, frame),
      progress: (link) => link === this.#link && this.#events.progress(),
      drained: () => undefined,
      trouble: (peer, text) => this.#onWarning(peer, text),
    };
    this.#options.transport.start(handlers, (failed) => {
      if (this.#closed) return;
      if (failed !== undefined) this.#events.fatal(`${failed.code}: ${failed.text}`);
      else this.#dial(0);
    });
  }

  /** Queues one message, which `flush` then sends. Returns false if there is no link. */
  send(message: RuntimeMessage, raw: readonly Uint8Array[]): boolean {
    if (this.#link === undefined) return false;
    const head = frameHead(frameTypes.runtime, 0, this.#options.codec.encode(message));
    return this.#options.transport.send(this.#link, 'log', [head, ...raw]);
  }

  flush(): void {
    this.#options.transport.flush();
  }

  /**
   * Fails over to the next endpoint, because the current member cannot serve the client. A lone endpoint is dialled again, because it may
   * be a load balancer.
   */
  failOver(reason: string): void {
    if (this.#closed) return;
    this.isRedialling = this.#endpoints.count === 1;
    this.#endpoints.failed(this.#position, this.#now());
    this.#leave(reason);
    this.#dialNext();
  }

  /** Fails over because the member is silent, if there is another one. Where frames can get lost, a new link also repeats them. */
  stalled(): void {
    const isAlone = this.#endpoints.count === 1 && !this.#hasBalancer && this.#options.transport.delivery === 'fifo';
    if (isAlone) this.#scout.begin();
    else this.failOver('the member does not answer');
  }

  /**
   * Fails over because the member has said that it cannot serve. Once all have said so, the whole cluster probably lacks a leader, and
   * the client moves only once per second.
   */
  turnedAway(): void {
    if (this.#turnedAway >= this.#endpoints.count && this.#now() < this.#movedAtMs + dwellMs) return;
    this.#turnedAway++;
    this.failOver('the member cannot reach a leader');
  }

  /** Notes that the member has served a request. */
  served(): void {
    this.#scout.end();
    this.#turnedAway = 0;
  }

  /**
   * Reconnects to the leader, at most once per second. If the leader's endpoint is not known, it tries one whose member is still
   * unknown.
   */
  follow(leader: MemberId): void {
    const now = this.#now();
    if (this.#closed || leader === this.member || now < this.#movedAtMs + dwellMs) return;
    const position = this.#endpoints.leaderEndpoint(leader, this.#position, now);
    if (position === undefined) return;
    this.#leave('moving to the leader');
    this.#dial(position);
  }

  close(done: () => void): void {
    this.#closed = true;
    this.#link = undefined;
    this.#dialAlarm.clear();
    this.#scout.end();
    this.#options.transport.close(done);
  }

  #now(): number {
    return this.#options.host.monotonicMs();
  }

  #dial(position: number): void {
    const now = this.#now();
    this.#position = position;
    this.#movedAtMs = now;
    this.#startsAtMs = Infinity;
    this.#refusal = undefined;
    this.attempts++;
    this.#dialUntilMs = now + this.#dialTimeoutMs();
    this.#dialAlarm.set(this.#dialUntilMs);
    this.#options.transport.setPeers([{ id: position + 1, urls: [this.#endpoints.url(position)] }]);
  }

  /**
   * A silent endpoint gets only a quarter of the timeout while others have not been tried, unless dials are known to take longer. Dials
   * cannot overlap, because a hello does not say which endpoint it came from.
   */
  #dialTimeoutMs(): number {
    const { dialTimeoutMs } = this.#options;
    if (this.attempts >= this.#endpoints.count) return dialTimeoutMs;
    return Math.min(dialTimeoutMs, Math.ceil(Math.max(dialTimeoutMs / 4, 2 * this.#dialMs)));
  }

  #dialNext(): void {
    if (this.#closed || this.#startsAtMs !== Infinity) return;
    const now = this.#now();
    const choice = this.#endpoints.next(this.#position, now);
    this.#dialUntilMs = Infinity;
    if (choice === undefined) {
      this.#options.transport.setPeers([]);
      this.#events.fatal(this.#endpoints.fatalReason() ?? 'no endpoint is left');
      return;
    }
    if (choice.notBeforeMs <= now) return this.#dial(choice.position);
    this.#options.transport.setPeers([]);
    this.#position = choice.position;
    this.#startsAtMs = choice.notBeforeMs;
    this.#dialAlarm.set(choice.notBeforeMs);
  }

  #dialDue(): void {
    if (this.#closed || this.#link !== undefined) return;
    const now = this.#now();
    if (this.#startsAtMs <= now) return this.#dial(this.#position);
    if (this.#dialUntilMs <= now) {
      const silence = `no answer within ${this.#dialTimeoutMs()} ms`;
      return this.#dialFailed(this.#refusal ?? this.#lastErrors.get(this.#position) ?? silence);
    }
    this.#dialAlarm.set(Math.min(this.#startsAtMs, this.#dialUntilMs));
  }

  #noteFailure(reason: string): void {
    this.failures.delete(this.endpoint);
    this.failures.set(this.endpoint, reason);
  }

  #dialFailed(reason: string): void {
    this.#noteFailure(reason);
    this.#endpoints.failed(this.#position, this.#now());
    this.#dialNext();
  }

  #admit(bytes: Uint8Array): Admission {
    const hello = this.#options.codec.decode(bytes);
    const known = this.#endpoints.member(this.#position);
    const isOwn = hello?.kind === 'hello' && hello.clusterId === this.#cluster.id;
    this.#hasBalancer ||= isOwn && known !== undefined && hello.member !== known;
    // The scout's link is closed as soon as it is up.
    if (this.#scout.peer !== undefined) return { peer: this.#scout.peer, kind: 'member', incarnation: 0 };
    if (hello?.kind !== 'hello' || hello.role !== 'member')
      return this.#refused('E_PROTOCOL: this is not the native listener of a member', false);
    if (hello.minVersion > wireVersion || hello.maxVersion < wireVersion) {
      const versions = `${hello.minVersion}-${hello.maxVersion}`;
      return this.#refused(
        `E_VERSION: the member supports wire versions ${versions}, but the client uses ${wireVersion}. Upgrade the older one, then create a new client`,
        true,
      );
    }
    const mismatch = this.#cluster.mismatch(hello);
    if (mismatch !== undefined) return this.#refused(`E_CLUSTER_ID: ${this.endpoint} ${mismatch}`, true);
    this.#cluster.met(hello);
    this.takesLogins = hello.takesLogins === true;
    this.takesIds = hello.takesClientIds === true;
    this.requestLimits = hello.requestLimits;
    this.#takesFragments = ((hello.features?.own ?? 0) & (1 << fragmentsBit)) !== 0;
    this.#endpoints.met(this.#position, hello.member);
    return { peer: this.#position + 1, kind: 'member', incarnation: hello.incarnation };
  }

  #refused(text: string, isPermanent: boolean): Admission {
    this.#refusal = text;
    if (isPermanent) this.#endpoints.refuse(this.#position, text);
    // Do not dial from here, because the transport is still in its handshake. The timer or the transport's next error starts the
    // next dial.
    this.#dialUntilMs = this.#now();
    this.#dialAlarm.set(this.#dialUntilMs);
    return { refuse: text };
  }

  #linkUp(peer: MemberId, link: LinkId): void {
    if (this.#closed || peer !== this.#position + 1 || this.#link !== undefined) {
      this.#options.transport.closeLink(link, 'no longer wanted');
      if (peer !== this.#scout.peer) return;
      this.#scout.hangUp();
      if (this.#hasBalancer) this.stalled();
      return;
    }
    this.#link = link;
    this.isRedialling = false;
    this.#dialMs = this.#now() - this.#movedAtMs;
    this.#dialUntilMs = Infinity;
    this.#lastErrors.delete(this.#position);
    this.failures.clear();
    this.followsOutage = this.#linkedAt === this.#position || this.attempts > this.#endpoints.count;
    this.#linkedAt = this.#position;
    this.attempts = 0;
    this.#events.up();
  }

  #linkDown(link: LinkId, reason: string): void {
    if (link !== this.#link || this.#closed) return;
    this.#noteFailure(reason);
    this.#link = undefined;
    this.#scout.end();
    this.#endpoints.failed(this.#position, this.#now());
    this.#events.down(reason);
    this.#dialNext();
  }

  /** Closes the current link, or cancels the scheduled dial. */
  #leave(reason: string): void {
    const link = this.#link;
    this.#link = undefined;
    this.#scout.end();
    this.#startsAtMs = Infinity;
    if (link === undefined) return;
    this.#options.transport.closeLink(link, reason);
    this.#events.down(reason);
  }

  #onWarning(peer: MemberId | undefined, text: string): void {
    const dialling = this.#link === undefined && this.#dialUntilMs !== Infinity;
    if (!dialling || peer !== this.#position + 1 || this.#closed) return;
    this.#lastErrors.set(this.#position, text);
    this.isRedialling = false;
    if (text.startsWith('E_CLUSTER_ID')) this.#endpoints.refuse(this.#position, text);
    this.#dialFailed(this.#refusal ?? text);
  }

  #frame(link: LinkId, bytes: Uint8Array): void {
    if (link !== this.#link || this.#closed) return;
    const frame = parseFrame(bytes);
    const message = frame?.type === frameTypes.runtime ? this.#options.codec.decode(frame.head) : undefined;
    if (message?.kind === 'client-results') this.#cluster.history ??= message.history;
    if (frame !== undefined && message !== undefined) this.#events.message(message, frame.rest);
    else this.malformedFrame();
  }

  /** Counts a malformed frame, closes the link and dials the next endpoint. */
  malformedFrame(): void {
    this.malformed++;
    if (this.#link === undefined) return;
    this.#leave('E_DECODE: a malformed frame. Use a client of the same release as the members');
    this.#endpoints.failed(this.#position, this.#now());
    this.#dialNext();
  }
}

// The minimum time on one member before following a leader hint. It keeps the client from flapping between two members that name
// each other as the leader.
const dwellMs = 1000;

function clientHello(clusterId: string, history: string | undefined): Hello {
  return {
    kind: 'hello',
    role: 'client',
    clusterId,
    member: 0,
    diskId: '',
    incarnation: 0,
    protocol: '',
    minVersion: wireVersion,
    maxVersion: pacedClientVersion,
    ...(history !== undefined && { history }),
  };
}

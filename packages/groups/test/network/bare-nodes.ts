import { crc32, decodeText, encodeText } from '@quorate/interface';
import type { Host, Lane, LinkId, MemberId, Transport, TransportHandlers } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import { createMachines } from '@quorate/simulator';
import type { SimMachines } from '@quorate/simulator';
import { memoryNetwork } from '@quorate/transport-memory';
import type { MemoryNetwork } from '@quorate/transport-memory';
import { replicaUrl } from '../../src/identifiers.ts';
import { NodeLoop } from '../../src/loop/node-loop.ts';
import { createNodeNetwork } from '../../src/network/multiplexer.ts';
import type { NodeNetwork } from '../../src/network/node-network.ts';

/** Handlers that admit every hello and record their calls, in place of a replica. */
export class Recorder implements TransportHandlers {
  readonly self: MemberId;
  readonly hello: Uint8Array;
  readonly transport: Transport;
  readonly calls: string[] = [];
  readonly frames: Uint8Array[] = [];
  readonly links = new Map<MemberId, LinkId>();
  isBusy = false;
  onCall: (call: string) => void = () => {};

  constructor(self: MemberId, transport: Transport, incarnation = 1) {
    this.self = self;
    this.transport = transport;
    this.hello = encodeText(`${self} ${incarnation}`);
  }

  send(peer: MemberId, frame: Uint8Array, lane: Lane = 'log'): boolean {
    return this.transport.send(this.links.get(peer) ?? 0, lane, [frame]);
  }

  admit(hello: Uint8Array): ReturnType<TransportHandlers['admit']> {
    const [peer = 0, incarnation = 0] = (decodeText(hello) ?? '').split(' ').map(Number);
    return { peer, kind: 'member', incarnation };
  }

  linkUp(peer: MemberId, link: LinkId): void {
    this.links.set(peer, link);
    this.note(`up ${peer}`);
  }

  linkDown(peer: MemberId, _link: LinkId, reason: string): void {
    this.links.delete(peer);
    this.note(`down ${peer} ${/E_[A-Z_]+/u.exec(reason)?.[0] ?? ''}`.trim());
  }

  unreachable(peer: MemberId): void {
    this.note(`unreachable ${peer}`);
  }

  frame(_link: LinkId, frame: Uint8Array): void {
    this.frames.push(frame);
    this.onCall('frame');
  }

  drained(): void {}

  trouble(_peer: MemberId | undefined, text: string): void {
    this.note(`trouble ${text.split(':')[0]}`);
  }

  private note(call: string): void {
    this.calls.push(call);
    this.onCall(call);
  }
}

/** The network of a node without replicas or storage. */
export class BareNode {
  readonly id: number;
  readonly network: NodeNetwork;
  readonly real: Transport;
  readonly directory: Recorder;
  readonly logs: string[] = [];
  readonly journal = { sequence: 0 };
  /** The durability marks that arrived, each as `node:sequence`. */
  readonly marks = new Set<string>();
  /** The packets that were sent. */
  readonly sent: Uint8Array[] = [];
  /** If false, the directory never reports its links as up. */
  admits = true;
  /** If true, every peer counts as superseded by a later incarnation. */
  distrusts = false;
  /** Overrides how many bytes the real transport reports as queued. */
  backlog: number | undefined;

  constructor(id: number, host: Host, real: Transport, options: { peerQueueBytes?: number; incarnation?: number } = {}) {
    const loop = new NodeLoop(host, { network: () => this.network.flush(), journal: () => {} });
    const [send, queuedBytes] = [real.send.bind(real), real.queuedBytes.bind(real)];
    real.queuedBytes = (link) => this.backlog ?? queuedBytes(link);
    real.send = (link, lane, chunks) => {
      this.sent.push(Buffer.concat(chunks));
      return send(link, lane, chunks);
    };
    this.id = id;
    this.real = real;
    this.network = createNodeNetwork({
      transport: real,
      storage: this,
      host: loop.host,
      requestFlush: () => loop.request(),
      electionTimeoutMs: 1000,
      peerQueueBytes: options.peerQueueBytes ?? 64 * 1_048_576,
      log: (_level, text) => this.logs.push(text),
    });
    const marksOf = (peer: MemberId) => (sequence: number) => this.marks.add(`${peer}:${sequence}`).size > 0 && !this.distrusts;
    this.network.begin({ hooks: { marksOf }, status: () => ({ config: { members: [] } }) } as unknown as Replica);
    this.directory = new Recorder(id, this.network.directoryTransport, options.incarnation);
    this.directory.onCall = (call) => void (call.startsWith('up') && this.admits && this.admit());
  }

  start(peers: readonly number[]): this {
    this.directory.transport.start(this.directory, () => {});
    this.directory.transport.setPeers(peers.filter((id) => id !== this.id).map((id) => ({ id, urls: [urlOf(id)] })));
    return this;
  }

  /** Reports the directory's links as up, as its replica does after comparing incarnations. */
  admit(): void {
    for (const [peer, link] of this.directory.links)
      this.network.onDirectoryEvent({ type: 'link', stage: 'up', peer, link, reason: undefined });
  }

  /** Starts this node's replica of a group. Member ids are `10 * group + node`. */
  replica(group: number, peers: readonly number[], nodeOf: (member: MemberId) => number | undefined = () => undefined): Recorder {
    const member = 10 * group + this.id;
    const recorder: Recorder = new Recorder(member, this.network.transportOf({ member, nodeOf, isBusy: () => recorder.isBusy }));
    recorder.transport.start(recorder, () => {});
    recorder.transport.setPeers(peers.map((id) => ({ id: 10 * group + id, urls: [replicaUrl(id, 10 * group + id)] })));
    return recorder;
  }
}

export const urlOf = (id: number): string => `test://${id}`;

/** Simulated machines for bare nodes. An exception in a callback fails the test. */
export class BareWorld {
  readonly machines: SimMachines = createMachines(1, crc32);
  /** A machine that is shared by the nodes on `memory`. */
  readonly host: Host = this.machines.boot(99, rethrow).host;
  readonly memory: MemoryNetwork = memoryNetwork({ host: this.host, mode: 'serialised' });

  /** Creates a node on a machine of its own. `wrap` may replace its host. */
  node(id: number, options: ConstructorParameters<typeof BareNode>[3] = {}, wrap = (host: Host) => host) {
    const boot = this.machines.boot(id, rethrow);
    return Object.assign(new BareNode(id, wrap(boot.host), boot.transport(urlOf(id)), options), { boot });
  }

  advance(ms: number): void {
    this.machines.time.runUntil(this.machines.time.nowMs + ms);
  }
}

function rethrow(error: unknown): never {
  throw error;
}

import { ConsensusError, consensusErrorCodes, decodeText, encodeText } from '@quorate/interface';
import type { ConsensusErrorCode, Host, Lane } from '@quorate/interface';
import { causeLine, receivedError, splitCode } from '@quorate/runtime/internal';
import type { NodeId } from '../identifiers.ts';
import { channels, describeSaturation } from '../network/node-network.ts';
import type { Channel, NodeNetwork } from '../network/node-network.ts';

// A message is its kind (u8), the id of the request (u32, little-endian) and a body.
// The body of an error is a byte that is 1 if the outcome is unknown, and the text `E_NAME: text`, which may end with a cause.
const kinds = { request: 1, response: 2, error: 3 } as const;
const headerBytes = 5;
const maxResponseBytes = 16 * 1024 * 1024;
/** A larger response to a node's request, such as a chunk of a backup, takes the bulk lane. Requests with short deadlines then pass it. */
const bulkBytes = 16 * 1024;
/** Deadlines are checked at most this often, so that a stream of requests needs no timer for each. */
const sweepMs = 20;

/** Receives either an error or a response. */
export type Answered = (error: ConsensusError | undefined, response: Uint8Array | undefined) => void;

/** Serves a request, and calls `respond` once, now or later. Returns false if the request is malformed. */
export type Serve = (
  from: NodeId,
  request: Uint8Array,
  respond: (response: ConsensusError | readonly Uint8Array[]) => void,
) => boolean;

interface Pending {
  readonly node: NodeId;
  readonly deadlineMs: number;
  readonly done: Answered;
}

/** Requests and responses between nodes on one channel. A request is sent once, and ends with its response, its deadline or its connection. */
export class Exchange {
  private readonly host: Host;
  private readonly network: NodeNetwork;
  private readonly channel: Channel;
  private readonly lane: Lane;
  private readonly serve: Serve;
  private readonly pending = new Map<number, Pending>();
  /** Counts the ended connections to each node. A response must not reach a later process, which numbers its requests anew. */
  private readonly disconnects = new Map<NodeId, number>();
  private lastId = 0;
  private timer: { cancel(): void } | undefined;
  private timerMs = Number.POSITIVE_INFINITY;

  constructor(host: Host, network: NodeNetwork, { channel, lane }: { channel: Channel; lane: Lane }, serve: Serve) {
    this.host = host;
    this.network = network;
    this.channel = channel;
    this.lane = lane;
    this.serve = serve;
    network.listen(channel, (from, bytes) => this.receive(from, bytes));
    network.watch((node, isUp) => {
      if (isUp) return;
      this.disconnects.set(node, (this.disconnects.get(node) ?? 0) + 1);
      this.failAll((pending) => pending.node === node, 'E_LINK_LOST', 'the connection to the serving node was lost');
    });
  }

  /** Sends a request, whose chunks must not change afterwards. */
  ask(node: NodeId, request: readonly Uint8Array[], deadlineMs: number, done: Answered): void {
    this.lastId = (this.lastId + 1) >>> 0;
    const id = this.lastId;
    if (this.send(node, kinds.request, id, request)) {
      this.pending.set(id, { node, deadlineMs, done });
      this.arm(deadlineMs);
    } else if (this.network.isUp(node))
      done(
        new ConsensusError(
          'E_OVERLOADED',
          `too much is queued for the serving node. Try again later.${describeSaturation(this.network)}`,
          'not-applied',
        ),
        undefined,
      );
    else done(new ConsensusError('E_UNAVAILABLE', 'the serving node is down, or cannot be reached.', 'not-applied'), undefined);
  }

  /** Fails the pending requests. */
  close(): void {
    this.timer?.cancel();
    this.timerMs = Number.POSITIVE_INFINITY;
    this.failAll(() => true, 'E_STOPPED', 'this node stopped');
  }

  private send(node: NodeId, kind: number, id: number, body: readonly Uint8Array[], lane = this.lane): boolean {
    return this.network.send(node, this.channel, lane, [Uint8Array.of(kind, id, id >>> 8, id >>> 16, id >>> 24), ...body]);
  }

  private receive(from: NodeId, bytes: Uint8Array): boolean {
    if (bytes.length < headerBytes) return false;
    const kind = bytes[0];
    const id = ((bytes[1] ?? 0) | ((bytes[2] ?? 0) << 8) | ((bytes[3] ?? 0) << 16) | ((bytes[4] ?? 0) << 24)) >>> 0;
    const body = bytes.subarray(headerBytes);
    if (kind === kinds.request) {
      const disconnects = this.disconnects.get(from);
      return this.serve(from, body, (response) => {
        if (this.disconnects.get(from) === disconnects) this.respond(from, id, response);
      });
    }
    const pending = this.pending.get(id);
    if (kind !== kinds.response && kind !== kinds.error) return false;
    if (pending?.node !== from) return true;
    this.pending.delete(id);
    if (kind === kinds.error) pending.done(decodeError(body), undefined);
    else pending.done(undefined, body);
    return true;
  }

  private respond(node: NodeId, id: number, response: ConsensusError | readonly Uint8Array[]): void {
    const error = response instanceof ConsensusError ? response : this.sendResponse(node, id, response);
    // If not even the error can be queued, the request ends with its deadline.
    if (error !== undefined)
      this.send(node, kinds.error, id, [
        Uint8Array.of(Number(error.outcome === 'unknown')),
        encodeText(error.message + causeLine(error)),
      ]);
  }

  private sendResponse(node: NodeId, id: number, chunks: readonly Uint8Array[]): ConsensusError | undefined {
    const bytes = chunks.reduce((sum, { length }) => sum + length, 0);
    if (bytes > maxResponseBytes) {
      const text = `the response has ${bytes} bytes, but at most ${maxResponseBytes} can be sent to another node. Request less, or call a node that has a replica.`;
      return new ConsensusError('E_TOO_LARGE', text, 'unknown');
    }
    const lane = this.channel === channels.requests && bytes > bulkBytes ? 'bulk' : this.lane;
    if (this.send(node, kinds.response, id, chunks, lane)) return undefined;
    return new ConsensusError(
      'E_OVERLOADED',
      `the serving node had no room to send the response.${describeSaturation(this.network)}`,
      'unknown',
    );
  }

  private arm(deadlineMs: number): void {
    if (deadlineMs >= this.timerMs) return;
    this.timer?.cancel();
    this.timerMs = deadlineMs;
    this.timer = this.host.at(deadlineMs, () => {
      const now = this.host.monotonicMs();
      this.timerMs = Number.POSITIVE_INFINITY;
      this.failAll((pending) => pending.deadlineMs <= now, 'E_TIMEOUT', 'the deadline passed');
      let next = Number.POSITIVE_INFINITY;
      for (const pending of this.pending.values()) next = Math.min(next, pending.deadlineMs);
      this.arm(Math.max(next, now + sweepMs));
    });
  }

  private failAll(matches: (pending: Pending) => boolean, code: ConsensusErrorCode, why: string): void {
    const failed = [...this.pending].filter(([, pending]) => matches(pending));
    for (const [id] of failed) this.pending.delete(id);
    const text = `${why} before the response arrived. The call may have taken effect, or still may.${describeSaturation(this.network)}`;
    for (const [, { done }] of failed) done(new ConsensusError(code, text, 'unknown'), undefined);
  }
}

function decodeError(body: Uint8Array): ConsensusError {
  const message = decodeText(body.subarray(1)) ?? '';
  const { code, text } = splitCode(message);
  const known = consensusErrorCodes.find((one) => one === code);
  // A newer release may have more codes.
  return receivedError(
    known === undefined ? message : text,
    (own) => new ConsensusError(known ?? 'E_UNAVAILABLE', own, body[0] === 0 ? 'not-applied' : 'unknown'),
  );
}

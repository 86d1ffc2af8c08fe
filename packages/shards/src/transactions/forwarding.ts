import { at } from '@quorate/interface';
import type { ConsensusError, ConsensusErrorCode } from '@quorate/interface';
import type { GroupId, NodeId } from '@quorate/groups/assembly';
import type { Done } from '../errors.ts';
import { ByteReader, ByteWriter } from '../format/byte-streams.ts';
import { readStep, writeStep } from '../format/fields.ts';
import { decodeReply, encodeReply } from '../format/replies.ts';
import type { SpaceKey } from '../routing/range-table.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { HotKeyQueue } from './hot-key-queue.ts';
import type { Call } from './hot-key-queue.ts';
import { HotKeys } from './hot-keys.ts';
import { retryDeadline, Transaction } from './transaction.ts';
import type { Track, TransactionOutcome } from './transaction.ts';

/** The body of the request `transaction-forward`, whose bytes are the steps. `group` is the partition whose leader the sender has meant. */
interface ForwardRequest {
  readonly group: GroupId;
  readonly timeoutMs: number;
}

/** The body of its reply. Its bytes are the outcome, encoded like a partition's reply. */
interface ForwardReply {
  /** The positions of the steps whose keys are still hot. */
  readonly hot: readonly number[];
  readonly isLeader: boolean;
}

/** Returns the call if the node has room for it, and otherwise ends it. */
export type Admit = (call: Omit<Call, 'bytes'>) => Call | undefined;

/** Larger calls stay at their node, so that the steps and the records that they read fit into one message. */
const [maxBytes, maxReads] = [256 * 1024, 15];
/** These errors mean that the call has used up its time. Any other one may concern only the node that it was forwarded to. */
const timeouts: ReadonlySet<ConsensusErrorCode> = new Set(['E_CONFLICT', 'E_TIMEOUT']);
const out = new ByteWriter();

/**
 * Runs a node's transactions, and forwards those on a hot key to the queue at the leader of its space's first partition, on which all nodes
 * agree whichever keys they have seen contended. Transactions of several nodes would otherwise abort each other, or hold some locks while
 * they wait for others.
 */
export class Forwarding {
  private readonly context: RoutingContext;
  private readonly track: Track;
  private readonly hotKeys: HotKeys;
  private readonly queue: HotKeyQueue;

  constructor(context: RoutingContext, track: Track, admit: Admit) {
    const { requests, replicas, host } = context.node;
    this.context = context;
    this.track = track;
    this.hotKeys = new HotKeys(context.node);
    this.queue = new HotKeyQueue(context, this.hotKeys, track);
    requests.serve<ForwardRequest, ForwardReply>('transaction-forward', ({ group, timeoutMs }, reply, _from, bytes) => {
      const from = new ByteReader(bytes);
      const steps = from.list(() => ({ space: from.number(), ...readStep(from) }));
      const done: Done<TransactionOutcome> = (error, outcome) => {
        if (outcome === undefined) return reply(error as ConsensusError);
        const hot = steps.flatMap((step, i) => (this.hotKeys.has(step) ? i : []));
        const encoded = encodeReply('results' in outcome ? { is: 'done', ...outcome } : { is: 'failed', ...outcome });
        return reply({ hot, isLeader: replicas.of(group)?.isLeader === true }, encoded);
      };
      const call = admit({ steps, until: { deadlineMs: host.monotonicMs() + timeoutMs }, done });
      if (call !== undefined) this.queue.add(call);
    });
  }

  transact(call: Call): void {
    const { steps, until, done } = call;
    if (this.divert(call)) return;
    // One conflict may be chance, and is cheaper to wait out.
    const onConflict = (key: SpaceKey, conflicts: number): boolean => {
      if (conflicts > 1) this.hotKeys.add(key);
      return this.divert(call);
    };
    new Transaction(this.context, steps, { until, track: this.track, onConflict }, done).start();
  }

  stop(): void {
    this.queue.stop();
  }

  /** Returns false if the call should not queue. */
  private divert(call: Call): boolean {
    const { node, ranges } = this.context;
    const { steps, bytes, until } = call;
    let space = Number.POSITIVE_INFINITY;
    for (const step of steps) if (step.space < space && this.hotKeys.has(step)) space = step.space;
    if (!Number.isFinite(space) || node.directory.versionInForce < 2) return false;
    if (bytes > maxBytes || steps.filter(({ command }) => command === undefined).length > maxReads) return false;
    if (until.deadlineMs - node.host.monotonicMs() < node.electionTimeoutMs || until.isCanceled?.() === true) return false;
    const group = node.directory.groups.get(ranges.find(space, '') ?? 0);
    const leader = group && node.router.nodeFor(group);
    if (group === undefined || leader === undefined) return false;
    if (leader === node.self) this.queue.add(call);
    else this.forward(leader, group.id, call);
    return true;
  }

  /** A call is forwarded once. If that has certainly had no effect, it runs here. After an unknown outcome it must not run again. */
  private forward(leader: NodeId, group: GroupId, { steps, until, done }: Call): void {
    const { context, hotKeys, track } = this;
    const { host, requests } = context.node;
    // The other node gives up early enough for its answer to arrive in time.
    const retryMs = retryDeadline(context, until);
    const request: ForwardRequest = { group, timeoutMs: retryMs - host.monotonicMs() };
    const answered = (error: ConsensusError | undefined, reply: ForwardReply | undefined, bytes: Uint8Array): void => {
      if (error === undefined) {
        for (const i of reply?.hot ?? []) hotKeys.add(at(steps, i));
        // A node without a replica learns the leader from any reply of the partition.
        if (reply?.isLeader === false) context.client.read(group, { ask: 'status', isLocal: true }, until, () => {});
        return done(undefined, decodeReply(bytes) as TransactionOutcome);
      }
      for (const step of steps) hotKeys.delete(step);
      if (error.outcome === 'unknown' || timeouts.has(error.code) || host.monotonicMs() >= retryMs) return done(error);
      return new Transaction(context, steps, { until, track }, done).start();
    };
    context.counters.forwarded += 1;
    const encoded = out.list(steps, (_, step) => writeStep(out.number(step.space), step)).finish();
    requests.ask(leader, 'transaction-forward', request, until.deadlineMs, answered, encoded);
  }
}

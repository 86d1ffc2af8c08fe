import { createClient } from '@quorate/client';
import type { Client } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { at } from '@quorate/interface';
import type { ConsensusError, MessageCodec } from '@quorate/interface';
import { WatchHub } from '@quorate/kv/state-machine';
import { createRecorder, kvModel } from '@quorate/linearizability';
import type { KvInput, KvOutput, Recorder, Revisioned } from '@quorate/linearizability';
import { clientUrl, drawKinds, logarithm } from '@quorate/simulator/internal';
import type { Observer, SimClientProcess, SimMember, SimulationContext } from '@quorate/simulator';
import type { CountKvMark, CoverageCounts } from '../../coverage.ts';
import type { CheckedWorkload, HistoryCheckResult, UnknownCall } from '../workload.ts';
import { AppliedLog } from './applied-log.ts';
import { checkKvHistory } from './check-kv-history.ts';
import { drawOperation } from './draw-operation.ts';
import { decodeReply, encodeCompaction, encodeOperation } from './kv-codec.ts';
import { LeaseHolder } from './lease-holder.ts';
import { LeaseReplay } from './lease-replay.ts';
import { WatchTraffic } from './watch-traffic.ts';

/** The maximum number of pending operations of one client. Each of them is a logical process of the history. */
const lanes = 2;

const largePutTimeoutMs = 30_000;

/** A pending call. */
interface Call {
  readonly process: number;
  readonly input: KvInput;
  readonly calledMs: number;
}

/**
 * The key-value workload. Its clients read and write keys through `@quorate/client`, hold leases and watch keys, and it records
 * every response.
 */
export class KvWorkload implements CheckedWorkload {
  readonly clients: SimClientProcess[] = [];
  /** Set by `check`. */
  judgement: HistoryCheckResult | undefined;
  readonly observer: Observer;
  private readonly unknown: Call[] = [];
  private readonly delivered: AppliedLog;
  private readonly leases: LeaseReplay;
  private readonly holder: LeaseHolder;
  private readonly watches: WatchTraffic;
  private readonly counts: Partial<CoverageCounts> = {};
  private readonly scene: SimulationContext;
  private readonly recorder: Recorder<KvInput, Revisioned<KvOutput>>;
  private readonly handles: Client[] = [];
  private resting = false;
  private calls = 0;
  private values = 0;
  private revision = 0;
  private readonly successes: number[] = [];
  private readonly seen = new Map<string, string | null>();

  constructor(scene: SimulationContext, Hub: typeof WatchHub = WatchHub) {
    this.scene = scene;
    const count: CountKvMark = (mark) => void (this.counts[mark] = (this.counts[mark] ?? 0) + 1);
    this.leases = new LeaseReplay(() => scene.world.time.nowMs, count);
    this.delivered = new AppliedLog(this.leases);
    this.holder = new LeaseHolder(scene, this.leases, (command, done) => this.submit(command, done));
    this.watches = new WatchTraffic(scene, { log: this.delivered, count, Hub });
    this.observer = {
      applied: (_member, command, stamp) => this.delivered.delivered(command, stamp),
      struck: (action) => this.holder.struck(action),
      restored: ({ id }) => this.watches.restored(id),
      ended: ({ id }) => this.watches.ended(id),
    };
    const model = kvModel();
    this.recorder = createRecorder({ isObservation: (input, answer) => model.isObservation(input, answer?.output) });
    for (let clientIndex = 0; clientIndex < scene.plan.workload.clients; clientIndex++) this.clients.push(scene.world.client());
  }

  /** Once the clients have stopped, live leases count as pending too, because the leader must still expire them. */
  get pending(): number {
    return this.calls + (this.resting ? this.leases.living.size : 0);
  }

  begin(): void {
    if (this.clients.length > 0) this.holder.scheduleNext();
    this.watches.scheduleNext();
    const endpoints = this.scene.cluster.members.map(({ id }) => clientUrl(id));
    for (const [clientIndex, { process, transport }] of this.clients.entries()) {
      process.input(() => {
        const codec = runtimeCodec as MessageCodec<never>;
        // Each client lists the members in a different order.
        const order = [...endpoints.slice(clientIndex % endpoints.length), ...endpoints.slice(0, clientIndex % endpoints.length)];
        this.handles[clientIndex] = createClient({
          endpoints: order,
          transport,
          host: process.host,
          codec,
          stallMs: 1000,
          dialTimeoutMs: 500,
        });
        for (let lane = 0; lane < lanes; lane++) this.think(clientIndex, this.recorder.newProcess());
      });
    }
  }

  rest(): void {
    this.resting = true;
  }

  succeededSince(sinceMs: number): number {
    let count = 0;
    for (
      let clientIndex = this.successes.length - 1;
      clientIndex >= 0 && (this.successes[clientIndex] as number) >= sinceMs;
      clientIndex--
    )
      count += 1;
    return count;
  }

  unknownCalls(): readonly UnknownCall[] {
    const model = kvModel();
    return this.unknown.map(({ process, input, calledMs }) => ({
      process,
      text: model.describeOperation(input, undefined),
      calledMs,
    }));
  }

  marks(): Partial<CoverageCounts> {
    return this.counts;
  }

  check(): void {
    this.judgement = checkKvHistory(this.scene, this.recorder.history(), this.delivered);
    this.holder.check();
    this.watches.check();
  }

  /** Writes a large value at a member, as its own program would. If the member crashes, the call stays open in the history. */
  putAt(member: SimMember, input: KvInput, failed: (error: ConsensusError) => void): void {
    const { process, replica } = member;
    process?.input(() => {
      const call = { process: this.recorder.newProcess(), input, calledMs: this.scene.world.time.nowMs };
      const { body } = encodeOperation(input);
      this.recorder.call(call.process, input, `member ${member.id}, ${Math.round(call.calledMs)} ms`);
      this.delivered.sent(body, input);
      replica?.submit(body, process.host.monotonicMs() + largePutTimeoutMs, (error, reply) => {
        this.settle(call, error, reply);
        if (error !== undefined) failed(error);
      });
    });
  }

  /** Sends a command that is not part of the history. */
  private submit(command: Uint8Array, done: (reply: Uint8Array | undefined, sentMs: number) => void): void {
    const clientIndex = this.values % this.clients.length;
    const { process } = at(this.clients, clientIndex);
    this.calls += 1;
    process.input(() => {
      const sentMs = this.scene.world.time.nowMs;
      at(this.handles, clientIndex).submit(command, process.host.monotonicMs() + 2000, (error, reply) => {
        this.calls -= 1;
        done(error === undefined ? reply : undefined, sentMs);
      });
    });
  }

  private think(clientIndex: number, process: number): void {
    const { world, plan } = this.scene;
    const { clients, operationsPerSecond } = plan.workload;
    this.values += 1;
    const draw = world.chance.draw(drawKinds.workload, clientIndex, process, this.values);
    const meanMs = (clients * lanes * 1000) / operationsPerSecond;
    world.time.at(world.time.nowMs - logarithm(1 - draw) * meanMs, () =>
      this.clients[clientIndex]?.process.input(() => this.call(clientIndex, process)),
    );
  }

  private call(clientIndex: number, process: number): void {
    const { world, plan } = this.scene;
    if (this.resting) return;
    const client = this.handles[clientIndex];
    const host = this.clients[clientIndex]?.process.host;
    if (client === undefined || host === undefined) return;
    this.values += 1;
    const draws = (kind: number): number => world.chance.draw(drawKinds.workload, clientIndex, this.values, kind);
    if (draws(9) < 0.01 && this.revision > 20)
      client.submit(encodeCompaction(this.revision - Math.floor(draws(8) * 20)), host.monotonicMs() + 2000, () => undefined);
    const value = `c${clientIndex}-${this.values}`;
    const input = drawOperation(draws, plan.workload.keys, { value, seen: (key) => this.seen.get(key) ?? null });
    const { body, isRead } = encodeOperation(input);
    const deadlineMs = host.monotonicMs() + 200 + draws(7) * 4800;
    this.recorder.call(process, input, `client ${clientIndex}, ${Math.round(world.time.nowMs)} ms`);
    const call = { process, input, calledMs: world.time.nowMs };
    this.calls += 1;
    if (!isRead) this.delivered.sent(body, input);
    const done = (error: ConsensusError | undefined, reply: Uint8Array | undefined): void => {
      this.calls -= 1;
      this.think(clientIndex, this.settle(call, error, reply));
    };
    if (isRead) client.query(body, { consistency: 'linearizable', deadlineMs }, done);
    else client.submit(body, deadlineMs, done);
  }

  /** Records the result of a call. Returns the process for the next one. */
  private settle(call: Call, error: ConsensusError | undefined, reply: Uint8Array | undefined): number {
    const { process, input, calledMs } = call;
    if (error !== undefined) {
      if (error.outcome === 'unknown') {
        this.unknown.push(call);
        return this.recorder.lost(process);
      }
      this.recorder.failed(process);
      return process;
    }
    const { revision, output } = decodeReply(input, reply ?? new Uint8Array(0));
    if (revision > this.revision) this.revision = revision;
    if (input.op === 'get' && output.op === 'get') this.seen.set(input.key, output.value);
    this.successes.push(calledMs);
    this.recorder.returned(process, { revision, output });
    return process;
  }
}

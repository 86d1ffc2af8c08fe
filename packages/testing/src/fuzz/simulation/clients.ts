import { createClient } from '@quorate/client';
import type { Client } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { at } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { clientUrl, drawKinds } from '@quorate/simulator/internal';
import type { PlannedCall, SimClientProcess, SimulationContext } from '@quorate/simulator';
import { noop, numbered } from '../checks/numbered-machine.ts';

/** After the planned calls, each client sends a no-op this often, so that the simulator can see that the cluster has recovered. */
const probeEveryMs = 100;
const probeTimeoutMs = 2000;
const empty = new Uint8Array(0);

/** Supplies the commands of the planned calls, and receives their results. */
export interface CallHandler {
  /** Returns the command to send, or undefined to skip the call. */
  start(call: PlannedCall, client: number): Uint8Array | undefined;
  end(call: PlannedCall, error: ConsensusError | undefined, reply: Uint8Array): void;
}

/** One client, with the calls that are due and wait for the current one to end. */
interface Sender extends SimClientProcess {
  readonly number: number;
  readonly due: PlannedCall[];
  client?: Client;
  isBusy: boolean;
}

/** Makes the calls of a plan through production clients, each of which has one call in flight at most. */
export class Clients {
  readonly processes: readonly Sender[];
  private readonly scene: SimulationContext;
  private readonly handler: CallHandler;
  /** The start times of the calls that succeeded. */
  private readonly successes: number[] = [];
  private isResting = false;

  constructor(scene: SimulationContext, handler: CallHandler) {
    this.scene = scene;
    this.handler = handler;
    this.processes = Array.from({ length: Math.max(scene.plan.workload.clients, 1) }, (_, number) => ({
      ...scene.world.client(),
      number,
      due: [],
      isBusy: false,
    }));
  }

  get pending(): number {
    return this.processes.filter(({ isBusy }) => isBusy).length;
  }

  begin(): void {
    const { world, plan } = this.scene;
    for (const call of plan.calls ?? []) {
      const sender = at(this.processes, call.client % this.processes.length);
      world.time.at(call.atMs, () => {
        sender.due.push(call);
        sender.process.input(() => this.sendNext(sender));
      });
    }
    for (const sender of this.processes) this.probeAt(plan.chaosMs + probeEveryMs, sender);
  }

  rest(): void {
    this.isResting = true;
  }

  succeededSince(sinceMs: number): number {
    return this.successes.filter((startMs) => startMs >= sinceMs).length;
  }

  private sendNext(sender: Sender): void {
    while (!sender.isBusy && !this.isResting) {
      const call = sender.due.shift();
      if (call === undefined) return;
      const command = this.handler.start(call, sender.number);
      if (command === undefined) continue;
      // Many timeouts are shorter than a fault, so that calls end with an unknown outcome.
      const draw = this.scene.world.chance.draw(drawKinds.workload, call.id);
      this.send(sender, command, 200 + draw * draw * 4800, (error, reply) => this.handler.end(call, error, reply));
    }
  }

  private probeAt(atMs: number, sender: Sender): void {
    const { time } = this.scene.world;
    time.at(atMs, () =>
      sender.process.input(() => {
        if (this.isResting) return;
        if (!sender.isBusy) this.send(sender, numbered(noop, empty), probeTimeoutMs, () => undefined);
        this.probeAt(time.nowMs + probeEveryMs, sender);
      }),
    );
  }

  private send(
    sender: Sender,
    command: Uint8Array,
    timeoutMs: number,
    done: (error: ConsensusError | undefined, reply: Uint8Array) => void,
  ): void {
    const startMs = this.scene.world.time.nowMs;
    sender.isBusy = true;
    sender.client ??= this.connect(sender);
    sender.client.submit(command, sender.process.host.monotonicMs() + timeoutMs, (error, reply) => {
      sender.isBusy = false;
      if (error === undefined) this.successes.push(startMs);
      done(error, reply ?? empty);
      this.sendNext(sender);
    });
  }

  private connect(sender: Sender): Client {
    const urls = this.scene.cluster.members.map(({ id }) => clientUrl(id));
    // Each client starts with a different member.
    const endpoints = urls.map((_, i) => at(urls, (sender.number + i) % urls.length));
    return connectClient(sender, endpoints);
  }
}

/** Creates a production client in a simulated process. */
export function connectClient({ transport, process }: SimClientProcess, endpoints: readonly string[]): Client {
  return createClient({ endpoints, transport, host: process.host, codec: runtimeCodec, stallMs: 1000, dialTimeoutMs: 500 });
}

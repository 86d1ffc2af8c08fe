import type { Lane } from '@quorate/interface';
import type { Scheduled } from '../scheduler.ts';
import type { Backlog } from './backlog.ts';
import { unlimited } from './network-faults.ts';
import type { SimNetwork } from './sim-network.ts';

/** Transmits the backlogs of one machine. Like TCP flows, they get equal shares, and what one cannot use goes to the others. */
export class Uplink {
  private readonly network: SimNetwork;
  private readonly machine: number;
  private readonly busy = new Set<Backlog>();
  private carriedUntilMs = 0;
  private timer: Scheduled | undefined;

  constructor(network: SimNetwork, machine: number) {
    this.network = network;
    this.machine = machine;
  }

  send(backlog: Backlog, lane: Lane, frame: Uint8Array): void {
    this.carry();
    backlog.add(lane, frame);
    if (this.busy.has(backlog)) return;
    this.busy.add(backlog);
    this.reschedule();
  }

  drop(backlog: Backlog): void {
    if (this.busy.delete(backlog)) this.reschedule();
  }

  /** Divides the bandwidth again, and waits for the frame that is then the first to leave. */
  reschedule(): void {
    this.carry();
    this.divide();
    this.timer?.cancel();
    let first: Backlog | undefined;
    for (const backlog of this.busy) if (backlog.nextMs < (first?.nextMs ?? Infinity)) first = backlog;
    const { scheduler } = this.network.setup;
    if (first !== undefined) this.timer = scheduler.at(scheduler.nowMs + first.nextMs, () => this.finish(first));
  }

  private finish(backlog: Backlog): void {
    this.carry();
    do backlog.finishFrame();
    while (backlog.rate >= unlimited && !backlog.isEmpty);
    if (backlog.isEmpty) this.busy.delete(backlog);
    this.reschedule();
  }

  private carry(): void {
    const { nowMs } = this.network;
    for (const backlog of this.busy) backlog.carry(nowMs - this.carriedUntilMs);
    this.carriedUntilMs = nowMs;
  }

  private divide(): void {
    const { network, machine, busy } = this;
    for (const backlog of busy) {
      // Without acknowledgements a stream stands still, while datagrams leave and are lost.
      const isStopped = network.setup.delivery === 'fifo' && network.isBlocked(machine, backlog.to);
      backlog.rate = isStopped ? 0 : network.linkBandwidth(machine, backlog.to);
    }
    let left = network.sharedBandwidth(machine);
    if (left >= unlimited) return;
    for (const [i, backlog] of [...busy].toSorted((a, b) => a.rate - b.rate).entries()) {
      backlog.rate = Math.min(backlog.rate, left / (busy.size - i));
      left -= backlog.rate;
    }
  }
}

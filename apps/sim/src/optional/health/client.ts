import { submit } from '@quorate/health/internal';
import type { Agent, Command, Member } from '@quorate/health/internal';
import type { SimClientProcess, SimProcess } from '@quorate/simulator';
import { pick } from '../../workloads/pick.ts';
import type { UnknownCall } from '../../workloads/workload.ts';
import type { Setting } from './setting.ts';

/** One incarnation of a member whose agent has started. */
export interface RunningNode {
  readonly process: SimProcess;
  readonly member: Member;
  readonly agent: Agent;
}

/** The calls of all clients. */
export interface Calls {
  pending: number;
  isResting: boolean;
  /** When each answered call was sent. */
  readonly answered: number[];
  readonly unknown: UnknownCall[];
  readonly nodeOf: (member: number) => RunningNode | undefined;
}

/** What a listener does for a request. It calls `answer` with an error, or with the reply. */
type Request = (node: RunningNode, answer: (error: unknown, reply?: unknown) => void) => void;

/** The reply to a call, with the time at which the call was sent. */
type Done = (reply: unknown, sentMs: number) => void;

const timeoutMs = 1500;

/** A client that stays with one member until a call fails. It has one call open at a time. */
export class HealthClient {
  readonly machine: SimClientProcess;
  readonly random: () => number;
  private readonly setting: Setting;
  private readonly calls: Calls;
  private member = 0;
  private isBusy = false;

  constructor(setting: Setting, calls: Calls) {
    this.setting = setting;
    this.calls = calls;
    this.machine = setting.world.client();
    this.random = setting.newRandom();
    this.moveOn();
  }

  /** The name of the node to which the next call goes. */
  get node(): string {
    return `n${this.member}`;
  }

  /** Chooses a member at random for the next call. */
  moveOn(): void {
    this.member = pick(this.setting.cluster.present, this.random()).id;
  }

  /** Runs `act` at random intervals, whenever no call is open, until the workload rests. */
  repeat(meanPauseMs: number, act: () => void): void {
    const { host } = this.machine.process;
    host.at(host.monotonicMs() + this.random() * 2 * meanPauseMs, () => {
      if (this.calls.isResting) return;
      if (!this.isBusy) act();
      this.repeat(meanPauseMs, act);
    });
  }

  submit(command: Command, done?: Done): void {
    this.call(command.op, ({ member }, answer) => submit(member, command, answer), done);
  }

  /** Sends a request to the member. `done` is not called if the outcome is unknown. */
  call(text: string, request: Request, done?: Done): void {
    const { calls, member } = this;
    const { process, machine } = this.machine;
    const sentMs = this.setting.world.time.nowMs;
    let isOpen = true;
    const end = (error: unknown, reply?: unknown): void => {
      if (!isOpen) return;
      isOpen = this.isBusy = false;
      calls.pending -= 1;
      timer.cancel();
      if (error === undefined) {
        calls.answered.push(sentMs);
        return done?.(reply, sentMs);
      }
      calls.unknown.push({ process: machine, text, calledMs: sentMs });
      this.moveOn();
    };
    const timer = process.host.at(process.host.monotonicMs() + timeoutMs, () => end('timeout'));
    const answer = (error: unknown, reply?: unknown): void =>
      this.send(member, machine, () => process.input(() => end(error, reply)));
    this.isBusy = true;
    calls.pending += 1;
    this.send(machine, member, () => {
      const node = calls.nodeOf(member);
      if (node === undefined) answer('refused');
      else node.process.input(() => request(node, answer));
    });
  }

  private send(from: number, to: number, arrive: () => void): void {
    const { world, later } = this.setting;
    const delayMs = world.network.setup.faults.delayMs * (1 + this.random());
    if (!world.network.isBlocked(from, to)) later(delayMs, arrive);
  }
}

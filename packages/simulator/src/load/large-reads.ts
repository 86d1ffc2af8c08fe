import type { ConsensusError } from '@quorate/interface';
import type { AnswerStream } from '@quorate/replica';
import type { SimMember } from '../cluster/sim-member.ts';
import type { FaultContext } from '../faults/fault-context.ts';
import type { Action } from '../plan/action.ts';
import { checkLeadership, leadershipOf } from './leadership.ts';
import type { Leadership } from './leadership.ts';
import { isUndisturbed } from './undisturbed.ts';

/** Creates a read of the whole state, for `Replica.query`. */
export type WholeRead = () => Uint8Array;

/** The simulated cost of reading a large state: in a single turn, and per chunk of a streamed response. */
const wholeMs = 3000;
const stepMs = 0.5;
const everyMs = 50;
const timeoutMs = 10_000;
/** The errors with which a read may fail, before or during its response. */
const readCodes: ReadonlySet<string> = new Set([
  'E_OVERLOADED',
  'E_TIMEOUT',
  'E_COMPACTED',
  'E_STOPPED',
  'E_NOT_READY',
  'E_NO_LEADER',
]);

/** Returns how long after the start of large reads their effect on the cluster can be checked. */
export function readsMs(forMs: number): number {
  return forMs + wholeMs;
}

/**
 * The `large-reads` fault: clients repeatedly read the whole state from one member, and consume the responses quickly, slowly or
 * never. Each response must reflect the state at its start, and the member must not exceed its limit of open responses. If no
 * other fault is active, the leader must not change.
 */
export class LargeReads {
  private readonly nemesis: FaultContext;
  private readonly action: Action;
  private readonly target: SimMember;
  private readonly read: WholeRead;
  private readonly leader: Leadership | undefined;
  /** The streamed responses that are still open, each with the process that serves it. */
  private readonly open = new Map<AnswerStream, SimMember['process']>();
  private count = 0;

  constructor(
    nemesis: FaultContext,
    { action, target }: { readonly action: Action; readonly target: SimMember },
    read: WholeRead,
  ) {
    this.nemesis = nemesis;
    this.action = action;
    this.target = target;
    this.read = read;
    this.leader = isUndisturbed(nemesis, action, readsMs(action.forMs)) ? leadershipOf(nemesis.cluster) : undefined;
  }

  /** Starts the reads. `done` is called when the fault is over. */
  begin(done: () => void): void {
    const { nemesis, action } = this;
    const { world, cluster } = nemesis;
    world.readCosts = { wholeMs, stepMs };
    for (let atMs = 0; atMs < action.forMs; atMs += everyMs) nemesis.later(atMs, () => this.ask(this.count++));
    nemesis.later(readsMs(action.forMs), () => {
      done();
      for (const [answer, process] of this.open) process?.input(() => this.close(answer));
      if (this.leader === undefined) return;
      world.ledger.borne(action);
      checkLeadership(world.ledger, this.leader, cluster);
    });
  }

  private ask(readNumber: number): void {
    const { id, process, replica, parts } = this.target;
    if (process === undefined || replica === undefined || parts === undefined) return;
    process.input(() => {
      const request = this.read();
      let whole: Uint8Array = new Uint8Array(0);
      // A read may wait behind others, so the state machine is asked for the right response just before the read runs.
      const choice = { consistency: 'local', onServed: () => void (whole = parts.stateMachine.query(request)) } as const;
      const answered = (error: ConsensusError | undefined, got: Uint8Array | undefined): void => {
        if (error === undefined) this.compare(id, whole, got ?? new Uint8Array(0));
        else this.checkError(id, error);
      };
      replica.query(request, choice, process.host.monotonicMs() + timeoutMs, answered, (answer) => {
        this.open.set(answer, process);
        this.checkBound(id, process);
        // Of every three responses, one is never consumed, one quickly and one slowly.
        if (readNumber % 3 > 0) this.take({ id, process, answer, whole, pauseMs: readNumber % 3 === 1 ? 0 : 200 }, 0);
      });
    });
  }

  private take(consumer: Consumer, taken: number): void {
    const { id, process, answer, whole, pauseMs } = consumer;
    answer.next((error, piece) => {
      if (error !== undefined || piece === undefined) {
        this.open.delete(answer);
        if (error !== undefined) this.checkError(id, error);
        else if (taken !== whole.length) this.compare(id, whole, whole.subarray(0, taken));
        return;
      }
      this.compare(id, whole.subarray(taken, taken + piece.length), piece);
      const { host } = process;
      const next = (): void => {
        if (this.open.has(answer)) this.take(consumer, taken + piece.length);
      };
      host.at(host.monotonicMs() + pauseMs, next);
    });
  }

  private close(answer: AnswerStream): void {
    this.open.delete(answer);
    answer.close();
  }

  private compare(id: number, expected: Uint8Array, got: Uint8Array): void {
    const isEqual = expected.length === got.length && expected.every((byte, readNumber) => byte === got[readNumber]);
    if (!isEqual)
      this.nemesis.world.ledger.violate(
        'large-reads',
        `member ${id} streamed a response that does not match the state at its start`,
      );
  }

  private checkError(id: number, { message, code }: ConsensusError): void {
    if (!readCodes.has(code))
      this.nemesis.world.ledger.violate('large-reads', `member ${id} failed a read with an unexpected error: ${message}`);
  }

  private checkBound(id: number, process: Consumer['process']): void {
    const { longReads } = this.nemesis.cluster.limits;
    const count = [...this.open.values()].filter((owner) => owner === process).length;
    if (count > longReads)
      this.nemesis.world.ledger.violate(
        'large-reads',
        `member ${id} has ${count} open streamed responses, but the limit is ${longReads}`,
      );
  }
}

/** A client that consumes a streamed response, pausing for `pauseMs` between chunks. */
interface Consumer {
  readonly id: number;
  readonly process: NonNullable<SimMember['process']>;
  readonly answer: AnswerStream;
  readonly whole: Uint8Array;
  readonly pauseMs: number;
}

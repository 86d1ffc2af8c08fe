import type { ConsensusError } from '@quorate/interface';
import type { SpaceId, Until } from '@quorate/groups/assembly';
import { notApplied, stopped } from '../errors.ts';
import type { Done } from '../errors.ts';
import type { StepResult } from '../format/fields.ts';
import type { PageQuery } from '../format/queries.ts';
import { commandHeadroom } from '../limits.ts';
import type { SpaceKey } from '../routing/range-table.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { Forwarding } from '../transactions/forwarding.ts';
import type { Admit } from '../transactions/forwarding.ts';
import { readLocked } from '../transactions/transaction.ts';
import type { SpaceStep, Track, TransactionOutcome } from '../transactions/transaction.ts';
import { readKeys, readPage, readTwice } from './reads.ts';
import type { Page, ReadSettings } from './reads.ts';

/** The memory that a call needs besides its keys and commands. */
const callBytes = 1024;
/** The encoded size of a step besides its key and its command, at most. */
const stepBytes = 16;

type Sized = readonly Pick<Partial<SpaceStep>, 'key' | 'command'>[];

function sizeOf(steps: Sized): number {
  let bytes = 0;
  for (const { key, command } of steps) bytes += stepBytes + (key?.length ?? 0) + (command?.length ?? 0);
  return bytes;
}

/** The calls that read and write records, in callback form. Their arguments must be valid; `Space` and `SpaceCalls` describe them. */
export class RecordCalls {
  private readonly context: RoutingContext;
  private readonly forwarding: Forwarding;
  /** Calls that wait for a lock are in no group's queue, so they are counted here. */
  private pendingBytes = 0;
  private pending = 0;
  private onIdle: (() => void) | undefined;
  private isStopping = false;

  constructor(context: RoutingContext) {
    this.context = context;
    this.forwarding = new Forwarding(context, this.track, this.admitTransaction);
  }

  transact(steps: readonly SpaceStep[], until: Until, done: Done<TransactionOutcome>): void {
    const call = this.admitTransaction({ steps, until, done });
    if (call !== undefined) this.forwarding.transact(call);
  }

  read(key: SpaceKey, settings: ReadSettings, done: Done<StepResult>): void {
    const admitted = this.admit([key], done);
    if (admitted !== undefined) readKeys(this.context, [key], settings, (error, reading) => admitted(error, reading?.results[0]));
  }

  readTogether(keys: readonly SpaceKey[], until: Until, done: Done<readonly StepResult[]>): void {
    const { context, track } = this;
    const admitted = this.admit(keys, done);
    if (admitted === undefined) return;
    readTwice(context, keys, until, (error, results) => {
      if (error !== undefined || results !== undefined) return admitted(error, results);
      return readLocked(context, keys, { until, track }, admitted);
    });
  }

  readPage(space: SpaceId, page: PageQuery & ReadSettings, done: Done<Page>): void {
    const admitted = this.admit([{ key: page.start }, { key: page.end }], done);
    if (admitted !== undefined) readPage(this.context, space, page, admitted);
  }

  /** Refuses new calls, and calls `done` once those in flight have ended and released their locks, or the deadline has passed. */
  stop(deadlineMs: number, done: () => void): void {
    const { host } = this.context.node;
    this.isStopping = true;
    this.forwarding.stop();
    if (this.pending === 0 || host.monotonicMs() >= deadlineMs) return done();
    const finish = (): void => {
      timer.cancel();
      this.onIdle = undefined;
      host.endOfTurn(done);
    };
    const timer = host.at(deadlineMs, finish);
    this.onIdle = finish;
  }

  private readonly track: Track = () => {
    this.pending += 1;
    return this.untrack;
  };

  private readonly untrack = (): void => {
    if (--this.pending === 0) this.onIdle?.();
  };

  private readonly admitTransaction: Admit = ({ steps, until, done }) => {
    const bytes = sizeOf(steps);
    const admitted = this.admit(steps, done, bytes);
    return admitted && { steps, bytes, until, done: admitted };
  };

  /** Returns the callback that ends the call, or undefined after it has refused the call. */
  private admit<Result>(steps: Sized, done: Done<Result>, bytes = sizeOf(steps)): Done<Result> | undefined {
    const refusal = this.refusal(bytes);
    if (refusal !== undefined) {
      done(refusal);
      return undefined;
    }
    this.pendingBytes += callBytes + bytes;
    const untrack = this.track();
    return (error, result) => {
      this.pendingBytes -= callBytes + bytes;
      untrack();
      done(error, result);
    };
  }

  /** The size limit is for the whole call, so that it does not depend on where the partitions end. */
  private refusal(bytes: number): ConsensusError | undefined {
    const { commandBytes, inFlightBytes } = this.context.node.options.limits;
    if (this.isStopping) return stopped();
    if (bytes > commandBytes - commandHeadroom) {
      const text = `the keys and commands have ${bytes} bytes, but the limit is ${commandBytes - commandHeadroom}. Split the call, or raise limits.commandBytes.`;
      return notApplied('E_TOO_LARGE', text);
    }
    if (this.pending > 0 && this.pendingBytes + bytes > inFlightBytes)
      return notApplied(
        'E_OVERLOADED',
        'too many calls for spaces are in flight at this node. Try again later, or raise limits.inFlightBytes.',
      );
    return undefined;
  }
}

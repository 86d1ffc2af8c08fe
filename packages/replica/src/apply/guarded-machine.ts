import { describeValue, failure, InvariantViolation, isBytes } from '@quorate/interface';
import type {
  AnswerReader,
  ApplySink,
  ConsensusError,
  DurableState,
  Failure,
  MemoryUse,
  SnapshotReader,
  SnapshotSink,
  Stamp,
  StateMachine,
  Tenure,
} from '@quorate/interface';
import { fieldsOf, isPromise, splitCode, withCause } from '@quorate/runtime/internal';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';

/**
 * Calls the user's state machine and contains its errors. A failed read or `prepare` fails only that request, and a failed
 * snapshot is retried later. Only an error that could make this member's state diverge stops the member.
 */
export class GuardedMachine<M> {
  /** What the state machine's engine has reported. It is the cause of any exception that follows. */
  engineFailure: Failure | undefined;
  private readonly member: ReplicaContext<M>;
  private readonly machine: StateMachine;
  /** The methods for which a failed request has already been logged. */
  private readonly loggedMethods = new Set<string>();
  private isTidyDisabled = false;
  private isMemoryUseDisabled = false;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
    this.machine = member.options.stateMachine;
  }

  /** Records a failure of the engine, and returns the first one. */
  engineFailed(problem: Failure): Failure {
    return (this.engineFailure ??= problem);
  }

  /** Applies a command. If the state machine throws, the member stops, because the command may have been partly applied. */
  apply(command: Uint8Array, stamp: Stamp, out: ApplySink): void {
    let result: unknown;
    try {
      result = this.machine.apply(command, stamp, out);
    } catch (error) {
      const location = ` at entry ${stamp.index}, a command of ${command.length} bytes`;
      throw this.stop(
        'apply',
        threw(error, location),
        `${fixAdvice} they apply this entry again. Every member hits the same error.`,
        error,
      );
    }
    if (result !== undefined && isPromise(result)) throw this.stop('apply', this.promiseProblem(result), synchronousAdvice);
    // The state machine may have caught the engine's error, and made a reply of it.
    if (this.engineFailure !== undefined) throw new MemberStop(this.engineFailure);
    this.member.memory.applied(command.length);
  }

  pressure(durable: DurableState): number {
    return this.step('durable.pressure', () => durable.pressure(), 'they continue from their checkpoints');
  }

  /** An exception ends the loading. `prepare` meets it again, and fails the command. */
  preload(command: Uint8Array, watch: { preloaded(command: Uint8Array, isDone: boolean): void } | undefined): boolean {
    try {
      const isDone = this.machine.durable?.preload?.(command) !== false;
      watch?.preloaded(command, isDone);
      return isDone;
    } catch (error) {
      rethrowInternal(error);
      return true;
    }
  }

  /** Returns the failure for an exception of the state machine's engine. */
  faultOf(method: string, error: unknown): Failure {
    return this.fault(method, threw(error, ''), 'Fix the cause, and start the member again.', error);
  }

  /** Returns the memory of the state, or undefined if the state machine does not tell. After an error it is not asked again. */
  memoryUse(): MemoryUse | undefined {
    if (this.machine.memoryUse === undefined || this.isMemoryUseDisabled) return undefined;
    let use: MemoryUse | undefined;
    this.isMemoryUseDisabled = !this.contain('memoryUse', () => {
      const { heapBytes = Number.NaN, totalBytes = Number.NaN } = this.machine.memoryUse?.() ?? {};
      if (!Number.isFinite(heapBytes + totalBytes)) throw new TypeError('it must return the numbers heapBytes and totalBytes');
      use = { heapBytes, totalBytes };
    });
    return use;
  }

  /** Asks whether a command would enlarge the state. Returns undefined if the state machine cannot tell, and true if it fails. */
  grows(command: Uint8Array, stamp: Stamp): boolean | undefined {
    try {
      return this.machine.grows?.(command, stamp);
    } catch (error) {
      this.refusal('grows', threw(error, ''), error);
      return true;
    }
  }

  /** Returns the hash of the state. If the state machine fails, it logs the error and returns undefined. */
  stateHash(): number | undefined {
    let hash: unknown;
    this.contain('stateHash', () => (hash = this.machine.stateHash?.()));
    if (Number.isSafeInteger(hash) && (hash as number) >= 0) return hash as number;
    if (hash !== undefined && !isPromise(hash))
      this.logError('stateHash', `returned ${describeValue(hash)}`, 'It must return a non-negative safe integer.');
    return undefined;
  }

  /**
   * Asks the state machine whether the command is one of its own. Returns true if it has no `recognizes` method, or that method
   * fails.
   */
  recognizes(command: Uint8Array): boolean {
    let result: unknown;
    this.contain('recognizes', () => (result = this.machine.recognizes?.(command)));
    return result !== false;
  }

  /**
   * Runs the next step of a long-running command, and returns true if it was the last. An error stops the member, as in `apply`.
   */
  goOn(step: () => boolean, stamp: Stamp): boolean {
    let isDone: unknown;
    try {
      isDone = step();
    } catch (error) {
      const advice = `${fixAdvice} they apply this entry again. Every member hits the same error.`;
      throw this.stop('a goOn step', threw(error, ` at entry ${stamp.index}`), advice, error);
    }
    if (typeof isDone === 'boolean') return isDone;
    const what = isPromise(isDone) ? this.promiseProblem(isDone) : `returned ${describeValue(isDone)}, not a boolean`;
    throw this.stop('a goOn step', what, isPromise(isDone) ? synchronousAdvice : `${fixAdvice} they apply this entry again.`);
  }

  /** Runs a query. Returns its result, or an `E_STATE_MACHINE` error if the state machine fails. */
  query(request: Uint8Array): Uint8Array | ConsensusError {
    try {
      return this.bytes('query', this.machine.query(request));
    } catch (error) {
      return this.refusal('query', threw(error, ''), error);
    }
  }

  /** Runs a read. Returns its result, an error, or a reader for a streamed response. */
  read(request: Uint8Array): Uint8Array | ConsensusError | GuardedAnswer {
    if (this.machine.read === undefined) return this.query(request);
    try {
      const answer: unknown = this.machine.read(request);
      return isReader(answer) ? this.answerOf(answer) : this.bytes('read', answer);
    } catch (error) {
      return this.refusal('read', threw(error, ''), error);
    }
  }

  private answerOf(answer: AnswerReader): GuardedAnswer {
    let left: number | undefined;
    const next = (maxBytes: number): Uint8Array | undefined | ConsensusError => {
      const chunk: unknown = answer.next(maxBytes);
      if (chunk !== undefined && !isBytes(chunk)) return this.refusal('AnswerReader.next', this.returned(chunk));
      left ??= answer.bytes;
      const bytes = chunk?.length ?? 0;
      const fits = bytes <= maxBytes && bytes <= (left ?? 0) && (chunk !== undefined || left === 0);
      if (!fits)
        return this.refusal(
          'AnswerReader.next',
          'returned more bytes than requested, or a total that differs from its property "bytes"',
        );
      if (left !== undefined) left -= bytes;
      return chunk;
    };
    return {
      get bytes() {
        return answer.bytes;
      },
      next: (maxBytes) => {
        try {
          return next(maxBytes);
        } catch (error) {
          const { code, text } = splitCode((error as Partial<Error>).message ?? '');
          if (code !== 'E_COMPACTED') return this.refusal('AnswerReader.next', threw(error, ''), error);
          return this.member.error('E_COMPACTED', text, 'not-applied');
        }
      },
      close: () => void this.contain('AnswerReader.close', () => answer.close()),
    };
  }

  /** Runs one step of background work. Returns false if there is none. After an error, background work stays disabled. */
  tidy(): boolean {
    if (this.machine.tidy === undefined || this.isTidyDisabled) return false;
    let isMore = false;
    this.isTidyDisabled = !this.contain('tidy', () => {
      const result: unknown = this.machine.tidy?.();
      isMore = result === true;
      return result;
    });
    return isMore;
  }

  /** Lets the state machine rewrite a command before it is proposed. Returns an error if that fails. */
  prepare(command: Uint8Array, stamp: Pick<Stamp, 'clusterMs' | 'wallMs' | 'version'>): Uint8Array | ConsensusError {
    try {
      return this.bytes('prepare', this.machine.prepare?.(command, stamp));
    } catch (error) {
      return this.refusal('prepare', threw(error, ''), error);
    }
  }

  /**
   * Starts or stops the state machine's leader tasks. Returns false if it fails. That cannot corrupt the state, because leader
   * tasks only propose commands.
   */
  duties(tenure: Tenure | undefined): boolean {
    return this.contain('duties', () => this.machine.duties?.(tenure));
  }

  /** Runs a state machine method that cannot affect the replicated state. If it fails, this logs the error and returns false. */
  contain(method: string, run: () => unknown): boolean {
    try {
      const result = run();
      if (!isPromise(result)) return true;
      this.logError(method, this.promiseProblem(result), synchronousAdvice);
    } catch (error) {
      this.logError(method, threw(error, ''), 'The member keeps running. Fix the state machine.', error);
    }
    return false;
  }

  /** Begins a snapshot of the state, or of an exported checkpoint. Returns undefined if the state machine fails. */
  snapshot(source: Pick<StateMachine, 'snapshot'> = this.machine): GuardedReader | undefined {
    let reader: SnapshotReader | undefined;
    const isTaken = this.contain('snapshot', () => (reader = source.snapshot(this.member.versionInForce)));
    return isTaken && reader !== undefined ? this.readerOf(reader) : undefined;
  }

  private readerOf(reader: SnapshotReader): GuardedReader {
    let rest: Uint8Array = nothing;
    let empty = 0;
    const next = (maxBytes: number): Uint8Array | undefined | Failure => {
      if (rest.length === 0) {
        const chunk: unknown = reader.next(maxBytes);
        if (chunk === undefined) return undefined;
        if (!isBytes(chunk)) return this.fault('SnapshotReader.next', this.returned(chunk), fixSnapshotAdvice);
        empty = chunk.length === 0 ? empty + 1 : 0;
        if (empty > maxEmptyChunks)
          return this.fault('SnapshotReader.next', 'keeps returning empty chunks instead of undefined', fixSnapshotAdvice);
        rest = chunk;
      }
      // If the reader returned more bytes than requested, keep the rest for the next call.
      const part = rest.subarray(0, maxBytes);
      rest = rest.subarray(part.length);
      return part;
    };
    return {
      version: reader.version ?? this.machine.version,
      next: (maxBytes) => {
        try {
          return next(maxBytes);
        } catch (error) {
          return this.fault('SnapshotReader.next', threw(error, ''), fixSnapshotAdvice, error);
        }
      },
      close: () => void this.contain('SnapshotReader.close', () => reader.close()),
    };
  }

  /** Begins restoring a snapshot. If the state machine fails, the member stops, because it has no other copy of the state. */
  restore(version: number): SnapshotSink {
    const sink = this.step('restore', () => this.machine.restore(version));
    let bytes = 0;
    return {
      write: (chunk) => {
        bytes += chunk.length;
        this.step('SnapshotSink.write', () => sink.write(chunk));
      },
      finish: () => {
        this.step('SnapshotSink.finish', () => sink.finish());
        this.member.memory.replaced(bytes);
      },
    };
  }

  /** Reports the active version. An error stops the member, as in `apply`. */
  versionActivated(version: number): void {
    this.step('versionActivated', () => this.machine.versionActivated?.(version), 'they activate this version again');
  }

  private step<T>(method: string, run: () => T, then = 'they read this snapshot again'): T {
    let result: T;
    try {
      result = run();
    } catch (error) {
      throw this.stop(method, threw(error, ''), `${fixAdvice} ${then}.`, error);
    }
    if (isPromise(result)) throw this.stop(method, this.promiseProblem(result), synchronousAdvice);
    return result;
  }

  private bytes(method: string, result: unknown): Uint8Array | ConsensusError {
    return isBytes(result) ? result : this.refusal(method, this.returned(result));
  }

  private returned(result: unknown): string {
    return isPromise(result) ? this.promiseProblem(result) : `returned ${describeValue(result)}, not a Uint8Array`;
  }

  /**
   * Returns the error text for a method that returned a promise. It also logs a later rejection, which would otherwise be
   * unhandled and end the process.
   */
  private promiseProblem(promise: PromiseLike<unknown>): string {
    promise.then(undefined, (reason: unknown) =>
      this.member.log('error', `a promise that the state machine returned was rejected: ${messageOf(reason)}`),
    );
    return 'returned a promise';
  }

  private refusal(method: string, what: string, cause?: unknown): ConsensusError {
    rethrowInternal(cause);
    if (this.engineFailure !== undefined)
      return this.member.error('E_STOPPED', "this member's engine has failed. Ask another member.", 'not-applied');
    const error = this.member.error('E_STATE_MACHINE', `${this.name(method)} ${what}.`, 'not-applied');
    // Clients can trigger this at any rate, so only the first error of each method is logged.
    if (!this.loggedMethods.has(method))
      this.member.log(
        'warn',
        `${error.message} The caller got this error. Further errors of this method are not logged.${stackOf(cause)}`,
      );
    this.loggedMethods.add(method);
    if (cause === undefined) return error;
    return cause instanceof Error ? Object.assign(error, { cause }) : withCause(error, fieldsOf(cause));
  }

  private stop(method: string, what: string, advice: string, cause?: unknown): MemberStop {
    return new MemberStop(this.engineFailure ?? this.fault(method, what, advice, cause));
  }

  private logError(method: string, what: string, advice: string, cause?: unknown): void {
    const { code, text } = this.fault(method, what, advice, cause);
    this.member.log('error', `${code}: ${text}`);
  }

  private fault(method: string, what: string, advice: string, cause?: unknown): Failure {
    rethrowInternal(cause);
    return failure('E_STATE_MACHINE', `${this.name(method)} ${what}. ${advice}${stackOf(cause)}`, 70);
  }

  private name(method: string): string {
    return `${method} of the state machine ${this.machine.name}`;
  }
}

/** An `AnswerReader` that returns errors instead of throwing them. */
export interface GuardedAnswer {
  readonly bytes: number | undefined;
  next(maxBytes: number): Uint8Array | undefined | ConsensusError;
  close(): void;
}

/** A `SnapshotReader` that returns failures instead of throwing them. */
export interface GuardedReader {
  readonly version: number;
  next(maxBytes: number): Uint8Array | undefined | Failure;
  close(): void;
}

const nothing = new Uint8Array(0);
/** After this many empty chunks in a row, a snapshot reader is assumed to be stuck. */
const maxEmptyChunks = 1000;
const fixSnapshotAdvice =
  'Fix the state machine. The snapshot is retried when the next one is due, and the log grows until one succeeds.';
const fixAdvice = 'Fix the state machine, then restart the members:';
const synchronousAdvice = 'State machine methods must be synchronous: remove async and await there.';

function isReader(value: unknown): value is AnswerReader {
  return typeof value === 'object' && value !== null && typeof (value as Partial<AnswerReader>).next === 'function';
}

/** Rethrows the replica's own errors, so that they are not reported as errors of the state machine. */
function rethrowInternal(error: unknown): void {
  if (error instanceof InvariantViolation || error instanceof MemberStop) throw error;
}

function threw(error: unknown, where: string): string {
  return `threw${where}: ${messageOf(error)}`.replace(/\.$/u, '');
}

function messageOf(error: unknown): string {
  try {
    return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  } catch {
    // `String` throws for an object whose `toString` is no function, such as a part of a request.
    return describeValue(error);
  }
}

/** Returns the frames of the error's stack trace, which are printed after the message for the operator. */
function stackOf(error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const frames = stack.slice(Math.max(stack.indexOf('\n    at '), 0));
  return frames.startsWith('\n') ? frames : '';
}

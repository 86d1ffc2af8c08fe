import { isBytes } from '@quorate/interface';
import type { ApplySink, SnapshotReader, Stamp, StateMachine } from '@quorate/interface';
import { ConformanceFailure } from '../conformance-failure.ts';
import { fingerprint } from '../difference.ts';
import { expectEqual, expectThat } from '../expectation.ts';
import type { StateMachineSubject } from './state-machine-subject.ts';

/** The number of chunks after which a streamed response is considered endless. */
const maxChunks = 1_000_000;

/** The visible effects of one command. */
export interface Outcome {
  /** Fingerprints of the reply and the events, in their order. */
  readonly stream: readonly string[];
  readonly threw: boolean;
}

/** Runs a state machine as a replica does. */
export class MachineDriver {
  readonly machine: StateMachine;
  protected ordinal = 0;
  private readonly subject: StateMachineSubject;

  constructor(subject: StateMachineSubject) {
    this.subject = subject;
    this.machine = subject.create();
  }

  private nextStamp(): Stamp {
    const ordinal = ++this.ordinal;
    return { clusterMs: ordinal * 10, wallMs: 0, ordinal, index: ordinal + 3, version: this.machine.version };
  }

  /**
   * Applies a command, then overwrites its buffer, as a replica may do when it reuses memory. With `keepsBytes` the buffer is
   * left intact.
   */
  apply(command: Uint8Array, awaited = true, keepsBytes = false): Outcome {
    const stamp = this.nextStamp();
    const recorder = new RecordingSink(awaited, this.subject.eventData ?? ((event) => event));
    const scratch = Uint8Array.from(command);
    let threw = false;
    try {
      this.machine.apply(scratch, stamp, recorder);
    } catch {
      threw = true;
    }
    recorder.close();
    expectEqual(scratch, command, 'apply does not modify the bytes of the command');
    if (!keepsBytes) scratch.fill(0xee);
    return { stream: recorder.stream, threw };
  }

  /**
   * Applies a command incrementally: if the state machine defers work with `goOn`, the steps run one at a time, with a call of
   * `between` between them.
   */
  applyInSteps(command: Uint8Array, between: () => void): Outcome {
    const stamp = this.nextStamp();
    const recorder = new RecordingSink(true, this.subject.eventData ?? ((event) => event));
    const rest: { step?: () => boolean } = {};
    const sink: ApplySink = {
      awaited: true,
      reply: (result) => recorder.reply(result),
      emit: (event) => recorder.emit(event),
      goOn: (step) => {
        expectThat(rest.step === undefined, 'apply calls goOn at most once per command');
        rest.step = step;
      },
    };
    this.machine.apply(Uint8Array.from(command), stamp, sink);
    while (rest.step?.() === false) between();
    recorder.close();
    return { stream: recorder.stream, threw: false };
  }

  /** Reads the response to a query. If it is streamed, `between` is called after each chunk. */
  read(query: Uint8Array, between: () => void): Uint8Array {
    const answer = this.machine.read?.(query) ?? this.machine.query(query);
    if (isBytes(answer)) return answer;
    const bytes: number[] = [];
    let steps = 0;
    for (let chunk = answer.next(30); chunk !== undefined; chunk = answer.next(30)) {
      expectThat(++steps < maxChunks, 'a streamed response ends within a million chunks');
      expectThat(
        chunk.length === 0 || answer.bytes !== undefined,
        'a streamed response knows its length before it returns its first bytes',
      );
      expectThat(chunk.length <= 30, 'a chunk of a streamed response has at most the requested size');
      bytes.push(...chunk);
      between();
    }
    answer.close();
    expectEqual(answer.bytes, bytes.length, 'a streamed response has the length that it announced');
    return Uint8Array.from(bytes);
  }

  applyAll(commands: readonly Uint8Array[]): Outcome[] {
    return commands.map((command) => this.apply(command));
  }

  /** Runs all of the subject's queries, and returns the fingerprints of their results. */
  answers(): string[] {
    return this.subject.queries.map((query) => {
      const request = Uint8Array.from(query);
      const result = this.machine.query(request);
      const text = fingerprint(result);
      expectEqual(request, query, 'query does not modify the request');
      // The caller owns the result and may change it.
      result.fill(0xee);
      request.fill(0xee);
      return text;
    });
  }

  /** The bytes of a snapshot of the present state. */
  snapshot(maxBytes = 4_096): Uint8Array {
    return readAll(this.machine.snapshot(), maxBytes);
  }

  /** Returns everything observable about the state: the results of all queries, and a snapshot. */
  state(): { readonly answers: readonly string[]; readonly snapshot: Uint8Array } {
    return { answers: this.answers(), snapshot: this.snapshot() };
  }

  /**
   * Restores a snapshot in chunks, through one reused buffer. If `like` is given, the stamps of later commands continue from that
   * driver's.
   */
  restore(bytes: Uint8Array, chunkBytes: number, like?: MachineDriver): void {
    const sink = this.machine.restore();
    const scratch = new Uint8Array(chunkBytes);
    for (let at = 0; at < bytes.length; at += chunkBytes) {
      const count = Math.min(chunkBytes, bytes.length - at);
      scratch.set(bytes.subarray(at, at + count));
      sink.write(scratch.subarray(0, count));
      scratch.fill(0xee);
    }
    sink.finish();
    if (like !== undefined) this.ordinal = like.ordinal;
  }
}

/**
 * Collects the reply and the events of one command. Contract violations are reported later, by `close`, because the state machine
 * could catch an error that is thrown here.
 */
class RecordingSink implements ApplySink {
  readonly awaited: boolean;
  readonly stream: string[] = [];
  private readonly eventData: (event: object) => object;
  private readonly broken: string[] = [];
  private replies = 0;
  private open = true;

  constructor(awaited: boolean, eventData: (event: object) => object) {
    this.awaited = awaited;
    this.eventData = eventData;
  }

  reply(result: Uint8Array): void {
    if (!this.open) throw new ConformanceFailure('reply was called after apply had returned; call it before');
    if (++this.replies > 1) this.broken.push('a command is answered at most once');
    this.stream.push(`reply ${fingerprint(result)}`);
    // The sink owns the bytes and may change them.
    result.fill(0xee);
  }

  emit(event: object): void {
    if (!this.open) throw new ConformanceFailure('emit was called after apply had returned; call it before');
    try {
      this.stream.push(`event ${fingerprint(this.eventData(event))}`);
    } catch (error) {
      this.broken.push(`an event is plain data, or the subject's eventData converts it to plain data (${String(error)})`);
    }
  }

  close(): void {
    this.open = false;
    expectEqual(this.broken, [], 'replies and events follow the contract');
  }
}

/** Reads a snapshot to its end and closes it. */
export function readAll(reader: SnapshotReader, maxBytes: number): Uint8Array {
  const bytes: number[] = [];
  for (let chunk = reader.next(maxBytes); chunk !== undefined; chunk = reader.next(maxBytes)) take(bytes, chunk, maxBytes);
  expectThat(reader.next(maxBytes) === undefined, 'a snapshot reader keeps returning undefined after its last chunk');
  reader.close();
  return Uint8Array.from(bytes);
}

/** Checks a chunk of a snapshot and appends it. */
export function take(bytes: number[], chunk: Uint8Array, maxBytes: number): void {
  expectThat(chunk.length > 0, 'a snapshot chunk is never empty');
  expectThat(
    chunk.length <= maxBytes,
    `a snapshot chunk has at most the requested size (${chunk.length} bytes, requested ${maxBytes})`,
  );
  for (const byte of chunk) bytes.push(byte);
}

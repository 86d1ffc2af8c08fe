import { encodeText, isFailure } from '@quorate/interface';
import type { Checkpoint, CheckpointExport, DurableState, Failure } from '@quorate/interface';
import { expectEqual, expectPresent, expectThat, unmet } from '../expectation.ts';
import { MachineDriver, readAll } from '../state-machine/machine-driver.ts';
import type { Outcome } from '../state-machine/machine-driver.ts';
import type { DurableHarness, DurableSubject } from './durable-subject.ts';

/** A checkpoint, and what the state was at its call. */
export interface Saved extends Checkpoint {
  readonly head: Uint8Array;
  readonly answers: readonly string[];
  readonly ordinal: number;
}

/** An exported checkpoint. */
export interface Image extends Saved {
  readonly content: Uint8Array;
}

/** A call is crashed at its first so many moments, and then at ever fewer. */
const denseCrashes = 16;

/** Runs a state machine and its engine as a replica does. */
export class EngineDriver extends MachineDriver {
  readonly harness: DurableHarness;
  readonly durable: DurableState;
  /** Violations inside callbacks, where the engine could catch an exception. */
  readonly broken: string[] = [];
  /** What `crash` has returned. */
  readonly crashed: DurableHarness[] = [];
  isOpen = false;
  private readonly crashOf: () => DurableHarness | undefined;
  private onMoment: ((isCallback: boolean) => void) | undefined;
  private readonly commands: readonly Uint8Array[];
  private readonly key: string;
  private onPressure = (): void => {};

  constructor(subject: DurableSubject, harness: DurableHarness, key: string) {
    super({ ...subject, create: () => harness.create(), malformed: [] });
    this.harness = harness;
    this.crashOf = () => subject.crash?.(harness);
    this.durable = expectPresent(this.machine.durable, 'the state machine has durable; without it, use stateMachineSuite');
    this.commands = subject.commands;
    this.key = key;
  }

  /** Opens the engine, which must have this checkpoint or this result. */
  async open(expected: Saved | 'empty' | 'unknown'): Promise<this> {
    const head = await this.openHead();
    this.ordinal = typeof expected === 'string' ? 0 : expected.ordinal;
    if (typeof expected === 'string') expectEqual(head, expected, 'open reports an engine without a checkpoint');
    else {
      expectEqual(head, expected.head, 'open returns the head of the last checkpoint');
      expectEqual(this.answers(), expected.answers, 'the state after open is that of the last checkpoint');
    }
    return this;
  }

  /** Opens an engine that has crashed during the checkpoint `next`, and must have all of that or all of `old`. */
  async openEither(old: Saved | 'empty', next: Saved, empty: readonly string[]): Promise<this> {
    const head = await this.openHead();
    const found = typeof head !== 'string' && head.join() === next.head.join() ? next : old;
    expectEqual(head, found === 'empty' ? found : found.head, 'open after a crash returns the old head or the new one');
    const answers = found === 'empty' ? empty : found.answers;
    expectEqual(this.answers(), answers, 'a head is committed together with its state');
    this.ordinal = found === 'empty' ? 0 : found.ordinal;
    return this;
  }

  /** Returns the storage as a crash at this instant would leave it. */
  crash(): DurableHarness {
    const harness = expectPresent(this.crashOf(), 'crash returns a harness');
    this.crashed.push(harness);
    return harness;
  }

  /** Makes one call, and returns what crashes would have left before and during it, and as it called back. */
  async crashing<T>(run: () => Promise<T>): Promise<{ result: T; during: DurableHarness[]; atCallback: DurableHarness }> {
    const during = [this.crash()];
    let moments = 0;
    let atCallback: DurableHarness | undefined;
    this.onMoment = (isCallback) => {
      if (atCallback !== undefined) return;
      try {
        if (isCallback) atCallback = this.crash();
        else if (++moments <= denseCrashes || (moments & (moments - 1)) === 0) during.push(this.crash());
      } catch (error) {
        this.broken.push(`crash does not throw (${String(error)})`);
      }
    };
    this.harness.onWrite = () => this.onMoment?.(false);
    try {
      const result = await run();
      return { result, during, atCallback: expectPresent<DurableHarness>(atCallback, this.broken.join()) };
    } finally {
      this.onMoment = this.harness.onWrite = undefined;
    }
  }

  async close(): Promise<void> {
    this.isOpen = false;
    await this.call('close', (done) => this.durable.close(done));
  }

  async reopen(expected: Saved | 'empty'): Promise<void> {
    await this.close();
    await this.open(expected);
  }

  async clear(key: string): Promise<void> {
    await this.call('clear', (done) => this.durable.clear(key, done));
  }

  /** Applies the subject's next commands, until this share of them is applied. */
  advance(share: number): Outcome[] {
    const outcomes = this.applyAll(this.commands.slice(this.ordinal, Math.floor(this.commands.length * share)));
    expectThat(!outcomes.some(({ threw }) => threw), 'apply does not throw for a valid command');
    return outcomes;
  }

  async checkpoint(head: Uint8Array = encodeText(`head ${this.ordinal}`)): Promise<Saved> {
    const state = { head, answers: this.answers(), ordinal: this.ordinal };
    return { ...(await this.call<Checkpoint>('checkpoint', (done) => this.durable.checkpoint(head.slice(), done))), ...state };
  }

  /** Runs `use` while the last checkpoint is pinned. */
  async pinned<T>(use: (exported: CheckpointExport) => T | Promise<T>): Promise<T> {
    const exported = await this.call<CheckpointExport>('export', (done) => this.durable.export(done));
    try {
      return await use(exported);
    } finally {
      exported.close();
    }
  }

  /** Exports the last checkpoint, which is `saved`. */
  async image(saved: Saved): Promise<Image> {
    const content = await this.pinned((exported) => readAll(exported.snapshot(), 65_536));
    expectEqual(content.length, saved.bytes, 'an export has the size that its checkpoint gave');
    return { ...saved, content };
  }

  /** Writes this share of a snapshot through one reused buffer, and returns the function that finishes the restore. */
  async feed({ content, version, answers, ordinal }: Image, share = 1, chunkBytes = 100): Promise<() => void> {
    const sink = this.machine.restore(version ?? this.machine.version);
    const bytes = content.subarray(0, Math.floor(content.length * share));
    const scratch = new Uint8Array(chunkBytes);
    for (let at = 0; at < bytes.length; at += chunkBytes) {
      await this.pressureBelow(2, 'during a restore');
      const chunk = bytes.subarray(at, at + chunkBytes);
      scratch.set(chunk);
      sink.write(scratch.subarray(0, chunk.length));
      scratch.fill(0xee);
    }
    return () => {
      sink.finish();
      this.ordinal = ordinal;
      expectEqual(this.answers(), answers, 'a restored state is that of the exported checkpoint');
    };
  }

  /** Like an idle replica, it looks again only after `onPressure`. */
  async pressureBelow(limit: number, when: string): Promise<void> {
    while (!(this.durable.pressure() < limit)) {
      let isCalled = false;
      this.onPressure = () => void (isCalled = true);
      await this.harness.until(() => isCalled, `the pressure falls below ${limit} ${when}, and onPressure is called`);
    }
  }

  private async openHead(): Promise<Uint8Array | string> {
    const onFailure = ({ text }: Failure): void => void this.broken.push(`onFailure is not called (${text})`);
    const head = await this.call<Uint8Array | string>('open', (done) =>
      this.durable.open({ key: this.key, onPressure: () => this.onPressure(), onFailure }, done),
    );
    this.isOpen = true;
    return head;
  }

  private async call<T>(method: string, run: (done: (result?: T | Failure) => void) => void): Promise<T> {
    const results: (T | Failure | undefined)[] = [];
    run((result) => {
      this.onMoment?.(true);
      if (results.push(result) > 1) this.broken.push(`${method} calls back once`);
    });
    // An engine may yield to promises between two writes, which is over before `until` looks again.
    for (let turns = 0; this.onMoment !== undefined && turns < 4; turns++) await Promise.resolve(this.onMoment(false));
    await this.harness.until(() => (this.onMoment?.(false), results.length > 0), `${method} calls back`);
    const [result] = results;
    if (isFailure(result)) throw unmet(`${method} succeeds (${result.code}: ${result.text})`);
    return result as T;
  }
}

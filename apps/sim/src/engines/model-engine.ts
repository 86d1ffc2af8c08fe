import type { Checkpoint, CheckpointExport, DurableContext, DurableState, Failure } from '@quorate/interface';
import type { Host, SnapshotReader, SnapshotSink, StateMachine } from '@quorate/interface';

/** The bytes of a snapshot, and the version of their format. */
export interface SavedState {
  readonly bytes: Uint8Array;
  readonly version: number;
}

/** What one commit stores. */
export interface Commit {
  readonly head: Uint8Array;
  readonly state: SavedState;
}

/** The machine that a {@link ModelEngine} runs on. */
export interface EngineSetting {
  readonly host: Pick<Host, 'at' | 'monotonicMs'>;
  readonly next: () => number;
  /** The longest delay of each half of an operation: before it takes effect, and before that is reported. */
  readonly delayMs: number;
  /** The number of unsaved commands at which the pressure is 1. */
  readonly capacity: number;
  read(key: string): Commit | 'empty' | 'unknown' | Failure;
  /** Replaces or deletes the data atomically and durably. */
  write(key: string, commit: Commit | undefined): void;
  /** Returns the failure of a commit, which may have taken effect or not. */
  fault(): Failure | undefined;
  /** The keys of the open engines of the process. */
  readonly openKeys: Set<string>;
  violate(text: string): void;
}

/** Makes a state machine in memory a durable one, in place, and checks that its replica keeps the rules of `DurableState`. */
export class ModelEngine implements DurableState {
  /** The last checkpoint. */
  stored: Commit | undefined;
  /** The state before the first command, which an engine without data returns to when it is opened again. */
  readonly pristine: SavedState;
  readonly machine: StateMachine;
  private readonly setting: EngineSetting;
  private readonly newSink: StateMachine['restore'];
  private context: DurableContext | undefined;
  private running: string | undefined;
  private version = 1;
  private unsaved = 0;
  /** The number of background writes, each of which raises the pressure to 2. */
  private stalls = 0;
  private isRestoring = false;
  private isExported = false;

  constructor(machine: StateMachine, setting: EngineSetting) {
    this.machine = machine;
    this.setting = setting;
    this.pristine = this.capture();
    this.newSink = machine.restore.bind(machine);
    const [apply, activated] = [machine.apply.bind(machine), machine.versionActivated?.bind(machine)];
    const changes: Partial<StateMachine> = {
      durable: this,
      apply: (command, stamp, out) => {
        this.demand(this.context !== undefined, 'applied a command while its engine was closed');
        this.demand(!this.isRestoring, 'applied a command during a restore');
        this.unsaved += 1;
        this.mayStall(0.01);
        apply(command, stamp, out);
      },
      restore: (version) => this.restore(version),
      versionActivated: (version) => {
        this.version = version;
        activated?.(version);
      },
    };
    Object.assign(machine, changes);
  }

  open(context: DurableContext, done: Parameters<DurableState['open']>[1]): void {
    const { setting } = this;
    this.demand(!setting.openKeys.has(context.key), `opened the engine ${context.key} twice`);
    setting.openKeys.add(context.key);
    this.run('open', done, () => {
      const found = setting.read(context.key);
      if (typeof found === 'object' && !('head' in found)) {
        setting.openKeys.delete(context.key);
        return found;
      }
      this.context = context;
      this.stored = typeof found === 'string' ? undefined : found;
      this.load(this.pinned());
      return typeof found === 'string' ? found : found.head;
    });
  }

  pressure(): number {
    return this.unsaved / this.setting.capacity + 2 * this.stalls;
  }

  checkpoint(head: Uint8Array, done: (checkpoint: Checkpoint | Failure) => void): void {
    this.demand(!this.isRestoring, 'took a checkpoint during a restore');
    const { unsaved } = this;
    const state = this.capture();
    const finish = (failure: Failure | undefined): void => {
      if (failure === undefined) this.unsaved -= unsaved;
      done(failure ?? { bytes: state.bytes.length, version: state.version });
    };
    this.run('checkpoint', finish, () => {
      const failure = this.setting.fault();
      if (failure === undefined || this.setting.next() < 0.5) this.write((this.stored = { head: head.slice(), state }));
      return failure;
    });
  }

  export(done: (exported: CheckpointExport | Failure) => void): void {
    this.demand(!this.isExported && !this.isRestoring, 'began an export during another one, or during a restore');
    this.demand(this.stored !== undefined, 'exported an engine that has no checkpoint');
    this.isExported = true;
    const state = this.pinned();
    const readers = new Set<SnapshotReader>();
    let isOpen = true;
    const snapshot = (): SnapshotReader => {
      this.demand(isOpen, 'asked a closed export for a reader');
      let offset = 0;
      const reader: SnapshotReader = {
        version: state.version,
        next: (maxBytes) => {
          this.demand(readers.has(reader), 'used a closed reader');
          const bytes = Math.ceil((1 - this.setting.next()) * Math.min(maxBytes, 2048));
          return offset < state.bytes.length ? state.bytes.subarray(offset, (offset += bytes)) : undefined;
        },
        close: () => void readers.delete(reader),
      };
      readers.add(reader);
      return reader;
    };
    const close = (): void => {
      this.demand(isOpen && readers.size === 0, 'closed an export twice, or before its readers');
      this.isExported = isOpen = false;
    };
    this.run('export', done, () => ({ snapshot, close }));
  }

  close(done: (failure?: Failure) => void): void {
    this.demand(!this.isExported, 'closed its engine during an export');
    this.run('close', done, () => {
      this.setting.openKeys.delete(this.context?.key ?? '');
      this.context = undefined;
      this.isRestoring = false;
      return undefined;
    });
  }

  clear(key: string, done: (failure?: Failure) => void): void {
    this.demand(!this.setting.openKeys.has(key), `cleared the engine ${key} while it was open`);
    this.run('clear', done, () => {
      this.setting.write(key, undefined);
      return undefined;
    });
  }

  pinned(): SavedState {
    return this.stored?.state ?? this.pristine;
  }

  write(commit: Commit): void {
    this.setting.write(this.context?.key ?? '', commit);
  }

  /** Returns the state as it is now. */
  capture(): SavedState {
    const reader = this.machine.snapshot(this.version);
    const chunks: Uint8Array[] = [];
    for (let chunk = reader.next(65_536); chunk !== undefined; chunk = reader.next(65_536)) chunks.push(Uint8Array.from(chunk));
    reader.close();
    const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
    chunks.reduce((offset, chunk) => (bytes.set(chunk, offset), offset + chunk.length), 0);
    return { bytes, version: reader.version ?? this.machine.version };
  }

  load({ bytes, version }: SavedState): void {
    const sink = this.newSink(version);
    sink.write(bytes);
    sink.finish();
    this.unsaved = 0;
  }

  /** Runs `task` after a random delay, which may be none. A crash meanwhile cancels it. */
  private later(task: () => void): void {
    const { host, next, delayMs } = this.setting;
    if (next() < 0.2) task();
    else host.at(host.monotonicMs() + next() * next() * delayMs, task);
  }

  private restore(version: number | undefined): SnapshotSink {
    this.demand(this.context !== undefined && this.running === undefined, 'began a restore while its engine was closed or busy');
    this.demand(!this.isExported, 'began a restore during an export');
    this.isRestoring = true;
    this.mayStall(0.5);
    const sink = this.newSink(version);
    return {
      write: (chunk) => {
        this.mayStall(0.3);
        sink.write(chunk);
      },
      finish: () => {
        sink.finish();
        this.isRestoring = false;
        this.unsaved = 0;
      },
    };
  }

  private mayStall(probability: number): void {
    const { host, next, delayMs } = this.setting;
    if (next() >= probability) return;
    this.stalls += 1;
    host.at(host.monotonicMs() + next() * delayMs, () => {
      this.stalls -= 1;
      this.context?.onPressure();
    });
  }

  private run<T>(call: string, done: (result: T) => void, effect: () => T): void {
    this.demand(this.running === undefined, `called ${call} during ${this.running}`);
    const needsOpen = call !== 'open' && call !== 'clear';
    this.demand(
      needsOpen === (this.context !== undefined),
      `called ${call} while its engine was ${needsOpen ? 'closed' : 'open'}`,
    );
    this.running = call;
    this.later(() => {
      const result = effect();
      this.later(() => {
        this.running = undefined;
        done(result);
      });
    });
  }

  private demand(isKept: boolean, text: string): void {
    if (!isKept) this.setting.violate(text);
  }
}

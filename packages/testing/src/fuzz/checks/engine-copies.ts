import { argumentError, encodeText, isBytes, isFailure } from '@quorate/interface';
import type { Checkpoint, CheckpointExport, DurableState, Failure, SnapshotReader, StateMachine } from '@quorate/interface';
import { createFor } from '../../engines/machine-factory.ts';
import type { StateMachineFactory } from '../../engines/machine-factory.ts';
import { overlaid } from '../../engines/overlaid.ts';

const key = 'member';
const head = encodeText('fuzz');

/**
 * Runs state machines with `durable` as ones that start empty, because the simulator wipes and rewinds disks, which a real engine cannot
 * follow. A snapshot is the export of a checkpoint. A restore ends with a checkpoint and a restart of the engine.
 */
export class EngineCopies {
  private readonly factory: StateMachineFactory;
  private readonly copies = new Map<string, StateMachine>();

  /** Throws `E_USAGE` for an engine that `fuzz` cannot run. */
  constructor(factory: StateMachineFactory) {
    this.factory = factory;
    try {
      // This calls every method. n2 finds the checkpoint of n1 if they share their storage.
      for (const name of ['n1', 'n1', 'n2']) this.create(name).snapshot();
    } finally {
      this.release();
    }
  }

  /** Returns an empty state machine, in place of the last one with this name. */
  create(name: string): StateMachine {
    this.release([name]);
    let machine = this.open(name, 'empty');
    return overlaid(() => machine, {
      durable: undefined,
      snapshot: () => exportOf(engineOf(machine)),
      restore: (version) => {
        const sink = machine.restore(version);
        return {
          write: (chunk) => sink.write(chunk),
          finish: () => {
            sink.finish();
            const engine = engineOf(machine);
            now(engine, 'checkpoint', (done) => engine.checkpoint(head.slice(), done));
            now(engine, 'close', (done) => engine.close(done));
            machine = this.open(name, 'stored');
          },
        };
      },
    });
  }

  /** Closes engines, and deletes their data. */
  release(names: readonly string[] = [...this.copies.keys()]): void {
    for (const name of names) {
      const engine = this.copies.get(name)?.durable;
      this.copies.delete(name);
      if (engine === undefined || abandoned.has(engine)) continue;
      now(engine, 'close', (done) => engine.close(done));
      now(engine, 'clear', (done) => engine.clear(key, done));
    }
  }

  private open(name: string, expected: 'empty' | 'stored'): StateMachine {
    this.copies.delete(name);
    const machine = createFor(this.factory, name);
    const engine = engineOf(machine);
    const found = now(engine, 'open', (done) => engine.open({ key, onPressure() {}, onFailure: raise }, done));
    if ((isBytes(found) ? 'stored' : found) === expected) {
      this.copies.set(name, machine);
      return machine;
    }
    now(engine, 'close', (done) => engine.close(done));
    const advice = 'Give each name its own path in a new temporary directory, as in ({ name }) => create(join(directory, name)).';
    throw argumentError(`the engine of ${name} ${expected === 'empty' ? 'is not empty' : 'has lost its checkpoint'}. ${advice}`);
  }
}

/** The engines that did not call back at once. They are closed when they do. */
const abandoned = new WeakSet<DurableState>();

function engineOf({ durable }: StateMachine): DurableState {
  if (durable === undefined) throw argumentError('stateMachine must return a state machine with durable always, or never.');
  return durable;
}

function raise({ code, text }: Failure): never {
  throw new Error(`${code}: ${text}`);
}

function now<T>(engine: DurableState, method: string, run: (done: (result?: T | Failure) => void) => void): T {
  const results: (T | Failure | undefined)[] = [];
  run((result) => {
    results.push(result);
    if (!abandoned.has(engine) || method === 'close' || method === 'clear' || isFailure(result)) return;
    if (method === 'export') (result as CheckpointExport).close();
    engine.close((problem) => problem && raise(problem));
  });
  const [result] = results;
  if (results.length > 0) return isFailure(result) ? raise(result) : (result as T);
  abandoned.add(engine);
  const advice = 'Test this engine with testCluster, and with durableSuite of @quorate/conformance/durable.';
  throw argumentError(`fuzz cannot wait for real time, but durable.${method} did not call back before it returned. ${advice}`);
}

/** Reads the export at once, because only one may be open. */
function exportOf(engine: DurableState): SnapshotReader {
  const { bytes, version } = now<Checkpoint>(engine, 'checkpoint', (done) => engine.checkpoint(head.slice(), done));
  const exported = now<CheckpointExport>(engine, 'export', (done) => engine.export(done));
  const reader = exported.snapshot();
  const content = new Uint8Array(bytes);
  let size = 0;
  for (let chunk = reader.next(65_536); chunk !== undefined; chunk = reader.next(65_536))
    if ((size += chunk.length) <= bytes) content.set(chunk, size - chunk.length);
  reader.close();
  exported.close();
  if (size !== bytes) throw new Error(`an export has ${size} bytes, but its checkpoint gave ${bytes}`);
  let offset = 0;
  return {
    next: (maxBytes) => (offset < bytes ? content.subarray(offset, (offset += maxBytes)) : undefined),
    close() {},
    ...(version !== undefined && { version }),
  };
}

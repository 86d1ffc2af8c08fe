import { isFailure } from '@quorate/interface';
import type { CheckpointExport, Failure } from '@quorate/interface';
import { VirtualTime } from '@quorate/simulator';
import { ModelDisk } from '../../../../apps/sim/src/engines/model-disk.ts';
import { DurablePartition } from '../../src/engine/durable-partition.ts';
import { RecordStore } from '../../src/engine/record-store.ts';
import { bytesIn, store as kind, TestPartition } from './machine.ts';

export { ModelDisk };

/** A process with a store, in a time of its own. Dropping it is a crash. Each read takes `readMs`. */
export class TestStore {
  readonly time = new VirtualTime();
  readonly failures: Failure[] = [];
  readonly disk: ModelDisk;
  readonly store: RecordStore;

  constructor({ disk = new ModelDisk(), budget = 4096, draw = 0.3, readMs = 0 } = {}) {
    const { time } = this;
    let spentMs = 0;
    const host = {
      monotonicMs: () => time.nowMs + spentMs,
      at: (atMs: number, run: () => void) => time.at(atMs - spentMs, run),
      endOfTurn: (run: () => void) => void time.at(time.nowMs, run),
    };
    disk.onAccess = () => void (spentMs += readMs);
    this.disk = disk;
    this.store = new RecordStore(
      disk.open(host, () => draw, 10),
      host,
      budget,
    );
  }

  /** Runs until nothing is left to do, or for so many events. */
  run(events = Number.POSITIVE_INFINITY): void {
    for (let left = events; left > 0 && this.time.step(Number.POSITIVE_INFINITY);) left -= 1;
  }

  call<Result>(begin: (done: (result: Result | Failure) => void) => void): Result {
    const results: (Result | Failure)[] = [];
    begin((result) => results.push(result));
    while (results.length === 0) if (!this.time.step(Number.POSITIVE_INFINITY)) throw new Error('the call has not ended');
    if (isFailure(results[0])) throw new Error(results[0].text);
    return results[0];
  }

  open(key = 'r1', onPressure = () => {}) {
    const machine = new DurablePartition(kind, true, this.store);
    const { durable } = machine;
    const context = { key, onPressure, onFailure: (failure: Failure) => void this.failures.push(failure) };
    const head = this.call<Uint8Array | 'empty'>((done) => durable.open(context, done));
    const checkpoint = (stored = Uint8Array.of(1)) => this.call<{ bytes: number }>((done) => durable.checkpoint(stored, done));
    const exported = (): Uint8Array => {
      const pin = this.call<CheckpointExport>((done) => durable.export(done));
      const bytes = bytesIn(pin.snapshot());
      pin.close();
      return bytes;
    };
    return Object.assign(new TestPartition({ isOpen: head === 'empty', machine }), { durable, head, checkpoint, exported });
  }
}

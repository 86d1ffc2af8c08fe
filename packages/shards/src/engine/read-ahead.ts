import { decodeLogEntry } from '../format/commands.ts';
import type { Command } from '../format/commands.ts';
import { nameOf } from '../format/fields.ts';
import { covers } from '../keys.ts';
import type { Key } from '../keys.ts';
import { maxSteps } from '../limits.ts';
import type { DiskRecords } from './disk-records.ts';
import type { DurablePartition } from './durable-partition.ts';

/** So many records may be read without a look at the clock. */
export const fewKeys = 4;
/** What was read ahead is kept at least this long for the step that has asked for it. */
const keepMs = 1000;

/** Reads what a large command needs over several turns, so that running it does not wait for the disk. */
export class ReadAhead {
  private readonly machine: DurablePartition;
  /** A leader loads for one command of its own, and for one that was forwarded. */
  private trials: { readonly buffer: unknown; readonly byteOffset: number; readonly step: () => boolean }[] = [];
  private isStale: () => boolean = () => true;

  constructor(machine: DurablePartition) {
    this.machine = machine;
  }

  private get records(): DiskRecords {
    return this.machine.state.records as DiskRecords;
  }

  /** Returns a step to repeat until it returns true, or undefined if the command reads little. `applied` must follow the former. */
  forCommand(command: Command): (() => boolean) | undefined {
    const { state } = this.machine;
    if (command.do === 'release') {
      const { closing } = state;
      return closing?.to === command.to && closing.start <= command.start ? () => this.top(command.start, Infinity) : undefined;
    }
    if (command.do === 'adopt') {
      // A partition has no records outside its range.
      for (const [key] of command.entries) if (!covers(state, key, false)) this.records.loaded.set(key, null);
      return () => true;
    }
    const held = command.do === 'commit' ? state.transactions.get(nameOf(command.id))?.writes : undefined;
    const items = 'steps' in command ? command.steps : (held ?? []);
    return items.length > fewKeys ? this.forKeys(items) : undefined;
  }

  applied(): void {
    const { loaded } = this.records;
    if (this.trials.length === 0 || loaded.size > 4 * maxSteps) loaded.clear();
  }

  /** Implements `DurableState.preload`. */
  forTrial(entry: Uint8Array): boolean {
    const { buffer, byteOffset } = entry;
    let trial = this.trials.find((known) => known.buffer === buffer && known.byteOffset === byteOffset);
    if (trial === undefined) {
      const { command } = decodeLogEntry(entry);
      const steps = 'steps' in command ? command.steps : [];
      if (steps.length <= fewKeys) {
        for (const { key } of steps) this.records.get(key);
        return true;
      }
      trial = { buffer, byteOffset, step: this.forKeys(steps) };
      this.trials = [...this.trials.slice(-1), trial];
    }
    if (!trial.step()) return false;
    this.trials = this.trials.filter((other) => other !== trial);
    return true;
  }

  /** Implements `PartitionMachine.loadTop`. */
  top(lowest: Key, maxBytes: number): boolean {
    this.touch();
    return this.records.loadTop(lowest, maxBytes, this.machine.state.end);
  }

  /** Frees what nobody has come for, such as the records of a leader that was deposed. Must be called between commands. */
  trim(): void {
    if (!this.isStale()) return;
    [this.trials, this.records.top] = [[], undefined];
    this.records.loaded.clear();
  }

  private forKeys(items: readonly { readonly key: Key }[]): () => boolean {
    const rest = items.values();
    return () => {
      const { records } = this;
      const isOver = records.generation.store.timer();
      this.touch();
      for (let item = rest.next(); item.done !== true; item = rest.next()) {
        records.loaded.set(item.value.key, records.get(item.value.key) ?? null);
        if (isOver()) return false;
      }
      return true;
    };
  }

  private touch(): void {
    this.isStale = this.records.generation.store.timer(keepMs);
  }
}

import { CompactionRequest } from '@quorate/codec-protobuf/etcd';
import type { Stamp } from '@quorate/interface';
import { Method } from '@quorate/kv/state-machine';
import { kvRevisions } from '@quorate/linearizability';
import type { KnownOutcome, KnownOutcomes, KvChange, KvInput, KvOutput, Operation, Revisioned } from '@quorate/linearizability';
import type { LeaseReplay } from './lease-replay.ts';

type RevisionedOperation = Operation<KvInput, Revisioned<KvOutput>>;

/** All calls that sent the same command bytes, and the revisions at which that command was applied. */
interface Command {
  readonly input: KvInput;
  readonly revisions: Set<number>;
}

/**
 * Replays the applied commands on the checker's own model, without reading the store. This reveals the real outcome of operations
 * whose clients got no response, and the events that watchers must receive.
 */
export class AppliedLog {
  readonly changes: KvChange[] = [];
  revision = 1;
  /** The oldest revision that can still be watched. */
  firstWatchable = 0;
  private compacted = -1;
  private index = 0;
  private longestBytes = 0;
  private readonly leases: LeaseReplay;
  private readonly store = kvRevisions().open();
  private readonly byBytes = new Map<string, Command>();
  private readonly byInput = new Map<KvInput, Command>();
  /** The writes that attached keys to leases or ended leases, by revision. */
  private readonly ofLeases = new Map<number, KvInput>();

  constructor(leases: LeaseReplay) {
    this.leases = leases;
  }

  /** Records which operation the bytes of a command encode. */
  sent(bytes: Uint8Array, input: KvInput): void {
    const name = nameOf(bytes);
    const command = this.byBytes.get(name) ?? { input, revisions: new Set() };
    this.byBytes.set(name, command);
    this.byInput.set(input, command);
    this.longestBytes = Math.max(this.longestBytes, bytes.length);
  }

  /** Called whenever a member applies a command. Only the first call for each index has an effect. */
  delivered(bytes: Uint8Array, stamp: Stamp): void {
    if (stamp.index <= this.index) return;
    this.index = stamp.index;
    if (bytes[0] === Method.compact) return this.compact(bytes, stamp);
    // Skip the large commands of an overload: they change nothing, and are expensive to look up.
    const command = bytes.length > this.longestBytes ? undefined : this.byBytes.get(nameOf(bytes));
    const input = command?.input ?? this.leases.delivered(bytes, stamp);
    if (input === undefined) return;
    const changes = changesOf(input, this.store.execute(input, this.revision + 1), this.revision + 1);
    if (changes.length === 0) return;
    this.revision += 1;
    this.changes.push(...changes);
    if (command === undefined) this.ofLeases.set(this.revision, input);
    else command.revisions.add(this.revision);
  }

  /**
   * Adds the writes caused by leases to a history. Returns it together with the real outcome of each operation that got no
   * response.
   */
  complete(history: readonly RevisionedOperation[]): readonly [readonly RevisionedOperation[], KnownOutcomes<KvInput, KvOutput>] {
    const model = kvRevisions();
    const fates = new Map<RevisionedOperation, KnownOutcome>();
    // Equal commands are told apart by the revisions in the answers.
    for (const { input, output } of history)
      if (output !== undefined && model.writes(input, output.output)) this.byInput.get(input)?.revisions.delete(output.revision);
    for (const operation of history) {
      if (operation.output !== undefined) continue;
      const open = this.byInput.get(operation.input)?.revisions;
      const [revision] = open ?? [];
      if (revision !== undefined) open?.delete(revision);
      fates.set(operation, revision === undefined ? { type: 'never' } : { type: 'applied', revision });
    }
    const lastProcess = history.reduce((last, { process }) => Math.max(last, process), 0);
    const added = Array.from(this.ofLeases, ([revision, input]) => {
      const operation = { process: lastProcess + revision, call: 0, return: Infinity, input, output: undefined };
      fates.set(operation, { type: 'applied', revision });
      return operation;
    });
    return [[...added, ...history], fates];
  }

  private compact(bytes: Uint8Array, { version = 1 }: Stamp): void {
    const revision = CompactionRequest.decode(bytes.subarray(1))?.revision ?? -1;
    if (revision <= this.compacted || revision > this.revision) return;
    this.compacted = revision;
    this.firstWatchable = version > 1 ? revision : revision + 1;
  }
}

function changesOf(input: KvInput, output: KvOutput | undefined, revision: number): KvChange[] {
  if (input.op === 'txn') {
    if (output?.op !== 'txn') return [];
    const steps = output.succeeded ? input.success : input.failure;
    return steps.flatMap((step, i) => changesOf(step, output.results[i], revision));
  }
  if (input.op === 'get' || (output?.op === 'delete' && !output.deleted) || (output?.op === 'compare-and-set' && !output.swapped))
    return [];
  return [{ revision, key: input.key, value: input.op === 'delete' ? null : input.value }];
}

/** Longer commands differ within their first bytes, and would exceed the number of arguments that a call can have. */
const nameBytes = 4096;

// Converts bytes to a string, for use as a map key. Spreading the bytes as arguments would be several times slower.
function nameOf(bytes: Uint8Array): string {
  return Reflect.apply(String.fromCharCode, undefined, bytes.length > nameBytes ? bytes.subarray(0, nameBytes) : bytes) as string;
}

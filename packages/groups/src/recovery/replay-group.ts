import { crc32, failure, invariant, InvariantViolation, isFailure } from '@quorate/interface';
import type { CoreAbilities, Failure, Index, StateMachine } from '@quorate/interface';
import {
  committedUpTo,
  envelopeKinds,
  EnvelopeReader,
  Interpreter,
  ReplyCollector,
  SnapshotDecoder,
} from '@quorate/replica/internal';
import type { StartingHead } from '@quorate/replica/internal';
import { thrown, waitFor } from './coroutine.ts';
import type { Coroutine } from './coroutine.ts';
import { mergeLogs, readLog } from './stored-log.ts';
import type { StoredLog, StoredReplica } from './stored-log.ts';

/** What {@link replayGroup} needs besides the replicas. */
export interface ReplayOptions {
  /** What the replicas' core declares, if that is known. */
  readonly abilities: Pick<CoreAbilities, 'outOfOrderChoice'> | undefined;
  /** It keeps its state in memory, even if that comes from a replica's engine. */
  readonly machine: StateMachine;
  readonly warn: (text: string) => void;
  /** Called once the machine has its snapshot, if there is one, with the commands that it covers and that a log still has. */
  readonly onRestored?: (retained: readonly Uint8Array[]) => void;
}

/** How far a replay has come. */
export interface Replay {
  /** The wall-clock time of the last command, or 0. */
  readonly wallMs: number;
  /** The applied commands that no replica knows to be committed. */
  readonly unconfirmed: number;
}

/** The index of a snapshot or checkpoint, and the replica's part of it. Without one, the index is 0. */
type Start = Pick<StartingHead, 'index'> & Partial<Pick<StartingHead, 'state'>>;

/** A log, with the checkpoint of its engine if that can be used. */
type Survivor = StoredLog & { readonly head?: StartingHead };

const readBytes = 1024 * 1024;

/**
 * Brings a new state machine as far as the stopped replicas of a group can: from the newest snapshot or checkpoint up to the first entry that all of them
 * lack. What follows such a hole may depend on it. Throws `E_VERSION` if the machine or this release is too old.
 */
export function* replayGroup(replicas: readonly StoredReplica[], options: ReplayOptions): Coroutine<Replay> {
  const { machine, warn } = options;
  invariant(machine.durable === undefined, 'a replay must not write to an engine');
  const logs: Survivor[] = [];
  for (const replica of replicas) logs.push(yield* withCheckpoint(yield* readLog(replica, warn), warn));
  const entryAt = mergeLogs(logs, options.abilities?.outOfOrderChoice, warn);
  const start = yield* restoreNewest(logs, options);
  const reader = new EnvelopeReader();
  const isCommand = (envelope: Uint8Array | undefined): boolean => envelope !== undefined && reader.read(envelope) === 'ok';
  const retained: Uint8Array[] = [];
  for (let { index } = start, entry = entryAt(index); entry !== undefined; entry = entryAt(--index))
    if (isCommand(entry.envelope) && reader.kind === envelopeKinds.command) retained.push(reader.command());
  options.onRestored?.(retained.toReversed());

  const committed = Math.max(...logs.map(({ recovered }) => recovered.commit));
  const interpreter = new Interpreter({ versionInForce: 1 }, machine);
  if (start.state !== undefined) interpreter.restore(start.state);
  let [index, unconfirmed] = [start.index + 1, 0];
  for (let entry = entryAt(index); entry !== undefined; entry = entryAt(++index)) {
    const { ordinal } = interpreter;
    try {
      if (entry.envelope !== undefined) applyEntry(interpreter, machine, entry.envelope, index);
    } catch (error) {
      // If slots are decided singly, a survivor may have a value that was not chosen. What follows can lack its precondition, as after a hole.
      if (index <= committed || !(error instanceof InvariantViolation)) throw error;
      break;
    }
    if (index > committed) unconfirmed += interpreter.ordinal - ordinal;
  }
  const last: Index = Math.max(committed, ...logs.map(({ recovered }) => recovered.runs.at(-1)?.to ?? 0));
  if (index <= last) warn(`entry ${index} is missing or does not fit, so the entries up to ${last} were left out`);
  return { wallMs: interpreter.wallMs, unconfirmed };
}

function applyEntry(interpreter: Interpreter, machine: StateMachine, envelope: Uint8Array, index: Index): void {
  const verdict = interpreter.begin(envelope, 0, envelope.length, index);
  if (verdict === 'newer-release') throw tooOld('an entry was written by a newer release');
  if (verdict === 'newer-machine' || verdict === 'version-activated') activate(machine, interpreter.reader.number);
  if (verdict !== 'run') return;
  const collector = new ReplyCollector();
  collector.begin(interpreter.storesReply);
  machine.apply(interpreter.reader.command(), interpreter.stampAt(index), collector);
  while (collector.step?.() === false);
  interpreter.finish(collector.result ?? new Uint8Array(0));
}

function activate(machine: StateMachine, version: number): void {
  if (version > machine.version) throw tooOld(`the data needs version ${version} of ${machine.name}, not ${machine.version}`);
  machine.versionActivated?.(version);
}

function* withCheckpoint(log: StoredLog, warn: ReplayOptions['warn']): Coroutine<Survivor> {
  const head = log.engine && (yield* log.engine.head(log));
  if (head === undefined) return log;
  if (!isFailure(head)) return { ...log, head, recovered: committedUpTo(log.recovered, head.index) };
  if (head.code === 'E_VERSION') throw tooOld(`the engine of ${log.node} was written by a newer program`);
  warn(unusable(log.node, head));
  return log;
}

function unusable(node: string, { code, text }: Failure): string {
  return `${node} has an engine that cannot be used (${code}). Keep it as it is. A start would say: "${text}"`;
}

function* restoreNewest(logs: readonly Survivor[], { machine, warn }: ReplayOptions): Coroutine<Start> {
  const indexOf = ({ recovered, head }: Survivor): Index => (head ?? recovered.snapshot)?.index ?? 0;
  for (const { node, snapshots, recovered, head, engine } of logs.toSorted((a, b) => indexOf(b) - indexOf(a))) {
    if (head !== undefined && engine !== undefined) {
      const problem = yield* engine.copyTo(machine);
      if (problem === undefined) {
        activate(machine, head.state.version);
        return head;
      }
      warn(unusable(node, problem));
      continue;
    }
    const meta = recovered.snapshot;
    if (meta === undefined) break;
    const chunks: Uint8Array[] = [];
    const decoder = new SnapshotDecoder(crc32, (chunk) => void chunks.push(chunk.slice()));
    for (let offset = 0; ;) {
      const chunk = yield* waitFor<Uint8Array | Failure>((done) => snapshots.read(meta.id, offset, readBytes, done));
      if (isFailure(chunk) || chunk.length === 0 || !decoder.write(chunk)) break;
      offset += chunk.length;
    }
    if (decoder.state === undefined || !decoder.finish()) {
      warn(`${node} has a snapshot that cannot be read`);
      continue;
    }
    activate(machine, decoder.state.version);
    const sink = machine.restore(meta.version);
    for (const chunk of chunks) sink.write(chunk);
    sink.finish();
    return { index: meta.index, state: decoder.state };
  }
  return { index: 0 };
}

function tooOld(cause: string): Error {
  return thrown(failure('E_VERSION', `${cause}. Salvage with the newest program that the nodes have run.`, 78));
}

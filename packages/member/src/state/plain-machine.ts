// A plain state: JSON data that a program's functions change. This file turns a definition into a state machine.
//
// The functions are either commands or mutations. Every member runs a command, on the state itself (run-command.ts). Only the leader runs a
// mutation, on a draft, and the log holds a patch with what it wrote (mutations/). Every plain state can apply both kinds of entry, so a
// program can move from one kind to the other in a rolling deploy.
//
// Programs change, and their data stays. A state with mutations remembers which fields its programs have had, so that a field which is new
// in `initial` gets its default, and one that was deleted does not (shape/). Any other change of shape needs a version. Before the leader
// activates one, every member tries `upgrade` on a copy (upgrades/try-upgrade.ts). At the activation, a state that patches change is upgraded
// as a copy too, in steps, and the copy replaces it at once (upgrades/upgraded-tree.ts). Commands may rely on the identity of their objects,
// so their state is upgraded in place.
//
// Three invariants hold. Members that have applied the same entries have the same JSON. A stored entry keeps the meaning that it had in the
// release that wrote it (deploys/state-rules.ts). Reads, snapshots and hashes see the state between two entries, never within one.
//
// When versions are tried and activated, and when new fields are stored, is up to the replica. It reaches this state machine through the
// `Application` that deploys/plain-deploys.ts builds. The limits of heap and stack are in memory/.

import { ConsensusError, crc32, decodeText, encodeText } from '@quorate/interface';
import type { AnswerReader, SnapshotReader, SnapshotSink, Stamp, StateMachine } from '@quorate/interface';
import type { Shape } from '@quorate/replica/internal';
import { plainDeploys, type PlainDeploys } from './deploys/plain-deploys.ts';
import { CurrentState } from './current-state.ts';
import { commandSnapshot } from './command-snapshot.ts';
import { type Note, readNote } from './deploys/snapshot-note.ts';
import { checkState, jsonOf, textOf } from './plain-values.ts';
import { joined } from './joined.ts';
import { PatchedState } from './mutations/patched-state.ts';
import { isPatch } from './mutations/patches/patch-format.ts';
import { plainHash } from './plain-hash.ts';
import type { StateDefinition } from './state-definition.ts';
import { plainGuards } from './memory/plain-guards.ts';
import { PlainReads, readKind } from '../queries/plain-reads.ts';
import { EarlyChecks } from './early-checks.ts';
import { isPreludeCommand } from './shape/prelude.ts';
import { viewOfWhole } from './shape/whole-reads.ts';
import { readOnly } from './read-only.ts';
import { running } from './run-command.ts';
import { Timers } from './timers.ts';

export { decodeReply } from './answers.ts';
export type { PlainEvent } from './run-command.ts';

/** The state machine for a {@link StateDefinition}. `state()` returns the live state with the defaults of new fields, which callers must not change. */
export interface PlainMachine<State> extends StateMachine {
  state(): State;
  /** Tells the replica which reads may take long, so that it paces them. */
  readonly readKind?: (request: Uint8Array) => 'query' | 'state' | undefined;
  /**
   * Takes over the name of existing data, whose initial state may differ in its key order, and with mutations in any way.
   * Returns false if the data belongs to another state. Call it before the state machine is used.
   */
  readonly adoptName: (stored: string) => boolean;
  /** Returns the state in another replica's answer to {@link wholeState}, as this program sees it. */
  readonly stateIn: (answer: Uint8Array) => State;
}

/** The read request that fetches the whole state. */
export const wholeState: Uint8Array = encodeText('state');

/** Creates a state machine that keeps its state as an object, and writes it as JSON for snapshots. */
export function plainMachine<State extends object, Command, Reply, Event extends object = object>(
  definition: StateDefinition<State, Command, Reply, Event>,
): PlainMachine<State> {
  const onChange = (): void => {
    reads.changed();
    timers?.changed();
  };
  const current: CurrentState<State> = new CurrentState(definition, { rules: () => rules, onChange });
  const { shape } = current;
  const early = new EarlyChecks();
  const timers: Timers<State> | undefined =
    Object.keys(definition.timers ?? {}).length === 0
      ? undefined
      : new Timers(definition.timers ?? {}, {
          state: () => readOnly(view(), machine),
          wallMs: (): number => time().wallMs,
          warn: (text) => shape.context?.warn(text),
        });
  const patches = new PatchedState(timers === undefined ? definition : neverEarly(definition, timers), current, {
    onBug: (command, what): void => checks.mutationThrew(command, what),
    timed: (command, run): Uint8Array => timed('mutation', checks.nameOf(command), run),
  });
  const { rules, checks, timed, time, hooks }: PlainDeploys = plainDeploys(definition, current, patches, timers);
  const run = running(definition, { rules, checks, timed, early });

  const view = (): State => {
    if (patches.failure !== undefined) throw new ConsensusError('E_NOT_READY', patches.failure, 'not-applied');
    return shape.view(current.state);
  };
  const text = (): Uint8Array => encodeText(shape.noteForRead(view()) + stateJson(view()));
  const versioned = () => [view(), { version: shape.version, ...time() }] as const;
  const reads = new PlainReads<State>(definition.queries, { current: versioned, text, describe: textOf, timed, patches, shape });

  const upgrade = (version: number): void => {
    if (current.version >= version) return;
    current.changed();
    patches.upgrade(version, () => current.migrate(version));
    current.version = version;
  };

  const machine: PlainMachine<State> = {
    get name() {
      return shape.name;
    },
    adoptName: (stored) => current.adoptName(stored),
    stateIn: (answer) => viewOfWhole(decodeText(answer) ?? '', definition, shape.initialVersion) as State,
    versionActivated: upgrade,
    compareStates: definition.compareStates ?? true,
    usesTime: definition.usesTime,
    stateHashInSteps: () => plainHash(current.state),
    version: definition.version ?? 1,
    state: view,
    ...hooks,
    ...guarding(definition, () => current.state, { rules, checks, patches, shape }, timers),
    ...(timers && { duties: (tenure) => timers.duties(tenure) }),
    apply(command, stamp, out) {
      upgrade(stamp.version ?? 1);
      current.changed();
      if (isPatch(command)) return patches.apply(command, stamp, out);
      if (shape.isBlank) current.leaveBlank();
      shape.beforeCommand(stamp.index);
      patches.leave('commands');
      patches.hasRunCommands = true;
      return run(current.state, command, stamp, out);
    },
    ...reading(reads),
    stateHash: () => crc32(encodeText(stateJson(current.state)), 0),
    ...snapshotting(current, { patches, rules, early }),
  };
  return machine;
}

function neverEarly<State extends object, Command, Reply, Event extends object>(
  definition: StateDefinition<State, Command, Reply, Event>,
  timers: Timers<State>,
): StateDefinition<State, Command, Reply | undefined, Event> {
  return {
    ...definition,
    apply: (draft, command, stamp, out) =>
      timers.isEarly(draft, stamp) ? undefined : definition.apply(draft, command, stamp, out),
  };
}

/** A state that patches change is written in slices, and any other state at once. */
function snapshotting<State extends object>(
  current: CurrentState<State>,
  { patches, rules, early }: Pick<PlainDeploys, 'rules'> & { readonly patches: PatchedState; readonly early: EarlyChecks },
): Pick<StateMachine, 'snapshot' | 'restore'> {
  return {
    snapshot: () => ({ ...(patches.snapshot() ?? chunkReader(commandSnapshot(current, rules))), version: current.version }),
    restore(version = 1) {
      const take = (state: object, note: Note, json?: string): void => {
        current.restore(state, note, version, json);
        early.restored(json?.length ?? Infinity);
        patches.failure = undefined;
        patches.leave(current.shape.isBlank ? 'empty' : 'commands');
      };
      const sink = textSink((json) => take(JSON.parse(json) as object, readNote(json), json));
      return patches.restore(sink, take, version);
    },
  };
}

function textSink(take: (text: string) => void): SnapshotSink {
  const chunks: Uint8Array[] = [];
  return { write: (chunk) => void chunks.push(new Uint8Array(chunk)), finish: () => take(decodeText(joined(chunks)) ?? '') };
}

function reading<State extends object>(reads: PlainReads<State>): Pick<PlainMachine<State>, 'query' | 'read' | 'readKind'> {
  return {
    readKind,
    // The caller owns the result, but the text of the whole state is shared.
    query: (request) => reads.answer(request).slice(),
    read: (request) => (readKind(request) === 'state' ? chunkReader([reads.answer(request)]) : reads.answer(request)),
  };
}

function stateJson(state: object): string {
  checkState(state);
  return JSON.stringify(state);
}

/** Returns the methods with which the leader checks a command before it proposes it. */
function guarding<State extends object, Command>(
  definition: Pick<StateDefinition<State, Command, unknown, never>, 'prepare' | 'apply' | 'trial'>,
  current: () => State,
  {
    rules,
    checks,
    patches,
    shape,
  }: Pick<PlainDeploys, 'rules' | 'checks'> & { readonly patches: PatchedState; readonly shape: Shape },
  timers: Timers<State> | undefined,
): Pick<StateMachine, 'prepare' | 'memoryUse' | 'grows'> {
  const { checkEffect, ...guards } = plainGuards(definition, current, patches);
  return {
    ...guards,
    prepare(given, stamp) {
      if (patches.isOpen && !isPatch(given))
        return (
          timers?.prepare(given, (command) => patches.prepare(command, stamp as Stamp)) ?? patches.prepare(given, stamp as Stamp)
        );
      if (isPatch(given) || isPreludeCommand(given)) throw new TypeError('a command must be JSON');
      const tooOld = shape.versionProblem();
      if (tooOld !== undefined) throw new RangeError(tooOld);
      let command = given;
      if (definition.prepare !== undefined || checks.types !== undefined) {
        const text = decodeText(given) ?? '';
        const parsed = JSON.parse(text) as Command;
        const prepared = definition.prepare === undefined ? parsed : definition.prepare(parsed);
        const json = jsonOf(prepared, 'command');
        if (json !== text) command = encodeText(json);
        checks.beforeProposal(prepared);
      }
      checkEffect(command, stamp);
      return rules.marked(command);
    },
  };
}

/** Encodes a command as JSON. Throws `E_USAGE` if it is not plain data. */
export function encodeCommand(command: unknown): Uint8Array {
  return encodeText(jsonOf(command, 'command'));
}

/** Copies the result of a read, so that the caller owns it. */
export function copyOfAnswer<Result>(result: Result): Result {
  return typeof result === 'object' || typeof result === 'function' ? (JSON.parse(jsonOf(result, 'answer')) as Result) : result;
}

/** Returns the JSON of a selector's result. Throws `E_USAGE` if it is not plain data. */
export function answerText(result: unknown): string | undefined {
  return result === undefined ? undefined : jsonOf(result, 'answer');
}

function chunkReader(parts: readonly Uint8Array[]): SnapshotReader & AnswerReader {
  const unread = parts.toReversed();
  return {
    bytes: parts.reduce((sum, { length }) => sum + length, 0),
    next(maxBytes) {
      const part = unread.pop();
      if (part !== undefined && part.length > maxBytes) unread.push(part.subarray(maxBytes));
      return part?.subarray(0, maxBytes);
    },
    close: () => undefined,
  };
}

import { crc32, decodeText, encodeText } from '@quorate/interface';
import type { AnswerReader, SnapshotReader, SnapshotSink, Stamp, StateMachine } from '@quorate/interface';
import { plainDeploys, type PlainDeploys } from './deploys/plain-deploys.ts';
import { initialNamed, machineNameOf } from './initial-state.ts';
import { plainProblem } from './plain-data.ts';
import { advice, jsonOf, textOf } from './plain-values.ts';
import { joined } from './joined.ts';
import { PatchedState, type StateOwner } from './mutations/patched-state.ts';
import { isPatch } from './mutations/patches/patch-format.ts';
import { plainHash } from './plain-hash.ts';
import type { StateDefinition } from './state-definition.ts';
import { plainGuards } from './memory/plain-guards.ts';
import { PlainReads, readKind } from '../queries/plain-reads.ts';
import { EarlyChecks } from './early-checks.ts';
import { running } from './run-command.ts';

export { decodeReply } from './answers.ts';
export type { PlainEvent } from './run-command.ts';

/** The state machine for a {@link StateDefinition}. `state()` returns the live state, which callers must not change. */
export interface PlainMachine<State> extends StateMachine {
  state(): State;
  /** Tells the replica which reads may take long, so that it paces them. */
  readonly readKind?: (request: Uint8Array) => 'query' | 'state' | undefined;
  /**
   * Takes over the name of existing data, if only the key order of its initial state differs. Returns false if the data belongs to
   * another state. Call it before the state machine is used.
   */
  readonly adoptName: (stored: string) => boolean;
}

/** The read request that fetches the whole state. */
export const wholeState: Uint8Array = encodeText('state');

/** Creates a state machine that keeps its state as an object, and writes it as JSON for snapshots. */
export function plainMachine<State extends object, Command, Reply, Event extends object = object>(
  definition: StateDefinition<State, Command, Reply, Event>,
): PlainMachine<State> {
  const initial = JSON.stringify(definition.initial);
  let state = JSON.parse(initial) as State;
  let stateVersion = 1;
  const early = new EarlyChecks();
  let name = machineNameOf(definition.name, initial);

  const install = (restored: object, json: string, version = stateVersion): void => {
    reads.changed();
    early.restored(json.length);
    [state, stateVersion] = [restored as State, version];
    rules.restored(state, json);
  };
  const patches: PatchedState = new PatchedState(definition, {
    state: () => state,
    install,
    threw: (what, stamp): string => checks.threw(what, stamp),
    onBug: (command, what): void => checks.mutationThrew(command, what),
    timed: (command, run): Uint8Array => timed('mutation', checks.nameOf(command), run),
  });
  const { rules, checks, timed, time, hooks } = plainDeploys(definition, () => ({ state, from: stateVersion }), patches);
  const run = running(definition, { rules, checks, timed, early });

  const text = (): Uint8Array => encodeText(stateJson(state));
  const current = () => [state, { version: stateVersion, ...time() }] as const;
  const reads = new PlainReads<State>(definition.queries, { current, text, describe: textOf, timed, patches });

  const upgrade = (version: number): void => {
    if (stateVersion >= version) return;
    reads.changed();
    const change = (): void => {
      while (definition.upgrade !== undefined && stateVersion < version) definition.upgrade(state, ++stateVersion);
      rules.afterUpgrade(state);
    };
    patches.upgrade(version, definition.upgrade === undefined && patches.history === 'patches' ? undefined : change);
    stateVersion = version;
  };

  return {
    get name() {
      return name;
    },
    adoptName(stored) {
      const ordered = stored === name ? initial : initialNamed(stored, definition.name, initial);
      if (ordered !== undefined && stored !== name) [name, state] = [stored, JSON.parse(ordered) as State];
      return ordered !== undefined;
    },
    versionActivated: upgrade,
    compareStates: definition.compareStates ?? true,
    usesTime: definition.usesTime,
    stateHashInSteps: () => plainHash(state),
    version: definition.version ?? 1,
    state: () => state,
    ...hooks,
    ...guarding(definition, () => state, { rules, checks, patches }),
    apply(command, stamp, out) {
      upgrade(stamp.version ?? 1);
      reads.changed();
      if (isPatch(command)) return patches.apply(command, stamp, out);
      patches.leave('commands');
      patches.hasRunCommands = true;
      return run(state, command, stamp, out);
    },
    ...reading(reads),
    stateHash: () => crc32(text(), 0),
    ...snapshotting(patches, { initial, install, version: () => stateVersion, text: () => rules.noted(state, stateJson(state)) }),
  };
}

interface WholeState extends Pick<StateOwner, 'install'> {
  readonly initial: string;
  version(): number;
  text(): string;
}

/** A state that patches change is written and read in slices, and any other state as one text. */
function snapshotting(patches: PatchedState, whole: WholeState): Pick<StateMachine, 'snapshot' | 'restore'> {
  return {
    snapshot: () => ({ ...(patches.snapshot() ?? chunkReader(encodeText(whole.text()))), version: whole.version() }),
    restore(version = 1) {
      const sink = textSink((json) => {
        whole.install(JSON.parse(json) as object, json, version);
        patches.leave(json === whole.initial ? 'empty' : 'commands');
      });
      return patches.restore(sink, version);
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
    read: (request) => (readKind(request) === 'state' ? chunkReader(reads.answer(request)) : reads.answer(request)),
  };
}

function stateJson(state: object): string {
  const problem = plainProblem(state, 'state');
  if (problem !== undefined) throw new TypeError(`${problem}. ${advice('state')}`);
  return JSON.stringify(state);
}

/** Returns the methods with which the leader checks a command before it proposes it. */
function guarding<State extends object, Command>(
  definition: Pick<StateDefinition<State, Command, unknown, never>, 'prepare' | 'apply' | 'trial'>,
  current: () => State,
  { rules, checks, patches }: Pick<PlainDeploys, 'rules' | 'checks'> & { readonly patches: PatchedState },
): Pick<StateMachine, 'prepare' | 'memoryUse' | 'grows'> {
  const { checkStack, ...guards } = plainGuards(definition, current, patches);
  return {
    ...guards,
    prepare(given, stamp) {
      if (isPatch(given)) throw new TypeError('a command must be JSON');
      const patch = patches.prepare(given, stamp as Stamp);
      if (patch !== undefined) return patch;
      let command = given;
      if (definition.prepare !== undefined || checks.types !== undefined) {
        const text = decodeText(given) ?? '';
        const parsed = JSON.parse(text) as Command;
        const prepared = definition.prepare === undefined ? parsed : definition.prepare(parsed);
        const json = jsonOf(prepared, 'command');
        if (json !== text) command = encodeText(json);
        checks.beforeProposal(prepared);
      }
      checkStack(command, stamp);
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

function chunkReader(text: Uint8Array): SnapshotReader & AnswerReader {
  let rest = text;
  return {
    bytes: text.length,
    next(maxBytes) {
      const chunk = rest.subarray(0, maxBytes);
      rest = rest.subarray(chunk.length);
      return chunk.length === 0 ? undefined : chunk;
    },
    close: () => undefined,
  };
}

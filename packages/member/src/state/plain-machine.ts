import { argumentError, ConsensusError, crc32, decodeText, describeValue, encodeText } from '@quorate/interface';
import type { AnswerReader, ApplySink, SnapshotReader, StateMachine } from '@quorate/interface';
import { plainDeploys, type PlainDeploys } from './deploys/plain-deploys.ts';
import { initialNamed, machineNameOf } from './initial-state.ts';
import { plainProblem } from './plain-data.ts';
import type { PlainKind } from './plain-data.ts';
import { plainHash } from './plain-hash.ts';
import type { Output, StateDefinition } from './state-definition.ts';
import { plainGuards } from './memory/plain-guards.ts';
import { isStackOverflow } from './memory/stack-trial.ts';
import { PlainReads, readKind } from '../queries/plain-reads.ts';
import { EarlyChecks } from './early-checks.ts';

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

/** What a {@link PlainMachine} emits for each event. As text, it shares nothing with the state. */
export interface PlainEvent {
  readonly json: string;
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
  let sink: ApplySink | undefined;
  let name = machineNameOf(definition.name, initial);
  const output = outputTo(() => sink);

  const { rules, checks, hooks } = plainDeploys(definition, () => ({ state, from: stateVersion, describe: textOf }));

  const text = (): Uint8Array => encodeText(stateJson(state));
  const reads = new PlainReads<State>(definition.queries, { current: () => [state, stateVersion], text, describe: textOf });

  const upgrade = (version: number): void => {
    if (stateVersion >= version) return;
    reads.changed();
    while (definition.upgrade !== undefined && stateVersion < version) definition.upgrade(state, ++stateVersion);
    stateVersion = version;
    rules.afterUpgrade(state);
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
    stateHashInSteps: () => plainHash(state),
    version: definition.version ?? 1,
    state: () => state,
    ...hooks,
    ...guarding(definition, () => state, { rules, checks }),
    apply(command, stamp, out) {
      upgrade(stamp.version ?? 1);
      rules.beforeCommand(command, stamp);
      const typed = checks.typed(command, stamp);
      reads.changed();
      sink = out;
      let answer: Answer;
      try {
        const reply: unknown = definition.apply(
          state,
          (typed ?? JSON.parse(decodeText(command) ?? '')) as Command,
          stamp,
          output,
        );
        // The promise is passed on so that the replica detects it and stops this member: changes after an `await` would happen at
        // a different moment on each member.
        if (isPromise(reply)) return reply as void;
        const checked = early.isDue(state) ? state : undefined;
        answer = out.awaited ? answerOf(reply, checked) : {};
      } catch (error) {
        if (isStackOverflow(error)) throw error;
        answer = { error: checks.threw(textOf(error), stamp) };
      }
      sink = undefined;
      rules.afterCommand(state, stamp);
      if (out.awaited) out.reply(encodeAnswer(answer));
    },
    ...reading(reads),
    stateHash: () => crc32(text(), 0),
    snapshot: () => ({ ...chunkReader(encodeText(rules.noted(state, stateJson(state)))), version: stateVersion }),
    restore(version = 1) {
      const chunks: Uint8Array[] = [];
      return {
        write: (chunk) => void chunks.push(new Uint8Array(chunk)),
        finish: () => {
          const json = decodeText(joined(chunks)) ?? '';
          reads.changed();
          early.restored(json.length);
          state = JSON.parse(json) as State;
          rules.restored(state, json);
          stateVersion = version;
        },
      };
    },
  };
}

function reading<State extends object>(reads: PlainReads<State>): Pick<PlainMachine<State>, 'query' | 'read' | 'readKind'> {
  return {
    readKind,
    query: (request) => reads.answer(request),
    read: (request) => (readKind(request) === 'state' ? chunkReader(reads.answer(request)) : reads.answer(request)),
  };
}

/** Returns the `out` of `apply`. An invalid event throws on every member, whether anyone listens or not, so that states stay equal. */
function outputTo(current: () => ApplySink | undefined): Output {
  return {
    emit(event) {
      const sink = current();
      if (sink === undefined) throw argumentError('emit() was called after apply() had returned. Call it within apply().');
      sink.emit({ json: jsonOf(event, 'event') } satisfies PlainEvent);
    },
  };
}

function stateJson(state: object): string {
  const problem = plainProblem(state, 'state');
  if (problem !== undefined) throw new TypeError(`${problem}. ${advice('state')}`);
  return JSON.stringify(state);
}

/** Wraps the reply to a command, or returns an error if the reply or the given state is not plain data. */
function answerOf(reply: unknown, state: object | undefined): Answer {
  const problem = plainProblem(reply, 'answer');
  if (problem !== undefined) return { error: `The command took effect, but its ${problem}. ${advice('answer')}` };
  const unfit = state && plainProblem(state, 'state');
  return unfit === undefined ? { reply } : { error: `After this command ${unfit}. ${advice('state')}` };
}

/** Returns the methods with which the leader checks a command before it proposes it. */
function guarding<State extends object, Command>(
  definition: Pick<StateDefinition<State, Command, unknown, never>, 'prepare' | 'apply' | 'trial'>,
  current: () => State,
  { rules, checks }: Omit<PlainDeploys, 'hooks'>,
): Pick<StateMachine, 'prepare' | 'memoryUse' | 'grows'> {
  const { checkStack, ...guards } = plainGuards(definition, current);
  return {
    ...guards,
    prepare(given, stamp) {
      let command = given;
      if (definition.prepare !== undefined || checks.types !== undefined) {
        const parsed = JSON.parse(decodeText(given) ?? '') as Command;
        const prepared = definition.prepare === undefined ? parsed : definition.prepare(parsed);
        command = encodeCommand(prepared);
        checks.beforeProposal(prepared);
      }
      checkStack(command, stamp);
      return rules.marked(command);
    },
  };
}

interface Answer {
  readonly reply?: unknown;
  readonly error?: string;
}

/** A reply can exceed the longest string, which must fail only its caller. */
function encodeAnswer(answer: Answer): Uint8Array {
  try {
    return encodeText(JSON.stringify(answer));
  } catch (error) {
    return encodeText(JSON.stringify({ error: `The command took effect, but its reply cannot be encoded: ${textOf(error)}` }));
  }
}

/** Encodes a command as JSON. Throws `E_USAGE` if it is not plain data. */
export function encodeCommand(command: unknown): Uint8Array {
  return encodeText(jsonOf(command, 'command'));
}

/** Decodes the reply to a command. Throws `E_STATE_MACHINE` if `apply` threw. */
export function decodeReply(bytes: Uint8Array): unknown {
  const { reply, error } = JSON.parse(decodeText(bytes) ?? '') as Answer;
  if (error !== undefined) throw new ConsensusError('E_STATE_MACHINE', error, 'unknown');
  return reply;
}

/** Copies the result of a read, so that the caller owns it. */
export function copyOfAnswer<Result>(result: Result): Result {
  return typeof result === 'object' || typeof result === 'function' ? (JSON.parse(jsonOf(result, 'answer')) as Result) : result;
}

/** Returns the JSON of a selector's result. Throws `E_USAGE` if it is not plain data. */
export function answerText(result: unknown): string | undefined {
  return result === undefined ? undefined : jsonOf(result, 'answer');
}

function jsonOf(value: unknown, kind: PlainKind): string {
  const problem = plainProblem(value, kind);
  if (problem !== undefined) throw argumentError(`${problem}. ${advice(kind)}`);
  return JSON.stringify(value);
}

function advice(kind: PlainKind): string {
  const holds = {
    command: 'A command may contain',
    answer: 'A reply may contain',
    event: 'An event may contain',
    state: 'A snapshot may contain each object only once, and',
  }[kind];
  return `${holds} only JSON values: objects, arrays, strings, finite numbers, booleans and null. Omit undefined values.`;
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

function joined(chunks: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, offset);
    offset += chunk.length;
  }
  return bytes;
}

function isPromise(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function';
}

/** Formats an error with its source location, because the caller may have no access to the member's log. */
function textOf(error: unknown): string {
  // `String` throws for an object whose `toString` is no function, such as a part of a command.
  if (!(error instanceof Error)) return `${Object(error) === error ? describeValue(error) : String(error)}.`;
  const location = /([^\s/\\(]+:\d+):\d+\)?$/mu.exec(error.stack?.slice(error.stack.indexOf('\n    at ')) ?? '')?.[1];
  return `${error.name}: ${error.message.replace(/\.$/u, '')}${location === undefined ? '' : ` (${location})`}.`;
}

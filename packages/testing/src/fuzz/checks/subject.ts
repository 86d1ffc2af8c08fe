import { argumentError, decodeText, describeValue, isBytes } from '@quorate/interface';
import type { ConsensusError, StateMachine } from '@quorate/interface';
import type { StateDefinition } from '@quorate/member';
import { decodeReply, encodeCommand, encodeWorkloadQuery, isQueryRefused, plainMachine } from '@quorate/member/internal';
import { createFor } from '../../engines/machine-factory.ts';
import type { StateMachineFactory } from '../../engines/machine-factory.ts';
import { EngineCopies } from './engine-copies.ts';

/** A plain state or a state machine, as the checks see it. */
export interface Subject {
  readonly name: string;
  /** True for a plain state, whose fingerprint is its JSON. */
  readonly isPlain: boolean;
  /** True if the log holds patches instead of commands. */
  readonly hasMutations: boolean;
  /** Returns an empty state machine. The last one with this name is not used any more. */
  create(name: string): StateMachine;
  /** Ends a run. */
  release?(): void;
  /** Returns what the user's checks get as the state. */
  stateOf(machine: StateMachine): unknown;
  /** Returns a text that is equal for equal states, or undefined if states cannot be compared. */
  fingerprint(machine: StateMachine): string | undefined;
  /** Throws if the value is no valid command. */
  encodeCommand(command: unknown): Uint8Array;
  decodeCommand(bytes: Uint8Array): unknown;
  /** Throws if the bytes report that `apply` failed. */
  decodeReply(bytes: Uint8Array): unknown;
  /** Runs a query. Throws if the query or its function has a mistake. */
  query(machine: StateMachine, query: unknown): void;
}

/** Returns the error in the reply of a mutation that has failed, and so has changed nothing. */
export function refusalIn(subject: Subject, reply: Uint8Array): ConsensusError | undefined {
  try {
    if (subject.hasMutations) subject.decodeReply(reply);
    return undefined;
  } catch (error) {
    // Any other error comes again when the reply is decoded.
    return (error as ConsensusError).outcome === 'not-applied' ? (error as ConsensusError) : undefined;
  }
}

/** The subject for the option `state`. */
export function plainSubject(definition: StateDefinition<object, unknown, unknown>): Subject {
  const stateOf = (machine: StateMachine): unknown => (machine as ReturnType<typeof plainMachine>).state();
  return {
    name: definition.name,
    isPlain: true,
    hasMutations: definition.runsOnLeader === true,
    create: () => plainMachine(definition),
    stateOf,
    fingerprint: (machine) => JSON.stringify(stateOf(machine)),
    encodeCommand,
    decodeCommand: (bytes): unknown => JSON.parse(decodeText(bytes) ?? ''),
    decodeReply,
    query: (machine, query) => void isQueryRefused(machine.query(encodeWorkloadQuery(query))),
  };
}

/** The subject for the option `stateMachine`. Throws `E_USAGE` unless `create` returns a new state machine at each call. */
export function machineSubject(factory: StateMachineFactory): Subject {
  const create = (name: string): StateMachine => createFor(factory, name);
  const first = create('n1') as Partial<StateMachine> | undefined;
  const missing = (['apply', 'query', 'snapshot', 'restore'] as const).filter((name) => typeof first?.[name] !== 'function');
  if (missing.length > 0)
    throw argumentError(`stateMachine must return a state machine, but its result has no ${missing.join(', ')}.`);
  if (create('n2') === first)
    throw argumentError('stateMachine must return a new state machine at each call: each member needs its own.');
  const engines = first?.durable && new EngineCopies(factory);
  return {
    name: String(first?.name),
    isPlain: false,
    hasMutations: false,
    create: (name) => engines?.create(name) ?? create(name),
    release: () => engines?.release(),
    stateOf: (machine) => machine,
    fingerprint: (machine) => machine.stateHash?.().toString(),
    encodeCommand: (command) => bytesOf('command', command),
    decodeCommand: (bytes) => new Uint8Array(bytes),
    decodeReply: (bytes) => new Uint8Array(bytes),
    query: (machine, query) => void bytesOf('answer', machine.query(bytesOf('query', query))),
  };
}

function bytesOf(what: string, value: unknown): Uint8Array {
  if (isBytes(value)) return value;
  throw argumentError(`a state machine's ${what} must be a Uint8Array, but is ${describeValue(value)}.`);
}

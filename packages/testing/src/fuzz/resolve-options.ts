import { resolveOptions } from '@quorate/interface';
import type { CoreKind, OptionTable, OptionTest } from '@quorate/interface';
import type { WithDefaults } from '@quorate/runtime/internal';
import type { StateDefinition } from '@quorate/member';
import { resolveDefinition } from '@quorate/member/internal';
import { faultKinds } from '@quorate/simulator';
import type { StateMachineFactory } from '../engines/machine-factory.ts';
import type { FuzzOptions, FuzzProtocol } from './options.ts';
import { builtInProtocols } from './simulation/protocols.ts';
import type { SimulatedProtocol } from './simulation/protocols.ts';

type Given = FuzzOptions<unknown, unknown, unknown> & {
  readonly state?: StateDefinition<object, unknown, unknown>;
  readonly stateMachine?: StateMachineFactory;
};

/** The options of `fuzz` with their defaults. */
export type ResolvedFuzzOptions = Given &
  WithDefaults<Pick<Given, 'seeds' | 'firstSeed' | 'seconds' | 'protocols' | 'skipFaults' | 'shrinkRuns'>>;

const builtInNames = builtInProtocols.map(({ name }) => name);

const protocolsRule: OptionTest = {
  words: `a list of ${builtInNames.join(', ')} or objects such as { name, core: (timing) => raft({ ...timing }), codec }`,
  accepts: (value) =>
    Array.isArray(value) &&
    value.length > 0 &&
    value.every((item: FuzzProtocol | string | undefined) =>
      typeof item === 'string' ? builtInNames.includes(item) : typeof item?.core === 'function',
    ),
};

const table: OptionTable<ResolvedFuzzOptions> = {
  of: 'fuzz',
  rules: {
    // The rules of `openMember` check the rest.
    state: { words: 'a state definition', accepts: (value) => typeof value === 'object' },
    stateMachine: { words: 'a function that returns a new state machine', accepts: (value) => typeof value === 'function' },
    command: { type: 'function' },
    read: { type: 'function' },
    readShare: { words: 'a number from 0 to 1', accepts: (value) => typeof value === 'number' && value >= 0 && value <= 1 },
    invariant: { type: 'function' },
    history: { type: 'function' },
    seeds: { wholeFrom: 1 },
    firstSeed: { wholeFrom: 0 },
    seconds: { wholeFrom: 1, upTo: 86_400 },
    protocols: protocolsRule,
    storage: { type: 'function' },
    windowsRules: { oneOf: [true, false] },
    skipFaults: {
      words: `a list of ${faultKinds.join(', ')}`,
      accepts: (value) => Array.isArray(value) && value.every((item) => faultKinds.some((kind) => kind === item)),
    },
    shrinkRuns: { wholeFrom: 0 },
    replay: { type: 'string' },
  },
  defaults: {
    state: undefined,
    stateMachine: undefined,
    read: undefined,
    readShare: undefined,
    invariant: undefined,
    history: undefined,
    seeds: 6,
    firstSeed: 1,
    seconds: 4,
    protocols: builtInNames as ResolvedFuzzOptions['protocols'],
    storage: undefined,
    windowsRules: undefined,
    skipFaults: [],
    shrinkRuns: 400,
    replay: undefined,
  },
  contradictions({ state, stateMachine, read, readShare = 0, seeds, firstSeed, protocols }) {
    const names = protocols.map((protocol) => simulated(protocol).name);
    const repeated = names.find((name, i) => names.indexOf(name) !== i);
    return [
      ...((state === undefined) === (stateMachine === undefined) ? ['pass either state or stateMachine'] : []),
      ...(read === undefined && readShare > 0 ? ['readShare needs read, a function that returns the next query'] : []),
      ...(seeds - 1 > Number.MAX_SAFE_INTEGER - firstSeed ? ['firstSeed and seeds go past the highest seed, 2^53 - 1'] : []),
      ...(repeated === undefined ? [] : [`two protocols are called ${repeated}: give each its own name`]),
    ];
  },
};

/** Fills in the defaults. Throws `E_USAGE` with every problem. */
export function resolveFuzzOptions(options: unknown): ResolvedFuzzOptions {
  const resolved = resolveOptions(table, options as ResolvedFuzzOptions);
  const state = resolved.state && resolveDefinition({ state: resolved.state }, 'fuzz').state;
  return { ...resolved, ...(state && { state }) };
}

/** Turns an item of the option `protocols` into what the simulation runs. */
export function simulated(protocol: string | FuzzProtocol): SimulatedProtocol {
  if (typeof protocol === 'string') return builtInProtocols[builtInNames.indexOf(protocol)] as SimulatedProtocol;
  return {
    name: protocol.name ?? protocol.core({ electionTimeoutMs: 1000, heartbeatMs: 100 }).protocol,
    core: ({ electionTimeoutMs, heartbeatMs }) => protocol.core({ electionTimeoutMs, heartbeatMs }) as CoreKind<never>,
    codec: protocol.codec,
  };
}

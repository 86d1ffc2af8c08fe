import { protobufCodec } from '@quorate/codec-protobuf';
import type { CoreKind, MessageCodec } from '@quorate/interface';
import { Fault, errorText } from '../measure/faults.ts';
import type { ProtocolContext, System } from './bench-config.ts';
import { hasMethods, partMethods, shown } from './check-config.ts';

type Timers = ProtocolContext['timers'];

// A member loads only the protocol that it runs.
const cores = {
  raft: async (timers: Timers) => (await import('@quorate/raft')).raft(timers),
  'multi-paxos': async (timers: Timers) => (await import('@quorate/multi-paxos')).multiPaxos(timers),
  zab: async (timers: Timers) => (await import('@quorate/zab')).zab(timers),
};

/** Loads a built-in core by its name, which must be valid. */
export function builtInCore(protocol: string, timers: Timers): Promise<CoreKind<never>> {
  return cores[protocol as keyof typeof cores](timers) as Promise<CoreKind<never>>;
}

/** A core and its codec. Only these two know the type of the messages. */
export interface Protocol {
  readonly core: CoreKind<never>;
  readonly codec: MessageCodec<never>;
}

/** Creates the core and the codec of a system. Rejects with a `Fault` that names the part. */
export async function createProtocol(system: System, context: ProtocolContext): Promise<Protocol> {
  const { core: given = 'raft', codec } = system;
  const core = await createPart<CoreKind<never>>('core', () => {
    if (typeof given === 'string') return cores[given](context.timers);
    return typeof given === 'function' ? given(context) : given;
  });
  if (codec !== undefined)
    return { core, codec: await createPart('codec', () => (typeof codec === 'function' ? codec(context) : codec)) };
  const builtIn = protobufCodec(core.protocol);
  if (builtIn !== undefined) return { core, codec: builtIn };
  throw new Fault('threw', `there is no built-in codec for the protocol ${core.protocol}. Give the system a codec.`);
}

/** Calls the function that creates a part, and checks its result. Rejects with a `Fault` that names the part. */
export async function createPart<Part>(field: keyof typeof partMethods, create: () => unknown): Promise<Part> {
  let part: unknown;
  try {
    part = await create();
  } catch (error) {
    throw new Fault('threw', `creating the ${field} failed: ${errorText(error)}`);
  }
  return checkedPart(field, part) as Part;
}

/** Returns the value if it is such a part, and throws a `Fault` otherwise. */
export function checkedPart(field: keyof typeof partMethods, part: unknown): unknown {
  if (hasMethods(part, partMethods[field])) return part;
  const needs = `It must be an object with the methods ${partMethods[field].join(', ')}.`;
  throw new Fault('threw', `the result of the function ${field} is ${shown(part)}. ${needs}`);
}

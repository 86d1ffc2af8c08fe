import { protobufCodec } from '@quorate/codec-protobuf';
import type { CoreKind } from '@quorate/interface';
import { builtInCore } from '../bootstrap/load-parts.ts';
import type { ProtocolParts } from '../bootstrap/load-parts.ts';
import { partMethods } from './check-parts.ts';
import { hasMethods, shown } from './field-rules.ts';
import type { Parts, ProtocolContext } from './parts.ts';

/** A part of the user's could not be created. The message names the part, and `cause` is what its function threw, if it threw. */
export class PartError extends Error {}

/** Creates the core and the codec. Rejects with a {@link PartError}. */
export async function createProtocol({ core: given, codec }: Parts, context: ProtocolContext): Promise<ProtocolParts> {
  const core = await createCore(given, context);
  if (codec !== undefined)
    return { core, codec: await createPart('codec', () => (typeof codec === 'function' ? codec(context) : codec)) };
  const builtIn = protobufCodec(core.protocol);
  if (builtIn !== undefined) return { core, codec: builtIn };
  throw new PartError(`there is no built-in codec for the protocol ${core.protocol}. Add the field codec.`);
}

/** Creates the core. Rejects with a {@link PartError}. */
export async function createCore(given: Parts['core'] | CoreKind<never>, context: ProtocolContext): Promise<CoreKind<never>> {
  // A core may be a class with static members.
  if (typeof given === 'object' || (typeof given === 'function' && 'create' in given)) return given as CoreKind<never>;
  // `core: raft` without its parentheses would pass the context to `raft` as options, which that function refuses.
  const isUncalled = (error: unknown): boolean =>
    error instanceof PartError &&
    (error.cause as { readonly unknownOptions?: readonly string[] } | undefined)?.unknownOptions?.includes('timers') === true;
  return createPart<CoreKind<never>>('core', () =>
    typeof given === 'function' ? given(context) : builtInCore(given ?? 'raft', context.timers),
  ).catch((error: unknown) => {
    throw isUncalled(error)
      ? new PartError("the core is a function that takes options. Call it, as in raft(), or pass a name such as 'raft'.")
      : error;
  });
}

/** Calls the function that creates a part, and checks its result. Rejects with a {@link PartError}. */
export async function createPart<Part>(field: keyof typeof partMethods, create: () => unknown): Promise<Part> {
  let part: unknown;
  try {
    part = await create();
  } catch (cause) {
    throw new PartError(`creating the ${field} failed`, { cause });
  }
  return checkedPart(field, part) as Part;
}

/** Returns the value if it is such a part, and throws a {@link PartError} otherwise. */
export function checkedPart(field: keyof typeof partMethods, part: unknown): unknown {
  if (hasMethods(part, partMethods[field])) return part;
  const needs = `It must be an object with the methods ${partMethods[field].join(', ')}.`;
  throw new PartError(`the result of the function ${field} is ${shown(part)}. ${needs}`);
}

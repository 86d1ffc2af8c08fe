import { protobufCodec } from '@quorate/codec-protobuf';
import type { MessageCodec } from '@quorate/interface';
import type { ReplicaOptions } from '@quorate/replica';
import { usage } from './member-addresses.ts';
import type { ResolvedOptions } from './member-options.ts';

type Protocols = NonNullable<ReplicaOptions<never>['protocols']>;

/** Returns the option `codec`, or else the built-in codec of the protocol. Throws `E_USAGE` if there is neither. */
export function codecOf<M>({ core, codec }: Pick<ResolvedOptions<M>, 'core' | 'codec'>): MessageCodec<M> {
  const found = codec ?? protobufCodec(core.protocol);
  if (found === undefined)
    throw usage(`there is no built-in codec for the protocol ${core.protocol}. Pass one as the option "codec"`);
  return found;
}

/** Returns the replica's option `protocols`. A given core takes the place of one in `others` with the same name. */
export function protocolsOf(given: ResolvedOptions<never>['protocols'] = [], others?: Protocols): Protocols {
  const own = new Map<string, Pick<ReplicaOptions<never>, 'core' | 'codec'>>();
  for (const one of given) {
    const { core, codec = protobufCodec(core.protocol) } = ('core' in one ? one : { core: one }) as ResolvedOptions<never>;
    if (codec === undefined)
      throw usage(`there is no built-in codec for ${core.protocol}. List it in "protocols" as { core, codec }`);
    if (own.has(core.protocol)) throw usage(`"protocols" has ${core.protocol} twice. Remove one`);
    own.set(core.protocol, { core, codec });
  }
  return {
    names: [...own.keys(), ...(others?.names ?? [])],
    load(name, done) {
      const found = own.get(name);
      return found === undefined ? others?.load(name, done) : done(found);
    },
  };
}

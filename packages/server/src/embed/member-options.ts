import { isWildcard, memberOptionRules, parseMemberUrl, resolveMemberOptions } from '@quorate/member/internal';
import type { Definition, MemberDefaults } from '@quorate/member/internal';
import type * as portable from '@quorate/member';
import type { CoreKind, Host, OptionRule, OptionRules, Stamp, Storage, Transport } from '@quorate/interface';
import { absolutePath } from '@quorate/storage-file';
import type { TlsOptions } from '@quorate/transport-tcp';
import { defaultDirectory } from '../bootstrap/data-directory.ts';
import type { CurveOptions } from '../flags/member-flags.ts';
import { partRules } from '../parts/check-parts.ts';
import type { Parts } from '../parts/parts.ts';

/**
 * Options whose parts may also be names and functions, as in {@link Parts}. `openMember`, `openNode` and the restores take these.
 *
 * @example
 * ```ts
 * const options: WithParts<MemberOptions<never>> = { name, members, stateMachine, core: 'zab', transport: 'zeromq' };
 * ```
 */
export type WithParts<Options> = Omit<Options, keyof Parts> & {
  readonly [Name in keyof Parts]?: Parts[Name] | (Name extends keyof Options ? Options[Name] : never) | undefined;
};

/** The options of {@link openMember}. Only `name`, `members` and `stateMachine` are required. */
export interface MemberOptions<M> extends Omit<portable.MemberOptions<M>, 'core' | 'transport' | 'storage' | 'host'> {
  /**
   * The consensus protocol. It must be the same on all members. After `changeProtocol`, the data decides. Default `raft()`.
   */
  readonly core?: CoreKind<M> | undefined;
  /** The directory for all durable data. A relative path is resolved once, at the call. Default `./NAME.quorate`. */
  readonly directory?: string | undefined;
  /** The transport between members. Default: TCP on this member's URL in `members`. Another transport may define its own URL schemes. */
  readonly transport?: Transport | undefined;
  /**
   * The URL at which this member listens for the others, such as `tcp://0.0.0.0:7001` in a container. They still dial its URL in
   * `members`, and check its certificate against that one. Beyond loopback it needs `peerTls`, `peerCurve` or `insecure`. Default:
   * its URL in `members`.
   */
  readonly listenUrl?: string | undefined;
  /** Where the member keeps its data. Default: files in `directory`. */
  readonly storage?: Storage | undefined;
  /** The URL at which clients (`connect`) reach this member, such as `tcp://127.0.0.1:8001`. Default: no listener for clients. */
  readonly clientUrl?: string | undefined;
  /**
   * TLS between members; `certFile`, `keyFile` and `trustedCaFile` are required. The certificate must be valid for the host of
   * this member's URL. Default: no TLS.
   */
  readonly peerTls?: TlsOptions | undefined;
  /** If set, members communicate over ZeroMQ with CURVE encryption instead of TCP. Default: not set. */
  readonly peerCurve?: CurveOptions | undefined;
  /** TLS at `clientUrl`. With `trustedCaFile`, clients need a certificate too. Default: none. */
  readonly clientTls?: TlsOptions | undefined;
  /** The clock, timers and random source. Default `nodeHost()`. */
  readonly host?: Host | undefined;
  /**
   * If false, no flag of V8 is set and no garbage collection is requested. Large commands then cost more CPU time and memory, garbage counts
   * against a state machine without `memoryUse`, and a received snapshot is not checked against the free memory. Default true.
   */
  readonly forceCollections?: boolean | undefined;
}

/** The options of {@link openMember} for a member whose state is plain data (`state`) instead of a state machine. */
export interface StateMemberOptions<
  State extends object,
  Command,
  Reply,
  M = never,
  Event extends object = object,
  Q = portable.Queries<State>,
> extends Omit<MemberOptions<M>, 'stateMachine'> {
  readonly state: portable.StateDefinition<State, Command, Reply, Event, Q>;
  readonly stateMachine?: undefined;
}

/**
 * Defines a replicated state of plain data, as in `@quorate/member`. Here the last parameter of `apply` is optional, so that a
 * program can call `apply` itself with three arguments.
 */
export interface StateDefinition<
  State extends object,
  Command,
  Reply,
  Event extends object = object,
  Q = portable.Queries<State>,
> extends portable.StateDefinition<State, Command, Reply, Event, Q> {
  apply(state: State, command: Command, stamp: Stamp, out?: portable.Output<Event>): Reply;
}

/** The options of a member of either kind, with their defaults filled in. */
export type ResolvedOptions = WithParts<Omit<MemberOptions<never>, keyof MemberDefaults | 'stateMachine'>> &
  Pick<MemberOptions<never>, 'limits'> &
  MemberDefaults &
  Definition &
  DataDirectory;

interface DataDirectory {
  readonly directory: string;
  readonly isDefaultDirectory: boolean;
}

/** Resolves the data directory against `base`, by default the working directory, so that a later `process.chdir` does not move it. */
export function dataDirectoryOf(options: Pick<MemberOptions<never>, 'name' | 'directory'>, base?: string): DataDirectory {
  const { name, directory } = options;
  return { directory: absolutePath(directory ?? defaultDirectory(name), base), isDefaultDirectory: directory === undefined };
}

function filesRule(...names: readonly (keyof TlsOptions | keyof CurveOptions)[]): OptionRule {
  return {
    words: `an object with the paths ${names.join(', ')}`,
    accepts: (value) => names.every((name) => typeof (value as TlsOptions & CurveOptions)[name] === 'string'),
  };
}

/** Accepts what a module of parts may have, and a part that is ready if it has these methods. */
function partRule(name: keyof Parts, ...methods: readonly string[]): OptionRule {
  const [words, accepts] = partRules[name];
  if (methods.length === 0) return { words, accepts };
  const isReady = (value: unknown): boolean =>
    methods.every((method) => typeof (value as Record<string, unknown>)[method] === 'function');
  return { words: `an object with ${methods.join(', ')}; or ${words}`, accepts: (value) => isReady(value) || accepts(value) };
}

const peerRules = {
  core: partRule('core'),
  codec: partRule('codec'),
  transport: partRule('transport', 'start', 'close'),
  scheme: partRule('scheme'),
  storage: partRule('storage', 'open', 'close'),
  durable: partRule('durable'),
  pure: partRule('pure'),
  directory: { words: 'a path', accepts: (value) => typeof value === 'string' && value !== '' },
  forceCollections: { oneOf: [true, false] },
  listenUrl: { type: 'string' },
  peerTls: filesRule('certFile', 'keyFile', 'trustedCaFile'),
  peerCurve: filesRule('keyFile', 'trustedKeysFile'),
} satisfies Record<string, OptionRule>;

/** The rules for what both `openMember` and `openNode` add to their portable forms. The parts that those require are optional here. */
export const platformRules: OptionRules<Record<string, unknown>> = {
  rules: peerRules,
  defaults: Object.fromEntries(['host', ...Object.keys(peerRules)].map((name) => [name, undefined])),
};

const rules = { ...peerRules, clientUrl: { type: 'string' }, clientTls: filesRule('certFile', 'keyFile') } as const;
const defaults = { ...platformRules.defaults, clientUrl: undefined, clientTls: undefined };

/** The names of all options of `openMember`. */
export const serverOptionNames: readonly string[] = [
  'state',
  'stateMachine',
  ...Object.keys({ ...memberOptionRules.rules, ...rules }),
];

/** Validates the options and fills in defaults. Throws one `E_USAGE` error that lists every problem. */
export function resolveServerOptions(given: object): ResolvedOptions {
  const resolved = resolveMemberOptions(given, { rules, defaults });
  const options: ResolvedOptions = { ...resolved, ...dataDirectoryOf(resolved) };
  // An invalid `clientUrl` is reported when its listener is created.
  const url = parseMemberUrl(options.clientUrl ?? '', ['tcp']);
  if (options.advertiseClientUrl !== undefined || 'bad' in url || isWildcard(url)) return options;
  return { ...options, advertiseClientUrl: url.href };
}

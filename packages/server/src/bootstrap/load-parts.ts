import { protobufCodec } from '@quorate/codec-protobuf';
import { nodeHost } from '@quorate/host/node';
import { checkOptionNames, failure } from '@quorate/interface';
import type { CoreKind, Failure, Host, MessageCodec, SharedStorage, Storage, Transport } from '@quorate/interface';
import { isError, textOf } from '@quorate/runtime/internal';
import type { LinkBounds, ReplicaOptions } from '@quorate/replica';
import type { TlsOptions } from '@quorate/transport-tcp';
import type { CurveOptions, MemberFlags } from '../flags/member-flags.ts';
import { nodeOptions } from '../service/process-memory.ts';

type Timing = Pick<MemberFlags, 'heartbeatMs' | 'electionTimeoutMs' | 'lease'>;

// The tables of built-in parts, for the services and the bench. The first of each is the default. Modules are loaded on demand, so that
// a member loads only the protocol that it runs.
const protocols = {
  raft: async (timing: Timing) => erased((await import('@quorate/raft')).raft(timing)),
  'multi-paxos': async (timing: Timing) => erased((await import('@quorate/multi-paxos')).multiPaxos(timing)),
  zab: async (timing: Timing) => erased((await import('@quorate/zab')).zab(timing)),
} as const satisfies Record<ProtocolName, unknown>;

const transports = {
  tcp: async (options: TransportOptions) =>
    (await import('@quorate/transport-tcp')).tcpTransport({ ...options, crc32: nodeHost().crc32 }),
  // ZeroMQ is an optional dependency: its native library is 34 MB and is not built for every platform, and a member that uses TCP
  // must install without it. A bundler accepts that a package is missing only if its import has a `catch`.
  zeromq: async (options: TransportOptions) =>
    (await import('@quorate/transport-zeromq').catch((error: Error) => Promise.reject(error))).zeromqTransport({
      ...options,
      crc32: nodeHost().crc32,
    }),
  memory: async ({ listen, queueBytes }: TransportOptions) =>
    (await import('./process-network.ts')).processNetwork.transport(listen[0], { queueBytes }),
} as const satisfies Record<TransportName, unknown>;

/** The values that `--storage` accepts. */
export const storageNames: readonly StorageName[] = ['file', 'memory'];

export type ProtocolName = 'raft' | 'multi-paxos' | 'zab';
export type TransportName = 'tcp' | 'zeromq' | 'memory';
export type StorageName = 'file' | 'memory';

/** The values that `--transport` accepts. */
export const transportNames: readonly string[] = Object.keys(transports);

/** The values that `--protocol` accepts. */
export const protocolNames: readonly string[] = Object.keys(protocols);

/** The options of {@link loadTransport}. URLs have the same form as in the flags, such as `tcp://127.0.0.1:2380`. */
export interface TransportOptions extends Partial<LinkBounds> {
  readonly listen: readonly string[];
  readonly maxFrameBytes: number;
  /** The TLS settings of the TCP transport. Default: no TLS. */
  readonly tls?: TlsOptions | undefined;
  /** The CURVE settings of the ZeroMQ transport. Default: no encryption. */
  readonly curve?: CurveOptions | undefined;
}

/**
 * A consensus core with its codec. The message type is `never` because only these two know it, and no other code may inspect the
 * messages.
 */
export interface ProtocolParts {
  readonly core: CoreKind<never>;
  readonly codec: MessageCodec<never>;
}

/** Loads a built-in core by its name, which must be valid. */
export function builtInCore(name: string, options: Timing): Promise<CoreKind<never>> {
  return protocols[name as ProtocolName](options);
}

/** Loads the core and codec of a protocol by name. Fails with `E_PROTOCOL` for an unknown name, and `E_FLAG_VALUE` for invalid options. */
export async function loadProtocol(
  name: string,
  flags: Timing & Pick<MemberFlags, 'protocolOptions'>,
  otherAdvice = `--protocol, which is ${name}`,
): Promise<ProtocolParts | Failure> {
  const codec = protobufCodec(name);
  if (!protocolNames.includes(name) || codec === undefined) {
    return failure('E_PROTOCOL', `unknown protocol "${name}". Use one of: ${protocolNames.join(', ')}.`, 78);
  }
  const { heartbeatMs, electionTimeoutMs, lease, protocolOptions } = flags;
  try {
    return {
      core: await builtInCore(name, { ...protocolOptions, heartbeatMs, electionTimeoutMs, ...(lease && { lease }) }),
      codec,
    };
  } catch (error) {
    if (protocolOptions === undefined || !(error instanceof RangeError)) throw error;
    return failure('E_FLAG_VALUE', `--protocol-options has ${textOf(error)} Correct them, or ${otherAdvice}.`, 64);
  }
}

/** Returns the built-in protocols as targets of a change. They get the member's timers, and no other option of its first protocol. */
export function builtInTargets({ heartbeatMs, electionTimeoutMs, lease }: Timing): ReplicaOptions<never>['protocols'] {
  return {
    names: protocolNames,
    load: (name, take) =>
      void loadProtocol(name, { heartbeatMs, electionTimeoutMs, ...(lease && { lease }) }).then(take, (error: unknown) =>
        take(failure('E_PROTOCOL', `its package cannot be loaded (${String(error)}).`, 78)),
      ),
  };
}

/**
 * Loads a transport by name. Returns a failure with exit code 78: `E_TRANSPORT` if the name is unknown or the library is not
 * installed or not built for this platform, `E_TLS` or `E_CURVE` if the key files are unusable.
 */
export async function loadTransport(name: string, options: TransportOptions): Promise<Transport | Failure> {
  checkOptionNames('loadTransport', options, ['listen', 'maxFrameBytes', 'queueBytes', 'tls', 'curve']);
  const load = Object.hasOwn(transports, name) ? transports[name as keyof typeof transports] : undefined;
  if (load === undefined) {
    return failure('E_TRANSPORT', `unknown transport "${name}". Use one of: ${transportNames.join(', ')}.`, 78);
  }
  // Checked before the import, whose error would not mention the permission model.
  if (name === 'zeromq' && 'permission' in process && !nodeOptions().includes('--allow-addons'))
    return failure(
      'E_TRANSPORT',
      "Node's permission model denies the addon of zeromq. Use TCP, or run Node without --permission.",
      78,
    );
  try {
    return await load(options);
  } catch (error) {
    // Invalid options are a bug in the caller, so that error is rethrown.
    if (error instanceof Error && 'outcome' in error) throw error;
    if (error instanceof Error && 'code' in error && (error.code === 'E_TLS' || error.code === 'E_CURVE'))
      return failure(error.code, textOf(error), 78);
    return unloadable(name, error);
  }
}

/**
 * Explains why a transport could not be loaded, and what to do: its package or native library is missing, or not built for this platform.
 */
export function unloadable(name: string, error: unknown): Failure {
  const [reason = ''] = String(isError(error) ? error.message : error).split('\n');
  const missing = /Cannot find package '([^']+)'/u.exec(reason)?.[1];
  const incomplete = reason.startsWith('Cannot find module')
    ? 'Install the package zeromq again (in a checkout: npm run build)'
    : '';
  const install = missing === undefined ? incomplete : `Install the package ${missing}`;
  // These are the errors of a copy of zeromq in a CommonJS bundle and in an ES module.
  const ofBundle = /Manifest file not found|Dynamic require|__dirname/u.test(reason)
    ? ' A bundle cannot contain the package zeromq: leave it out (esbuild: --external:zeromq), and install it beside the bundle.'
    : '';
  const fact = `the transport ${name} cannot be loaded here (${reason}).${ofBundle}`;
  const advice = install === '' ? 'Use the transport tcp.' : `${install}, or use the transport tcp.`;
  return failure('E_TRANSPORT', { fact, advice, reason: 'missing-transport', fields: { install } }, 78);
}

/** Creates a member's storage: files in a directory, or memory for experiments. */
export async function loadStorage(
  kind: 'file' | 'memory',
  options: {
    readonly directory: string;
    readonly host: Host;
    /** Writes one line to the operator's log. */
    readonly report: (text: string) => void;
    readonly onSync?: ((durationMs: number) => void) | undefined;
  },
): Promise<Storage> {
  if (kind === 'memory') return (await import('@quorate/storage-memory')).memoryStorage({ host: options.host });
  const { fileStorage, nodeDisk } = await import('@quorate/storage-file');
  const { directory, host, report, onSync } = options;
  return fileStorage({ directory, disk: nodeDisk({ report, crc32: host.crc32 }), host, report, ...(onSync && { onSync }) });
}

/** Creates the storage of a node, which all its replicas share. */
export async function loadSharedStorage(
  kind: 'file' | 'memory',
  { directory, host, report }: { readonly directory: string; readonly host: Host; readonly report: (text: string) => void },
): Promise<SharedStorage> {
  if (kind === 'memory') return (await import('@quorate/storage-memory')).memorySharedStorage({ host });
  const { fileSharedStorage, nodeDisk } = await import('@quorate/storage-file');
  return fileSharedStorage({ directory, disk: nodeDisk({ report, crc32: host.crc32 }), host, report });
}

function erased<M>(core: CoreKind<M>): CoreKind<never> {
  return core as unknown as CoreKind<never>;
}

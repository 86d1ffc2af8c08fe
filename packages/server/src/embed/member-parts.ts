import { isFailure } from '@quorate/interface';
import type { CoreKind, Failure, Host, MessageCodec, Transport } from '@quorate/interface';
import { advised, defaultTimers } from '@quorate/runtime/internal';
import * as assembly from '@quorate/member/internal';
import { peerUrlOf, urlProblems, urlRulesOf, usage } from '@quorate/member/internal';
import type { Platform, UrlRules } from '@quorate/member/internal';
import { clientLinkBounds, linkBounds } from '@quorate/replica';
import { preferenceProblems } from '@quorate/replica/internal';
import { loadTransport } from '../bootstrap/load-parts.ts';
import { nodeChecks } from '../bootstrap/node-checks.ts';
import { orThrow } from '../offline/command-error.ts';
import { createCore, createPart, PartError } from '../parts/create-parts.ts';
import type { ProtocolContext } from '../parts/parts.ts';
import { servicePartsOf } from '../parts/service-parts.ts';
import type { PartsMember } from '../parts/service-parts.ts';
import { processMemorySource } from '../service/state-memory.ts';
import type { ResolvedOptions } from './member-options.ts';
import { listedProtocol } from '../parts/listed-protocol.ts';

/** The options from which members and nodes alike make their parts. Only a node has `electionTimeoutMs`. */
export type PartOptions = Omit<ResolvedOptions, 'state' | 'stateMachine' | 'compareStatesEvery'> & {
  readonly electionTimeoutMs?: number | undefined;
};

interface PeerParts {
  readonly core: CoreKind<never>;
  readonly codec?: MessageCodec<never>;
  readonly transport: Transport;
}

/** Returns the core, the codec and the transport between members, and what the start needs on Node. Throws `E_USAGE` for conflicting options. */
export async function peerPartsOf(options: PartOptions, host: Host): Promise<{ parts: PeerParts; platform: Platform }> {
  const { codec: givenCodec = listedProtocol(options.protocols, options.core)?.codec, transport: given, listenUrl } = options;
  const member = partsMemberOf(options);
  const core = await coreOf(options, member);
  // A generated codec may be a class with static methods.
  const codec = (
    typeof givenCodec === 'function' && !('encode' in givenCodec)
      ? await created(createPart('codec', () => givenCodec(protocolContextOf(member))))
      : givenCodec
  ) as MessageCodec<never> | undefined;
  const own =
    typeof given === 'function' ? servicePartsOf({ ...schemeOf(options), transport: given }, member).transport : undefined;
  const create = (listen: readonly string[]): Promise<Transport | Failure> =>
    own === undefined ? loadPeerTransport(options, listen) : created(own(listen, host));
  const transport = typeof given === 'object' ? given : partOrThrow(await create([member.url]));
  // Only the transport that a function has created can tell whether it protects addresses beyond loopback.
  const urlRules = urlRulesFor(options, own === undefined ? undefined : transport);
  if (listenUrl !== undefined) peerUrlOf(listenUrl, 'the option "listenUrl"', urlRules);
  const joinTransport = typeof given === 'object' ? undefined : () => create([]);
  const platform = { checks: nodeChecks, urlRules, joinTransport, memory: processMemorySource(options.forceCollections) };
  return { parts: { core, transport, ...(codec && { codec }) }, platform };
}

/** Returns the facts about the member that the functions among its parts receive. */
export function partsMemberOf(options: PartOptions): PartsMember {
  const { name, listenUrl, directory, onEvent } = options;
  const { own, urlRules } = clusterOf(options);
  // In memory, nothing forwards the URL that the others dial to another one.
  const [url = ''] =
    listenUrl === undefined || options.transport === 'memory'
      ? own.peerUrls
      : [peerUrlOf(listenUrl, 'the option "listenUrl"', urlRules)];
  const report = (text: string): void =>
    onEvent === undefined ? assembly.emitWarning(text) : onEvent({ type: 'log', level: 'warn', text, peer: undefined });
  const timers = defaultTimers(options.core === undefined ? undefined : options.electionTimeoutMs);
  return { name, members: Object.keys(options.members), timers, url, directory, report };
}

/** Checks the options for the network between members. Returns all members, this member's own entry, and the rules for URLs. */
export function clusterOf(options: PartOptions): ReturnType<typeof assembly.clusterOf> & { readonly urlRules: UrlRules } {
  const problem = conflictOf(options);
  if (problem !== undefined) throw usage(problem);
  const urlRules = urlRulesFor(options, undefined);
  return { ...assembly.clusterOf(options, urlRules), urlRules };
}

function conflictOf(options: PartOptions): string | undefined {
  const { transport, scheme, listenUrl, peerTls, peerCurve, joinTransport, existing } = options;
  if (peerCurve !== undefined && (peerTls !== undefined || (transport ?? 'zeromq') !== 'zeromq'))
    return 'the option "peerCurve" selects the ZeroMQ transport: remove the options "transport" and "peerTls"';
  if (peerTls !== undefined && transport === 'zeromq')
    return 'the transport zeromq has no TLS: replace "peerTls" with "peerCurve"';
  if (peerTls !== undefined && (transport ?? 'tcp') !== 'tcp')
    return 'the options "peerTls" and "transport" cannot be used together: remove one';
  if (listenUrl !== undefined && typeof transport === 'object')
    return 'the options "listenUrl" and "transport" cannot be used together: tell the transport where to listen';
  if (scheme !== undefined && typeof transport !== 'function')
    return 'the option "scheme" applies only if "transport" is a function: remove it';
  if (scheme !== undefined && (joinTransport !== undefined || typeof existing === 'object'))
    return 'with the option "scheme", the function "transport" also creates the second transport: remove "joinTransport", and give "existing" only as true';
  if (options.storage === 'memory' && options.durable === true)
    return 'the option "durable" is true, but the storage memory loses its data with the member: remove one';
  return undefined;
}

/** `made` is what the function `transport` has returned. Without it, the rules for such a transport allow any host. */
function urlRulesFor({ transport, scheme, insecure, peerTls, peerCurve }: PartOptions, made: Transport | undefined): UrlRules {
  if (typeof transport === 'object') return urlRulesOf(transport, insecure);
  if (typeof transport === 'function')
    return {
      allowsOtherSchemes: scheme === undefined,
      scheme,
      missingSecurity: made && urlRulesOf(made, insecure).missingSecurity,
    };
  const isProtected = insecure || transport === 'memory' || (peerTls ?? peerCurve) !== undefined;
  return {
    // In memory, a URL is only a name.
    allowsOtherSchemes: transport === 'memory',
    missingSecurity: isProtected ? undefined : transport === 'zeromq' ? 'peerCurve' : 'peerTls',
  };
}

/** Loads a built-in transport between members. */
function loadPeerTransport(options: PartOptions, listen: readonly string[]): Promise<Transport | Failure> {
  const { transport, peerTls: tls, peerCurve: curve, limits } = options;
  const name = typeof transport === 'string' ? transport : curve === undefined ? 'tcp' : 'zeromq';
  return loadTransport(name, { listen, tls, curve, ...linkBounds(limits) });
}

/** Returns the transport for clients, or undefined if the member accepts no clients. */
export async function clientTransportOf(options: ResolvedOptions): Promise<Transport | undefined> {
  const { clientUrl, clientTransport, clientTls, clientGuard, insecure, limits } = options;
  if (clientUrl === undefined && clientTls !== undefined) throw usage('the option "clientTls" requires the option "clientUrl"');
  if (clientUrl === undefined) return clientTransport;
  const isGuarded =
    insecure || typeof clientTls?.trustedCaFile === 'string' || (clientTls !== undefined && clientGuard !== undefined);
  const problems = urlProblems(
    clientUrl,
    'clientUrl',
    isGuarded ? undefined : 'clientTls with trustedCaFile or with a clientGuard',
  );
  if (clientTransport !== undefined)
    problems.push('the options "clientUrl" and "clientTransport" cannot be used together: remove one');
  if (problems.length > 0) throw usage(problems.join('; '));
  return partOrThrow(await loadTransport('tcp', { listen: [clientUrl], tls: clientTls, ...clientLinkBounds(limits) }));
}

/** Returns the consensus core, Raft by default. */
export async function coreOf(options: PartOptions, member: PartsMember): Promise<CoreKind<never>> {
  const core = await created(
    createCore(listedProtocol(options.protocols, options.core)?.core ?? options.core, protocolContextOf(member)),
  );
  const [problem] = preferenceProblems(options, core);
  if (problem !== undefined) throw usage(problem);
  return core;
}

function protocolContextOf({ name, members, timers }: PartsMember): ProtocolContext {
  return { name, members, timers };
}

/** Returns the option `scheme` as a field of `Parts`. */
export function schemeOf({ scheme }: PartOptions): { readonly scheme?: string } {
  return scheme === undefined ? {} : { scheme };
}

/** Waits for a part. If the program's function fails, this rejects with `E_USAGE`, whose `cause` is what the function threw. */
export function created<Part>(part: Promise<Part>): Promise<Part> {
  return part.catch((error: unknown) => {
    if (!(error instanceof PartError)) throw error;
    if (!('cause' in error)) throw usage(error.message.slice(0, -1));
    throw Object.assign(usage(`${error.message} (${String(error.cause)}). Correct that option, or what it needs`), {
      cause: error.cause,
    });
  });
}

/** Returns a result, or throws it if it is a failure, with advice that names options instead of flags. */
export function partOrThrow<T>(result: T | Failure): T {
  return orThrow<T>(isFailure(result) ? advised(result, 'member') : result);
}

import { isFailure } from '@quorate/interface';
import type { CoreKind, Failure, Host, Storage, Transport } from '@quorate/interface';
import * as assembly from '@quorate/member/assembly';
import { inOptionTerms, peerUrlOf, urlProblems, urlRulesOf, usage } from '@quorate/member/assembly';
import type { Platform, UrlRules } from '@quorate/member/assembly';
import { clientLinkBounds, linkBounds } from '@quorate/replica';
import type { ReplicaEvent } from '@quorate/replica';
import { loadProtocol, loadStorage, loadTransport } from '../bootstrap/load-parts.ts';
import { nodeChecks } from '../bootstrap/node-checks.ts';
import { orThrow } from '../offline/command-error.ts';
import type { ResolvedOptions } from './member-options.ts';
import { processMemorySource } from '../service/state-memory.ts';

/** The options from which members and nodes alike make their network and their core. */
export type PeerOptions<M> = Pick<
  ResolvedOptions<M>,
  'name' | 'members' | 'core' | 'transport' | 'listenUrl' | 'peerTls' | 'peerCurve' | 'insecure' | 'limits'
>;

/** Returns the core and the transport between members, and what the start needs on Node. Throws `E_USAGE` for conflicting options. */
export async function peerPartsOf<M>(
  options: PeerOptions<M>,
): Promise<{ readonly core: CoreKind<M>; readonly transport: Transport; readonly platform: Platform }> {
  const { own, urlRules } = clusterOf(options);
  const listen = listenUrlsOf(options, own.peerUrls, urlRules);
  const core = await coreOf(options);
  const transport = options.transport ?? partOrThrow(await loadPeerTransport(options, listen));
  const joinTransport = options.transport === undefined ? () => loadPeerTransport(options, []) : undefined;
  return { core, transport, platform: { checks: nodeChecks, urlRules, joinTransport, memory: processMemorySource() } };
}

/** Returns the storage of an embedded member. `directory` is undefined if the caller supplied the storage. */
export async function storageOf<M>(
  options: ResolvedOptions<M>,
  host: Host,
): Promise<{ readonly storage: Storage; readonly directory?: string }> {
  const { storage, name, directory = `./${name}.quorate`, onEvent } = options;
  if (storage !== undefined) return { storage };
  const report = (text: string): void => onEvent?.(storageWarning(text));
  return { directory, storage: await loadStorage('file', { directory, host, report }) };
}

/** Returns the event for a line that the default storage reports. */
export function storageWarning(text: string): ReplicaEvent {
  return { type: 'log', level: 'warn', text: inOptionTerms(text), peer: undefined };
}

/** Checks the options for the network between members. Returns all members, this member's own entry, and the rules for URLs. */
export function clusterOf<M>(options: PeerOptions<M>): ReturnType<typeof assembly.clusterOf> & { readonly urlRules: UrlRules } {
  const { transport, insecure, peerTls, peerCurve } = options;
  if (peerCurve !== undefined && (transport ?? peerTls) !== undefined)
    throw usage('the option "peerCurve" selects the ZeroMQ transport: remove the options "transport" and "peerTls"');
  if (transport !== undefined && peerTls !== undefined)
    throw usage('the options "peerTls" and "transport" cannot be used together: remove one');
  const isProtected = insecure || (peerTls ?? peerCurve) !== undefined;
  const urlRules =
    transport === undefined
      ? { allowsOtherSchemes: false, missingSecurity: isProtected ? undefined : 'peerTls' }
      : urlRulesOf(transport, insecure);
  return { ...assembly.clusterOf(options, urlRules), urlRules };
}

/** Returns the URLs at which the default transport listens for members. Throws `E_USAGE` if `listenUrl` is not allowed. */
function listenUrlsOf<M>(
  { listenUrl, transport }: PeerOptions<M>,
  advertised: readonly string[],
  rules: UrlRules,
): readonly string[] {
  if (listenUrl === undefined) return advertised;
  if (transport !== undefined)
    throw usage('the options "listenUrl" and "transport" cannot be used together: tell the transport where to listen');
  return [peerUrlOf(listenUrl, 'the option "listenUrl"', rules)];
}

/** Loads the default transport between members: TCP, or ZeroMQ for CURVE. */
function loadPeerTransport<M>(options: PeerOptions<M>, listen: readonly string[]): Promise<Transport | Failure> {
  const { peerTls: tls, peerCurve: curve, limits } = options;
  return loadTransport(curve === undefined ? 'tcp' : 'zeromq', { listen, tls, curve, ...linkBounds(limits) });
}

/** Returns the transport for clients, or undefined if the member accepts no clients. */
export async function clientTransportOf<M>(options: ResolvedOptions<M>): Promise<Transport | undefined> {
  const { clientUrl, clientTransport, clientTls, insecure, limits } = options;
  if (clientUrl === undefined && clientTls !== undefined) throw usage('the option "clientTls" requires the option "clientUrl"');
  if (clientUrl === undefined) return clientTransport;
  const isGuarded = insecure || typeof clientTls?.trustedCaFile === 'string';
  const problems = urlProblems(clientUrl, 'clientUrl', isGuarded ? undefined : 'clientTls with trustedCaFile');
  if (clientTransport !== undefined)
    problems.push('the options "clientUrl" and "clientTransport" cannot be used together: remove one');
  if (problems.length > 0) throw usage(problems.join('; '));
  return partOrThrow(await loadTransport('tcp', { listen: [clientUrl], tls: clientTls, ...clientLinkBounds(limits) }));
}

/** Returns the consensus core, Raft by default. */
export async function coreOf<M>({ core }: PeerOptions<M>): Promise<CoreKind<M>> {
  return core ?? partOrThrow(await loadProtocol('raft', { heartbeatMs: 100, electionTimeoutMs: 1000 })).core;
}

/** Returns a result, or throws it if it is a failure, with advice that names options instead of flags. */
export function partOrThrow<T>(result: T | Failure): T {
  return orThrow<T>(isFailure(result) ? { ...result, text: inOptionTerms(result.text) } : result);
}

import { at, ConsensusError, describeValue } from '@quorate/interface';
import type { Transport } from '@quorate/interface';
import type { ClusterMember } from '../bootstrap/member-ids.ts';
import { isLoopback, parseMemberUrl, peerSchemes } from './member-url.ts';

/** Which URLs members may have. */
export interface UrlRules {
  /** If true, a URL may have a scheme that no built-in transport uses. It is then taken as it is. */
  readonly allowsOtherSchemes: boolean;
  /** The security option without which a URL must be on loopback. If it is undefined, any host is allowed. */
  readonly missingSecurity: string | undefined;
  /** A scheme that may stand for `tcp`, which is what the membership records. */
  readonly scheme?: string | undefined;
}

/** Returns the rules for a transport that the caller supplied. */
export function urlRulesOf(transport: Transport, insecure: boolean): UrlRules {
  const isProtected = insecure || transport.exposure?.isAuthenticated === true;
  return {
    allowsOtherSchemes: true,
    missingSecurity: isProtected ? undefined : 'a transport that has TLS with trustedCaFile, or CURVE',
  };
}

/** Returns all members and the one called `name`, with normalised URLs. Throws `E_USAGE` if that one is missing. */
export function clusterOf(
  { name, members }: { readonly name: string; readonly members: Readonly<Record<string, string>> },
  rules: UrlRules,
): { readonly cluster: readonly ClusterMember[]; readonly own: ClusterMember } {
  const cluster = checkedMembers(members, rules);
  const own = cluster.find((member) => member.name === name);
  if (own === undefined) throw usage(`the option "members" has no member called ${name}. Add it, or correct the option "name"`);
  return { cluster, own };
}

/** Returns the members with normalised URLs. Throws `E_USAGE` if a URL is invalid, or is beyond loopback without protection. */
function checkedMembers(members: Readonly<Record<string, string>>, rules: UrlRules): readonly ClusterMember[] {
  const problems: string[] = [];
  const schemes = [...new Set([rules.scheme ?? 'tcp', ...peerSchemes])];
  const result = Object.entries(members).map(([name, url]): ClusterMember => {
    if (typeof url !== 'string')
      throw usage(`the URL of ${name} must be a string such as tcp://127.0.0.1:7001, got ${describeValue(url)}`);
    // A custom transport may have its own form of addresses, and its own rules about access.
    if (rules.allowsOtherSchemes && hasOtherScheme(url)) return { name, peerUrls: [url] };
    const parsed = parseMemberUrl(url, schemes);
    problems.push(...urlProblems(url, name, rules.missingSecurity, schemes));
    return { name, peerUrls: ['bad' in parsed ? url : `tcp${parsed.href.slice(parsed.scheme.length)}`] };
  });
  if (new Set(result.map(({ peerUrls }) => peerUrls[0])).size < result.length) problems.push('two members have the same URL');
  if (problems.length > 0) throw usage(problems.join('; '));
  return result;
}

/** Returns a normalised peer URL. Throws `E_USAGE` if it is not allowed; `of` names its owner. */
export function peerUrlOf(url: string, of: string, rules: UrlRules): string {
  return at(at(checkedMembers({ [of]: url }, rules), 0).peerUrls, 0);
}

/** Checks one URL. `of` names its owner, and `missingSecurity` is as in {@link UrlRules}. */
export function urlProblems(
  url: string,
  of: string,
  missingSecurity: string | undefined,
  schemes: readonly string[] = peerSchemes,
): string[] {
  const parsed = parseMemberUrl(url, schemes);
  if ('bad' in parsed) return [`the URL of ${of}, ${JSON.stringify(url)}, ${parsed.bad}`];
  return missingSecurity === undefined || isLoopback(parsed)
    ? []
    : [`${url} of ${of} is not a loopback address and has no TLS: pass { insecure: true }, or configure ${missingSecurity}`];
}

/** Returns the URLs beyond loopback at which a transport listens without authenticating those who connect. */
export function openUrlsOf({ exposure }: Pick<Transport, 'exposure'>): readonly string[] {
  return exposure?.isAuthenticated === false ? exposure.listen.filter((url) => !isLocal(url)) : [];
}

/** Throws `E_USAGE` if a transport is open to other machines. For clients, TLS with a guard replaces their certificates. */
export function checkExposure(options: {
  readonly transport: Transport;
  readonly clientTransport?: Transport | undefined;
  readonly clientGuard?: unknown;
  readonly insecure: boolean;
}): void {
  const isGuarded = options.clientGuard !== undefined && options.clientTransport?.exposure?.listCertificates !== undefined;
  for (const option of options.insecure ? [] : (['transport', 'clientTransport'] as const)) {
    const transport = option === 'clientTransport' && isGuarded ? undefined : options[option];
    const open = transport === undefined ? [] : openUrlsOf(transport);
    if (open.length === 0) continue;
    const orGuard = option === 'transport' ? '' : ', TLS with a "clientGuard"';
    throw usage(
      `the option "${option}" listens at ${open.join(', ')}, which is not a loopback address, so anyone who can connect could read and write. Configure TLS with trustedCaFile${orGuard} or CURVE with trustedKeysFile, or pass { insecure: true }`,
    );
  }
}

/**
 * Returns true if only this machine can reach the listener. Unlike a member's URL, a listener's URL may have a path, and the port `0` or `*`.
 */
function isLocal(url: string): boolean {
  const parsed = parseMemberUrl(url.replace(/:(?:\d+|\*)(?:\/.*)?$/u, ':1'), [url.slice(0, url.indexOf(':'))]);
  return 'bad' in parsed ? /^(?:ipc|inproc|unix):/u.test(url) : isLoopback(parsed);
}

/** Returns true if the URL has a scheme that no built-in transport uses. */
function hasOtherScheme(url: string): boolean {
  const scheme = /^([a-z][a-z0-9+.-]*):\/\/./u.exec(url)?.[1];
  return scheme !== undefined && !peerSchemes.includes(scheme);
}

/** Creates the error for invalid or contradictory options. */
export function usage(text: string): ConsensusError {
  return new ConsensusError('E_USAGE', `${text}.`, 'not-applied');
}

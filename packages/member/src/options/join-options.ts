import { ConsensusError } from '@quorate/interface';
import type { Failure, StateMachine, Transport } from '@quorate/interface';
import { scaledWaitMs, textOf } from '@quorate/runtime/internal';
import type { ReplicaOptions } from '@quorate/replica';
import type { JoinSettings } from '../bootstrap/ask-to-join.ts';
import type { ClusterMember } from '../bootstrap/member-ids.ts';
import { peerUrlOf, usage } from './member-addresses.ts';
import type { UrlRules } from './member-addresses.ts';
import type { ResolvedOptions } from './member-options.ts';
import type { IdentityRequest } from '../bootstrap/member-identity.ts';
import type { Platform } from '../bootstrap/program.ts';

/** Long enough for a cluster that is started together with the new member to elect its first leader. */
const defaultJoinTimeoutMs = 30_000;

/** Returns whom a member with an empty storage asks to add it, or undefined if it does not join by itself. */
export function joinSettingsOf<M>(
  options: ResolvedOptions<M>,
  own: ClusterMember,
  stateMachine: StateMachine,
  rules: UrlRules,
): JoinSettings | undefined {
  const {
    join,
    existing = false,
    forceNewCluster,
    core,
    joinTimeoutMs = scaledWaitMs(defaultJoinTimeoutMs, core.electionTimeoutMs),
  } = options;
  // Forcing needs a storage with data. With an empty one it must fail before anybody is asked.
  if (join === undefined || forceNewCluster === true) return undefined;
  if (existing !== false) throw usage('the options "join" and "existing" cannot be used together: remove one');
  const urls = [join].flat().map((url) => peerUrlOf(url, 'the option "join"', rules));
  const others = [...new Set(urls)].filter((url) => !own.peerUrls.includes(url));
  if (others.length === 0)
    throw usage('the option "join" needs the peer URL of another member. The first member of a cluster starts without it');
  return {
    urls: others,
    timeoutMs: joinTimeoutMs,
    protocol: core.protocol,
    stateMachine,
    asLearner: options.joinAsLearner === true,
  };
}

/** Returns the replica's option `allowJoin`. A joiner's URL must satisfy the same rules as one that is given to `addMember`. */
export function joinRulesOf<M>(
  { allowJoin, token }: Pick<ResolvedOptions<M>, 'allowJoin' | 'token'>,
  rules: UrlRules,
): ReplicaOptions<M>['allowJoin'] {
  const urlProblem = (url: string): string | undefined => {
    try {
      const normal = peerUrlOf(url, 'the new member', rules);
      // Names and URLs are compared as text, so another spelling could hide that a URL is taken.
      return normal === url ? undefined : `write it as ${normal}.`;
    } catch (error) {
      if (error instanceof ConsensusError) return textOf(error);
      throw error;
    }
  };
  return allowJoin === true ? { token, urlProblem } : undefined;
}

/** Returns what creates the transport with which a new member asks the running ones, or undefined if the member is a founder. */
export function joinTransportOf<M>(
  { existing = false, joinTransport }: Pick<ResolvedOptions<M>, 'existing' | 'joinTransport'>,
  joins: boolean,
  platform: Platform,
): IdentityRequest['joinTransport'] {
  if (!joins && existing === false) return undefined;
  const given = typeof existing === 'object' ? existing : joinTransport;
  return dialerOf(given, platform, 'to join', joins ? 'joinTransport' : 'existing');
}

/** Returns what creates a transport that only dials. Throws `E_USAGE` if neither the options nor the platform have one. */
export function dialerOf(
  given: ResolvedOptions<never>['joinTransport'],
  platform: Platform,
  purpose: string,
  option: string,
): () => Promise<Transport | Failure> {
  if (given !== undefined) return () => Promise.resolve(typeof given === 'function' ? given() : given);
  if (platform.joinTransport === undefined)
    throw usage(
      `a transport can be started only once: ${purpose} with a custom transport, pass a second one as the option "${option}"`,
    );
  return platform.joinTransport;
}

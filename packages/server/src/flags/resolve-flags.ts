import { leaseProblems } from '@quorate/interface';
import type { FlagDefinition, FlagValue } from '../cli/flag-table.ts';
import { flagValues } from '../cli/flag-values.ts';
import { memberId } from '@quorate/member/internal';
import { checkSelf, readInitialCluster } from './initial-cluster.ts';
import type { LogLevel } from '../observability/logger.ts';
import type { ClusterMember, MemberFlags } from './member-flags.ts';
import type { MemberUrl } from '@quorate/member/internal';
import { buildFolderRefusal, defaultDirectory } from '../bootstrap/data-directory.ts';
import type { GivenFlags } from '../cli/parse-flags.ts';
import { configProblem, usageProblem } from '../cli/problem.ts';
import type { Problem } from '../cli/problem.ts';
import type { OwnParts } from '../parts/own-parts.ts';
import { protocolOptionsFlag, readProtocolOptions } from './part-flags.ts';
import { readSecurity } from './security-flags.ts';
import type { ClientRules } from './security-flags.ts';
import { httpsPeerUrlsIn, readListenerUrls, withEtcdSchemes } from './url-flags.ts';
import type { ListenerUrls } from './url-flags.ts';

/** The resolved flags of a member. `flags` is usable only if `problems` is empty. */
export interface ResolvedFlags {
  readonly flags: MemberFlags;
  readonly problems: readonly Problem[];
  readonly warnings: readonly string[];
}

/** The definitions that the flags are checked against. */
export interface FlagSchema extends ClientRules {
  readonly table: readonly FlagDefinition[];
  /** The flags of the service itself. */
  readonly extra: readonly FlagDefinition[];
  readonly clientSchemes: readonly string[];
  /** True for a node, whose groups choose an odd number of voters by themselves. */
  readonly isNode?: boolean;
  readonly parts?: OwnParts;
  /** True for a subcommand, which connects to no member and therefore needs no certificate for `https` peer URLs. */
  readonly isOffline?: boolean;
}

/** Validates the given flags and converts them into a member's settings. All problems are reported together. */
export function resolveFlags(given: GivenFlags, schema: FlagSchema): ResolvedFlags {
  const { table, extra, clientSchemes } = schema;
  const { values, problems: wrong } = flagValues([...table, ...extra], given);
  const problems: Problem[] = [...given.problems, ...wrong];
  const warnings: string[] = [...given.warnings];
  const get = (flag: string): string => String(values.get(flag));
  const number = (flag: string): number => Number(values.get(flag));
  const list = (flag: string): readonly string[] => (values.get(flag) ?? []) as readonly string[];
  const name = get('name');
  const urls = withEtcdSchemes(list, schema.isOffline === true || Boolean(values.get('peer-cert-file')));
  const listenerUrls = readListenerUrls(urls, clientSchemes, problems);
  const initialCluster = readCluster(name, { parts: urls('initial-cluster'), listenerUrls }, problems);
  const flags: MemberFlags = {
    name,
    dataDir: get('data-dir') === '' ? defaultDirectory(name) : get('data-dir'),
    protocol: get('protocol'),
    ...(table.includes(protocolOptionsFlag) && readProtocolOptions(list('protocol-options'), schema.parts, problems)),
    transport: get('transport'),
    storage: get('storage') === 'memory' && schema.parts?.storage === undefined ? 'memory' : 'file',
    listenClientUrls: listenerUrls.listenClient.map(hrefOf),
    advertiseClientUrls: listenerUrls.advertiseClient.map(hrefOf),
    listenPeerUrls: listenerUrls.listenPeer.map(hrefOf),
    initialAdvertisePeerUrls: listenerUrls.advertisePeer.map(hrefOf),
    initialCluster,
    httpsPeerUrls: httpsPeerUrlsIn(list),
    initialClusterToken: get('initial-cluster-token'),
    initialClusterState: get('initial-cluster-state') === 'existing' ? 'existing' : 'new',
    forceNewCluster: values.get('force-new-cluster') === true,
    ...(list('preferred-leaders').length > 0 && { preferredLeaders: list('preferred-leaders') }),
    ...(values.get('keep-slow-leader') === true && { keepSlowLeader: true }),
    standbys: list('standbys'),
    healAfterMs: number('heal-after'),
    ...(values.get('self-repair') === true && { selfRepair: { wiped: values.get('self-repair-wiped') === true } }),
    heartbeatMs: number('heartbeat-interval'),
    electionTimeoutMs: number('election-timeout'),
    ...(number('read-lease') > 0 && { lease: { durationMs: number('read-lease'), maxDrift: number('max-clock-drift') / 100 } }),
    snapshotCount: number('snapshot-count'),
    scrubIntervalMs: number('scrub-interval'),
    maxRequestBytes: number('max-request-bytes'),
    logFormat: get('log-format') === 'json' ? 'json' : 'text',
    logLevel: logLevelOf(get('log-level')),
    logOutputs: list('log-outputs'),
    listenApiUrls: listenerUrls.listenApi.map(hrefOf),
    listenMetricsUrls: listenerUrls.listenMetrics.map(hrefOf),
    listenNativeUrls: listenerUrls.listenNative.map(hrefOf),
    cors: readOrigins(list('cors'), problems),
    hostWhitelist: [...new Set([...list('host-whitelist'), ...advertisedHosts(listenerUrls)])],
    ...(list('host-whitelist').length > 0 && { alwaysCheckHost: true }),
    insecure: values.get('insecure') === true,
    given: new Set(given.values.keys()),
    extra: new Map(extra.map((flag): [string, FlagValue] => [flag.name, values.get(flag.name) ?? ''])),
  };
  checkName(name, problems);
  if (get('data-dir') === '') checkDefaultDirectory(flags, problems);
  checkPreferredLeaders(flags, problems);
  checkTiming(flags, problems);
  checkLease(flags, problems);
  const { warnings: exposed, ...tls } = readSecurity(values, { listenerUrls, flags }, schema, problems);
  checkIds(flags, problems);
  warnings.push(...exposed);
  if (flags.transport === 'memory' && schema.parts?.transport === undefined) checkAlone(flags, problems, warnings);
  // A member that joins need not list all others.
  const isEven = schema.isNode === true ? initialCluster.length === 2 : initialCluster.length % 2 === 0;
  if (isEven && flags.initialClusterState === 'new')
    warnings.push(
      `a cluster of ${initialCluster.length} members tolerates no more failures than one of ${initialCluster.length - 1}; use an odd number`,
    );
  if (flags.storage === 'memory')
    warnings.push("--storage memory loses all data, including this member's votes, when the process ends");
  return { flags: { ...flags, ...tls }, problems, warnings };
}

const hrefOf = ({ href }: MemberUrl): string => href;

function advertisedHosts({ advertiseClient, advertisePeer }: ListenerUrls): readonly string[] {
  return [...advertiseClient, ...advertisePeer].map(({ host }) => host);
}

function logLevelOf(word: string): LogLevel {
  if (word === 'debug' || word === 'info') return 'info';
  return word === 'warn' ? 'warn' : 'error';
}

function readCluster(
  name: string,
  { parts, listenerUrls }: { readonly parts: readonly string[]; readonly listenerUrls: ListenerUrls },
  problems: Problem[],
): readonly ClusterMember[] {
  if (parts.length === 0) return [{ name, peerUrls: listenerUrls.advertisePeer.map(hrefOf) }];
  const cluster = readInitialCluster(parts, problems);
  // If no entry could be parsed, that has been reported already.
  if (cluster.length > 0)
    checkSelf(cluster, { name, advertise: listenerUrls.advertisePeer, listen: listenerUrls.listenPeer }, problems);
  return cluster;
}

function readOrigins(texts: readonly string[], problems: Problem[]): readonly string[] {
  return texts.map((text) => {
    const origin = text === '*' ? text : /^([a-z][a-z0-9+.-]*:\/\/[^\s/?#]+)\/?$/iu.exec(text)?.[1]?.toLowerCase();
    if (origin === undefined) {
      const allowed = 'an origin such as https://app.example, or *';
      problems.push(configProblem('E_URL', `--cors has the invalid entry ${JSON.stringify(text)}. Use ${allowed}.`));
    }
    return origin ?? text;
  });
}

function checkAlone({ initialCluster, initialClusterState }: MemberFlags, problems: Problem[], warnings: string[]): void {
  const why = '--transport memory reaches no other process, and a service runs one member in each';
  const remedy = 'Use --transport tcp or zeromq for a cluster of several members';
  // The flags do not show members that are added later.
  if (initialCluster.length <= 1 && initialClusterState === 'new') warnings.push(`${why}. ${remedy}`);
  else
    problems.push(configProblem('E_TRANSPORT', `${why}. ${remedy}, or leave out --initial-cluster and --initial-cluster-state.`));
}

function checkDefaultDirectory({ storage, dataDir }: MemberFlags, problems: Problem[]): void {
  const refusal = storage === 'file' ? buildFolderRefusal(dataDir, '--data-dir') : undefined;
  if (refusal !== undefined) problems.push(configProblem('E_DATA_DIR', refusal));
}

function checkName(name: string, problems: Problem[]): void {
  if (/^[^\s=,/\\]{1,128}$/u.test(name)) return;
  const allowed = '1 to 128 characters without spaces, commas, slashes or "="';
  problems.push(configProblem('E_NAME', `--name must be ${allowed}, but is ${JSON.stringify(name)}.`));
}

// An unknown name may be that of a member that joins later. The leader logs a warning about it.
function checkPreferredLeaders({ preferredLeaders: names = [] }: MemberFlags, problems: Problem[]): void {
  if (names.includes('') || new Set(names).size < names.length)
    problems.push(usageProblem('E_FLAG_VALUE', '--preferred-leaders has an empty or repeated name. List each member once.'));
}

function checkLease(flags: MemberFlags, problems: Problem[]): void {
  if (leaseProblems(flags).length === 0) return;
  const allowed = `0, or between twice --heartbeat-interval (${2 * flags.heartbeatMs}) and --election-timeout (${flags.electionTimeoutMs})`;
  problems.push(configProblem('E_TIMING', `--read-lease must be ${allowed}, but is ${flags.lease?.durationMs}.`));
}

function checkTiming({ heartbeatMs, electionTimeoutMs }: MemberFlags, problems: Problem[]): void {
  if (heartbeatMs < electionTimeoutMs / 2) return;
  const got = `--heartbeat-interval must be less than half of --election-timeout (${electionTimeoutMs}), but is ${heartbeatMs}`;
  const text = `${got}. Lower --heartbeat-interval, or raise --election-timeout.`;
  problems.push(configProblem('E_TIMING', text));
}

// Member ids are 48-bit hashes. A collision is extremely unlikely, but would be fatal.
function checkIds({ initialCluster, initialClusterToken }: MemberFlags, problems: Problem[]): void {
  const seen = new Map<number, string>();
  for (const member of initialCluster) {
    const id = memberId(initialClusterToken, member);
    const other = seen.get(id);
    if (other !== undefined && other !== member.name) {
      const text = `${member.name} and ${other} have the same member id ${id}. Rename one of them.`;
      problems.push(configProblem('E_CLUSTER', text));
    }
    seen.set(id, member.name);
  }
}

import { isFailure } from '@quorate/interface';
import type { Failure, Host, Storage, StoredMember, Transport } from '@quorate/interface';
import type { Audience } from '@quorate/runtime/internal';
import type { ReplicaOptions } from '@quorate/replica';
import { clusterIdOf, genesisOf, memberId } from './member-ids.ts';
import type { ClusterMember } from './member-ids.ts';
import { askToJoin } from './ask-to-join.ts';
import type { JoinSettings } from './ask-to-join.ts';
import { joinCluster } from './join-cluster.ts';
import type { MachineChecks } from './machine-checks.ts';
import { repairedIdentity } from '../repair/repair-record.ts';
import { missingMethods, readStored, rememberGenesis, setMark, unsupported } from './stored-member.ts';

/** The identity of a member in its cluster, in the form of replica options. */
export type MemberIdentity = Required<
  Pick<ReplicaOptions<never>, 'self' | 'name' | 'clusterId' | 'genesis' | 'peerUrls' | 'addresses'>
> & {
  /** The id of the history of the cluster that a new member has joined. */
  readonly history?: string;
};

/** What the flags or options say about a member, from which its identity is determined. */
export interface IdentityRequest extends ClusterMember {
  readonly token: string;
  readonly cluster: readonly ClusterMember[];
  readonly storage: Storage;
  readonly host: Host;
  readonly checks?: MachineChecks | undefined;
  /** Creates the transport for asking a running cluster. If absent, an empty directory starts a new cluster. */
  readonly joinTransport?: (() => Promise<Transport | Failure>) | undefined;
  /** If set, an empty storage asks these members to add it. Otherwise it must have been added already. */
  readonly join?: JoinSettings | undefined;
  readonly report: (text: string) => void;
  /** Default: the operator of a service. */
  readonly audience?: Audience | undefined;
  /** The timeout from which the waits for other members derive. Default: 1 000 ms. */
  readonly electionTimeoutMs?: number;
  /** This member's protocol. If it is given, the member does not join a cluster of another one. */
  readonly protocol?: string;
  /** The further protocols that this member can run. They count if the cluster has changed its protocol. */
  readonly otherProtocols?: readonly string[];
  /** Called with the name of the state machine of a running cluster that this member was added to. */
  readonly onMachineName?: ((name: string) => unknown) | undefined;
}

/**
 * Determines a member's identity (bootstrap). A storage that holds a member decides it. An empty storage takes it from the flags,
 * or from the cluster that it joins.
 */
export async function resolveIdentity(request: IdentityRequest): Promise<MemberIdentity | Failure> {
  const { storage, joinTransport } = request;
  const stored = await readStored(storage, request.checks);
  if (isFailure(stored)) return stored;
  const fresh = identityOfSettings(request);
  if (stored.owner !== undefined) return storedIdentity(stored.owner, stored, fresh, request);
  const repaired = await repairedIdentity(request);
  if (repaired !== undefined)
    return isFailure(repaired) ? repaired : ((await rememberGenesis(storage, repaired.genesis)) ?? { ...fresh, ...repaired });
  if (joinTransport === undefined) return fresh;
  if (request.join !== undefined) {
    const transport = unsupported('the option "join"', storage) ?? (await joinTransport());
    const added = isFailure(transport) ? transport : await askToJoin(request, request.join, transport);
    return isFailure(added) ? added : ((await rememberGenesis(storage, added.genesis)) ?? { ...fresh, ...added });
  }
  const joined = await joinCluster({ ...request, directory: stored.directory }, joinTransport);
  const missing = missingMethods(storage).join(', ');
  const limitation = `A storage without ${missing} cannot store the identity of an added member, so that member cannot restart.`;
  if (isFailure(joined)) return missing === '' ? joined : { ...joined, text: `${joined.text} ${limitation}` };
  if (missing !== '') request.report(limitation);
  // The configuration is stored before the identity, because a new member's log does not mention that member until it has caught
  // up.
  return (await rememberGenesis(storage, joined.genesis)) ?? { ...fresh, ...joined };
}

/** Returns the identity that the settings give a founding member. */
export function identityOfSettings(request: IdentityRequest): MemberIdentity {
  const { name, peerUrls, token, cluster } = request;
  const self = memberId(token, cluster.find((member) => member.name === name) ?? request);
  return {
    name,
    peerUrls,
    self,
    clusterId: clusterIdOf(token, cluster),
    genesis: genesisOf(token, cluster),
    addresses: new Map(),
  };
}

function storedIdentity(
  owner: NonNullable<StoredMember['owner']>,
  stored: StoredMember,
  fresh: MemberIdentity,
  { cluster, report, checks }: IdentityRequest,
): MemberIdentity {
  const { directory = 'the storage' } = stored;
  const warning = stored.directory === undefined ? undefined : checks?.checkUsedDirectory?.(directory);
  if (warning !== undefined) report(warning);
  const { clusterId, member: self } = owner;
  const { name, peerUrls } = fresh;
  // A restored cluster is recognised by its member ids, which depend only on the flags. Its cluster id also depends on the
  // backup.
  const hasFirstFlags = stored.marks.includes('restored')
    ? stored.genesis?.voters.join() === fresh.genesis.voters.join()
    : clusterId === fresh.clusterId;
  // These are the flags of another member of the same cluster. Pass them on, so that the storage refuses them before it writes
  // anything.
  if (hasFirstFlags && name !== owner.name && fresh.genesis.voters.includes(fresh.self)) return { ...fresh, clusterId };
  const candidates = [stored.genesis, hasFirstFlags ? fresh.genesis : undefined];
  // If neither candidate lists this member, the configuration comes from the log. Until then one without voters is used, which
  // cannot commit anything.
  const unknown = { id: 0, voters: [], learners: [self], members: [{ id: self, name, peerUrls, diskId: '' }] };
  const genesis = candidates.find((config) => config?.members.some(({ id }) => id === self)) ?? unknown;
  if (!hasFirstFlags && genesis.id === 0)
    report(
      `${directory} was created for ${owner.name} with different member names, peer URLs or cluster token than are set now; it remains member ${self.toString(16)} of cluster ${clusterId}`,
    );
  const matchesFirstStart = (member: ClusterMember): boolean =>
    genesis.members.some((info) => info.name === member.name && info.peerUrls.join() === member.peerUrls.join());
  const addresses = new Map(cluster.map((member) => [member.name, matchesFirstStart(member) ? [] : member.peerUrls]));
  return { name, peerUrls, self, clusterId, genesis, addresses };
}

/**
 * Stores the genesis configuration after a successful start, so that the member can later start with different flags. A start
 * without `--force-new-cluster` also clears the `forced` mark.
 */
export async function persistIdentity(
  { storage, report }: IdentityRequest,
  { genesis }: MemberIdentity,
  isForced = false,
): Promise<void> {
  const reportFailure = (problem: Failure | undefined): void => problem && report(`${problem.code}: ${problem.text}`);
  const stored = await readStored(storage);
  if (isFailure(stored)) return reportFailure(stored);
  if (!isForced && stored.marks.includes('forced')) reportFailure(await setMark(storage, 'forced', false));
  if (genesis.voters.length > 0 && stored.genesis === undefined) reportFailure(await rememberGenesis(storage, genesis));
}

/**
 * Stores the genesis configuration after a failed start, so that the member can retry with different flags, such as another
 * address. It does so only if this start created the storage, which then has the random `newDiskId`; any other storage is left
 * untouched.
 */
export async function persistNewIdentity(request: IdentityRequest, identity: MemberIdentity, newDiskId: string): Promise<void> {
  const stored = await readStored(request.storage);
  // Only the prefix is compared, because the replica appends its state machine's version to the disk id.
  if (!isFailure(stored) && stored.owner?.diskId.startsWith(newDiskId) === true) await persistIdentity(request, identity);
}

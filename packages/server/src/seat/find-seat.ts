import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isFailure } from '@quorate/interface';
import type { Failure, Transport } from '@quorate/interface';
import type { ReplicaOptions } from '@quorate/replica';
import { clusterIdOf, genesisOf, memberId } from '../identity.ts';
import type { ClusterMember } from '../member-flags.ts';
import { askCluster } from './ask-cluster.ts';
import { forcedMark, genesisIn, ownerOf, rememberGenesis, restoreMark, unfinishedRestore } from './seat-file.ts';

/** The place of a process in a cluster, as options of its replica. */
export type Seat = Required<Pick<ReplicaOptions<never>, 'self' | 'name' | 'clusterId' | 'genesis' | 'peerUrls' | 'addresses'>>;

/** What flags or options say about a member. */
export interface SeatRequest extends ClusterMember {
  readonly token: string;
  readonly cluster: readonly ClusterMember[];
  /** Undefined: the storage has no directory. */
  readonly directory: string | undefined;
  /** Makes a transport with which to ask a running cluster. Absent: an empty directory begins a new cluster. */
  readonly asking?: (() => Promise<Transport | Failure>) | undefined;
  readonly report: (text: string) => void;
}

/** A directory says who its member is. Only an empty one takes that from the flags, or from the cluster that it joins. */
export async function findSeat(request: SeatRequest): Promise<Seat | Failure> {
  const { name, peerUrls, token, cluster, directory, asking } = request;
  const unfinished = directory === undefined ? undefined : unfinishedRestore(directory);
  if (unfinished !== undefined) return unfinished;
  const own = cluster.find((member) => member.name === name) ?? request;
  const fresh = {
    name,
    peerUrls,
    self: memberId(token, own),
    clusterId: clusterIdOf(token, cluster),
    genesis: genesisOf(token, cluster),
    addresses: new Map(),
  };
  if (directory !== undefined && existsSync(join(directory, 'identity'))) return storedSeat(directory, fresh, request);
  if (asking === undefined) return fresh;
  const joined = await askCluster(request, asking);
  if (isFailure(joined)) return joined;
  // Before the identity exists: a joiner's log does not name the joiner until it has caught up.
  return (directory === undefined ? undefined : rememberGenesis(directory, joined.genesis)) ?? { ...fresh, ...joined };
}

function storedSeat(directory: string, fresh: Seat, { cluster, report }: SeatRequest): Seat {
  const owner = ownerOf(directory);
  if (owner === undefined) return fresh;
  const { clusterId, member: self } = owner;
  const { name, peerUrls } = fresh;
  // The id of a restored cluster depends on the backup too, but those of its members only on the flags.
  const hasFirstFlags = existsSync(restoreMark(directory, 'restored'))
    ? genesisIn(directory)?.voters.join() === fresh.genesis.voters.join()
    : clusterId === fresh.clusterId;
  // The flags of another member of the same cluster: the storage refuses them before it writes anything.
  if (hasFirstFlags && name !== owner.name && fresh.genesis.voters.includes(fresh.self)) return { ...fresh, clusterId };
  const candidates = [genesisIn(directory), hasFirstFlags ? fresh.genesis : undefined];
  // Without either, the log has to tell: a configuration without voters can decide nothing.
  const unknown = { id: 0, voters: [], learners: [self], members: [{ id: self, name, peerUrls, diskId: '' }] };
  const genesis = candidates.find((config) => config?.members.some(({ id }) => id === self)) ?? unknown;
  if (!hasFirstFlags && genesis.id === 0)
    report(
      `${directory} was made for ${owner.name} with other names, addresses or another token: it stays member ${self.toString(16)} of cluster ${clusterId}`,
    );
  const isAsAtFirst = (member: ClusterMember): boolean =>
    genesis.members.some((info) => info.name === member.name && info.peerUrls.join() === member.peerUrls.join());
  const addresses = new Map(cluster.map((member) => [member.name, isAsAtFirst(member) ? [] : member.peerUrls]));
  return { name, peerUrls, self, clusterId, genesis, addresses };
}

/** Called once the directory is locked and accepted: from now on it may be started with other flags. */
export function keepSeat({ directory, report }: SeatRequest, { genesis }: Seat, isForced = false): void {
  if (directory !== undefined && !isForced) rmSync(forcedMark(directory), { force: true });
  if (directory === undefined || genesis.voters.length === 0 || genesisIn(directory) !== undefined) return;
  const problem = rememberGenesis(directory, genesis);
  if (problem !== undefined) report(`${problem.code}: ${problem.text}`);
}

/**
 * Called after a start that failed. A directory that it made may be started with other flags too, such as another address. Only such a
 * directory has the random `newDiskId` of this start: any other stays untouched.
 */
export function keepNewSeat(request: SeatRequest, seat: Seat, newDiskId: string): void {
  if (request.directory !== undefined && hasDiskId(request.directory, newDiskId)) keepSeat(request, seat);
}

function hasDiskId(directory: string, diskId: string): boolean {
  try {
    return readFileSync(join(directory, 'identity'), 'utf8').includes(diskId);
  } catch {
    return false;
  }
}

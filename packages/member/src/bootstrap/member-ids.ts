import { encodeText } from '@quorate/interface';
import type { Config, Host, MemberId, MemberInfo } from '@quorate/interface';
import { bytesToHex, commandIdDiskMark, sha256 } from '@quorate/replica/internal';

/** One of the members with which a cluster starts. */
export interface ClusterMember {
  readonly name: string;
  readonly peerUrls: readonly string[];
}

/**
 * Computes a member's id, from 1 to 2^48−1. It is a hash of the settings, so that all members get the same result without
 * communicating.
 */
export function memberId(token: string, { name, peerUrls }: ClusterMember): MemberId {
  const id = Number.parseInt(digest([token, name, ...peerUrls.toSorted()]).slice(0, 12), 16);
  return id === 0 ? 1 : id;
}

/** Computes a cluster's id from its token and initial members: 16 hexadecimal digits, never all zero. */
export function clusterIdOf(token: string, cluster: readonly ClusterMember[]): string {
  const members = cluster.map(({ name, peerUrls }) => `${name}=${peerUrls.toSorted().join('|')}`).toSorted();
  const id = digest([token, ...members]).slice(0, 16);
  return /^0+$/u.test(id) ? '0000000000000001' : id;
}

/** Returns the initial (genesis) configuration of a cluster, in which every member is a voter. */
export function genesisOf(token: string, cluster: readonly ClusterMember[]): Config {
  const members: MemberInfo[] = cluster.map((member) => ({
    id: memberId(token, member),
    name: member.name,
    peerUrls: member.peerUrls,
    diskId: '',
  }));
  members.sort((a, b) => a.id - b.id);
  return { id: 0, voters: members.map(({ id }) => id), learners: [], members };
}

/** Returns a random id for a new data directory, by which peers detect that a directory was wiped. */
export function newDiskId(host: Pick<Host, 'random'>): string {
  return randomHex(host, 16).slice(0, -commandIdDiskMark.length) + commandIdDiskMark;
}

/** Returns the id that a member proposes for the history of a new cluster. `diskId` is drawn anew at each start, and supplies the randomness. */
export function historyCandidateOf(diskId: string): string {
  return digest(['history', diskId]).slice(0, 24);
}

/** Returns `bytes` random bytes in hexadecimal. */
export function randomHex(host: Pick<Host, 'random'>, bytes: number): string {
  return bytesToHex(Uint8Array.from({ length: bytes }, () => Math.floor(host.random() * 256)));
}

/**
 * Returns a random id for one incarnation (one run of a member's process), by which peers tell apart two running copies of a data
 * directory.
 */
export function newIncarnationId(host: Pick<Host, 'random'>): number {
  return Number.parseInt(randomHex(host, 6), 16);
}

// Each part is hashed together with its length, so that different lists never produce the same input.
function digest(parts: readonly string[]): string {
  return bytesToHex(sha256(encodeText(parts.map((part) => `${encodeText(part).length}:${part}`).join(''))));
}

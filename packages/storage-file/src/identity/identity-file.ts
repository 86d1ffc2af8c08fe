import { describeMachine, failure, isSameMachine, lostData, machineMismatch } from '@quorate/interface';
import type { Crc32, ExpectedIdentity, Failure, Identity, MachineName, QuorumSizes } from '@quorate/interface';
import { encodeChecked, parseChecked } from '../format/checked-json.ts';
import { earlierSuffix, snapshotSuffix } from '../snapshots/snapshot-file.ts';

/** The version of the data directory's layout. */
export const directoryFormat = 1;
/** The version of a node's data directory. It is higher, so that programs which know only plain members refuse the directory. */
const sharedFormat = 2;
/** The protocol format of a directory whose journal names the protocol. It is above every real one, so older releases refuse the directory. */
export const unboundFormat = 1_000_000_000;

/** An identity file, and whether its reader expects the shared storage of a node. */
interface IdentityFile {
  readonly path: string;
  readonly bytes: Uint8Array;
  readonly isShared: boolean;
}

/** What the identity file says about the other files of its directory. */
export interface Layout {
  readonly isShared: boolean;
  readonly formatVersion: number;
  /** The journal has at least this many batches. */
  readonly journalBatches: number;
  readonly snapshotSuffix: string;
}

/** Returns the layout of a new directory. */
export function newLayout(formatVersion: number, isShared: boolean): Layout {
  return { isShared, formatVersion, journalBatches: 0, snapshotSuffix };
}

/** Returns the layout of an existing directory. If an earlier release has run there, its snapshots keep names which that release can find. */
export function storedLayout(bytes: Uint8Array, { isShared, formatVersion }: Layout, crc32: Crc32): Layout {
  const fields: Partial<Record<string, unknown>> = parseChecked(bytes, crc32) ?? {};
  return {
    isShared,
    formatVersion: fields['protocolFormat'] === unboundFormat ? unboundFormat : formatVersion,
    journalBatches: Number(fields['journalBatches'] ?? 0),
    snapshotSuffix: fields['snapshotSuffix'] === snapshotSuffix ? snapshotSuffix : earlierSuffix,
  };
}

/** Encodes the file `identity`: a line of JSON and its checksum. */
export function encodeIdentity(identity: Identity, { isShared, formatVersion, ...files }: Layout, crc32: Crc32): Uint8Array {
  const { clusterId, member, name, protocol, diskId, incarnation, peerDisks, machine, quorumSizes, history, historyCandidate } =
    identity;
  const peers = [...peerDisks].sort(([a], [b]) => a - b);
  const layout = isShared ? { format: sharedFormat, shared: true } : { format: directoryFormat };
  const fields = { ...layout, clusterId, member, name, protocol, protocolFormat: formatVersion, diskId, incarnation, peers };
  return encodeChecked(
    { ...fields, machine, quorumSizes, history, historyCandidate, peerFeatures: identity.peerFeatures, ...files },
    crc32,
  );
}

/** Creates the identity of a new directory. */
export function newIdentity(expected: ExpectedIdentity): Identity {
  const { clusterId, member, name, protocol, newDiskId, machine } = expected;
  const identity = { clusterId, member, name, protocol, diskId: newDiskId, incarnation: 1, peerDisks: new Map() };
  return machine === undefined ? identity : { ...identity, machine };
}

/**
 * Decodes the identity file and checks it against the expected identity. The result has the incarnation number of the previous
 * start.
 */
export function checkIdentity(file: IdentityFile, expected: ExpectedIdentity, crc32: Crc32): Identity | Failure {
  const { path } = file;
  const fields = parseChecked(file.bytes, crc32) as Partial<Record<string, unknown>> | undefined;
  if (fields === undefined) return damaged(path);
  const { format, protocolFormat, clusterId, member, name, protocol } = fields;
  if (typeof format !== 'number' || typeof protocolFormat !== 'number') return damaged(path);
  const unreadable = otherLayout(file, format, fields['shared'] === true);
  if (unreadable !== undefined) return unreadable;
  const machine = machineOf(fields['machine']);
  if (machine !== undefined && expected.machine !== undefined && !isSameMachine(machine, expected.machine))
    return machineMismatch(path.replace(/\/identity$/u, ''), describeMachine(machine), expected.machine);
  const isBound = protocolFormat !== unboundFormat;
  if (isBound && protocol !== expected.protocol)
    return refused(
      'E_PROTOCOL',
      { field: 'protocol', got: protocol, allowed: expected.protocol },
      { reason: 'other-protocol', advice: 'Use the protocol that wrote it, or another data directory.' },
    );
  if (isBound && protocolFormat > expected.formatVersion)
    return newer({ field: 'protocol format', got: protocolFormat, allowed: expected.formatVersion }, path);
  if (clusterId !== expected.clusterId)
    return refused(
      'E_CLUSTER_ID',
      { field: 'cluster id', got: clusterId, allowed: expected.clusterId },
      {
        reason: 'other-cluster',
        fields: { owner: String(name) },
        advice: `It belongs to ${String(name)}: use the name, the members and the token of its first start, or another data directory.`,
      },
    );
  if (member !== expected.member) {
    const mine = {
      field: 'member',
      got: `${typeof member === 'number' ? member.toString(16) : String(member)} (${String(name)})`,
      allowed: `${expected.member.toString(16)} (${expected.name})`,
    };
    const advice = 'Use the name and the peer URLs of its first start, or another data directory.';
    return refused('E_MEMBER_ID', mine, { reason: 'other-member', advice });
  }
  return identityOf(fields) ?? damaged(path);
}

/** Reads the identity without comparing it with anything. */
export function decodeOwner(file: IdentityFile, crc32: Crc32): Identity | Failure {
  const { path, bytes } = file;
  const fields = parseChecked(bytes, crc32) as Partial<Record<string, unknown>> | undefined;
  const format = fields?.['format'];
  if (fields === undefined || typeof format !== 'number') return damaged(path);
  const unreadable = otherLayout(file, format, fields['shared'] === true);
  if (unreadable !== undefined) return unreadable;
  return identityOf(fields) ?? damaged(path);
}

function otherLayout({ path, isShared }: IdentityFile, format: number, holdsNode: boolean): Failure | undefined {
  if (holdsNode !== isShared) {
    const [kind, opener] = holdsNode
      ? ['a node with many groups', 'openNode']
      : ['a plain member', 'openMember or the service that wrote it'];
    const what = `the data directory ${path.replace(/\/identity$/u, '')} belongs to ${kind}`;
    return failure('E_DATA_KIND', `${what}. Start it with ${opener}, or use another data directory; nothing was changed.`, 78);
  }
  const allowed = isShared ? sharedFormat : directoryFormat;
  return format > allowed ? newer({ field: 'format', got: format, allowed }, path) : undefined;
}

function identityOf(fields: Partial<Record<string, unknown>>): Identity | undefined {
  const { clusterId, member, name, protocol, diskId, incarnation, peers } = fields;
  if (typeof clusterId !== 'string' || typeof name !== 'string' || typeof protocol !== 'string' || typeof diskId !== 'string')
    return undefined;
  if (typeof member !== 'number' || typeof incarnation !== 'number' || !Number.isSafeInteger(incarnation) || incarnation < 1)
    return undefined;
  if (!Array.isArray(peers)) return undefined;
  const peerDisks = new Map<number, string>();
  for (const pair of peers as unknown[]) {
    const [peer, disk] = Array.isArray(pair) ? (pair as unknown[]) : [];
    if (typeof peer !== 'number' || typeof disk !== 'string') return undefined;
    peerDisks.set(peer, disk);
  }
  const machine = machineOf(fields['machine']);
  const { quorumSizes, history, historyCandidate, peerFeatures } = fields;
  if (quorumSizes !== undefined && !isSizeList(quorumSizes)) return undefined;
  const identity = { clusterId, member, name, protocol, diskId, incarnation, peerDisks };
  return {
    ...identity,
    ...(machine && { machine }),
    ...(quorumSizes && { quorumSizes }),
    ...(typeof history === 'string' && { history }),
    ...(typeof historyCandidate === 'string' && { historyCandidate }),
    ...(Array.isArray(peerFeatures) && { peerFeatures }),
  };
}

function isSizeList(value: unknown): value is readonly QuorumSizes[] {
  const isSizes = (sizes: Partial<QuorumSizes> | null): boolean => Number.isInteger(sizes?.q1) && Number.isInteger(sizes?.q2);
  return Array.isArray(value) && value.every(isSizes);
}

function machineOf(value: unknown): MachineName | undefined {
  const { service, name } = (value ?? {}) as Partial<Record<keyof MachineName, unknown>>;
  return typeof service === 'string' && typeof name === 'string' ? { service, name } : undefined;
}

interface Difference {
  readonly field: string;
  readonly got: unknown;
  readonly allowed: unknown;
}

function refused(
  code: string,
  { field, got, allowed }: Difference,
  remedy: Pick<Failure, 'reason' | 'fields'> & { readonly advice: string },
): Failure {
  const what = `the data directory was created with other settings (its ${field} is ${String(got)}, expected ${String(allowed)})`;
  return failure(code, { fact: `${what}.`, ...remedy }, 78);
}

function newer({ field, got, allowed }: Difference, path: string): Failure {
  const what = `the data directory was written by a newer version (${field} ${String(got)} in ${path}; this version reads up to ${String(allowed)})`;
  return failure('E_VERSION', `${what}. Start the version that wrote it; nothing was changed.`, 78);
}

function damaged(path: string): Failure {
  const what = `the identity file ${path} is damaged (wrong checksum or invalid fields)`;
  return lostData('E_IDENTITY_DAMAGED', `${what}.`);
}

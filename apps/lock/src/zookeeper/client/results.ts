import { errorCodes, opCodes } from '../../jute/codes.ts';
import type { JuteReader } from '../../jute/jute-reader.ts';
import { readAcl, readIdentities, readMultiHeader } from '../../jute/records.ts';
import type { AclEntry, Identity } from '../../jute/records.ts';

/** The metadata of a znode, as in ZooKeeper's `Stat`. */
export interface Stat {
  readonly czxid: number;
  readonly mzxid: number;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  /** The owning session, or 0. It is a bigint because ZooKeeper's session ids use all 64 bits. */
  readonly ephemeralOwner: bigint;
  readonly dataLength: number;
  readonly numChildren: number;
  readonly pzxid: number;
}

/** The outcome of an operation: an error, or the fields that its reply has. */
export interface Result {
  /** One of `errorCodes` (0 for success), or `connectionLoss`. */
  readonly error: number;
  readonly path?: string;
  /** The znode's data as a view of the received bytes, or undefined for null. */
  readonly data?: Uint8Array | undefined;
  readonly stat?: Stat;
  /** The names of children, or the paths of ephemeral znodes. */
  readonly names?: readonly string[];
  readonly acl?: readonly AclEntry[];
  readonly identities?: readonly Identity[];
  readonly count?: number;
  /** The result of `getLifetime`. `ttlMs` is 0 if the znode has no TTL. */
  readonly lifetime?: { readonly isContainer: boolean; readonly ttlMs: number };
  /** The result of each operation of a multi. */
  readonly results?: readonly Result[];
}

/** Decodes the body of a successful reply. */
export function readResult(type: number, reader: JuteReader): Result {
  const error = errorCodes.ok;
  switch (type) {
    case opCodes.create:
    case opCodes.sync:
      return { error, path: reader.text() };
    case opCodes.create2:
    case opCodes.createContainer:
    case opCodes.createTtl:
      return { error, path: reader.text(), stat: readStat(reader) };
    case opCodes.exists:
    case opCodes.setData:
    case opCodes.setAcl:
      return { error, stat: readStat(reader) };
    case opCodes.getData:
    case opCodes.reconfig:
      return { error, data: reader.buffer(), stat: readStat(reader) };
    case opCodes.getAcl:
      return { error, acl: readAcl(reader), stat: readStat(reader) };
    case opCodes.getChildren:
    case opCodes.getEphemerals:
      return { error, names: reader.texts() };
    case opCodes.getChildren2:
      return { error, names: reader.texts(), stat: readStat(reader) };
    case opCodes.getAllChildrenNumber:
    case opCodes.countNamedLocks:
      return { error, count: reader.int() };
    case opCodes.getLifetime:
      return { error, lifetime: { isContainer: reader.bool(), ttlMs: reader.long() } };
    case opCodes.whoAmI:
      return { error, identities: readIdentities(reader) };
    case opCodes.sasl:
      return { error, data: reader.buffer() };
    case opCodes.error:
    case opCodes.addWatch:
      return { error: reader.int() };
    case opCodes.multi:
    case opCodes.multiRead: {
      const results: Result[] = [];
      for (let part = readMultiHeader(reader); part !== undefined; part = readMultiHeader(reader))
        results.push(readResult(part, reader));
      return { error, results };
    }
    default:
      return { error };
  }
}

function readStat(reader: JuteReader): Stat {
  return {
    czxid: reader.long(),
    mzxid: reader.long(),
    ctime: reader.long(),
    mtime: reader.long(),
    version: reader.int(),
    cversion: reader.int(),
    aversion: reader.int(),
    ephemeralOwner: reader.bigLong(),
    dataLength: reader.int(),
    numChildren: reader.int(),
    pzxid: reader.long(),
  };
}

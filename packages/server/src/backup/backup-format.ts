import { createHash } from 'node:crypto';
import { takeChunk } from '@quorate/replica/internal';

/**
 * A backup file consists of 512-byte blocks followed by their SHA-256, because `etcdctl snapshot save` accepts no other layout.
 *
 *     head     the magic line, then JSON, padded with spaces to the end of a block
 *     state    the ids of commands, if the head has `idBytes`, and then a snapshot of the state machine
 *     padding  zeros, then the size of the state (8 bytes, big-endian)
 *     digest   the SHA-256 of everything before it
 */
export const blockBytes = 512;
export const sizeFieldBytes = 8;
export const digestBytes = 32;

/** What the header of a backup of spaces names as its state machine. Its state is frames, each after its length (big-endian). */
export const spacesMachine = { name: 'quorate-spaces', version: 1 } as const;
export const frameLengthBytes = 4;

/** The metadata in the header of a backup file. */
export interface BackupInfo {
  /** The name of the service; empty for an embedded member. */
  readonly service: string;
  /** The `name` of the state machine. */
  readonly stateMachine: string;
  /** The id of the cluster that was backed up. */
  readonly clusterId: string;
  /** When the backup was taken, in milliseconds since the Unix epoch. */
  readonly wallMs: number;
  /** The version of the snapshot's format. */
  readonly version: number;
  readonly versionInForce: number;
  /** The number of commands that had been applied to the state. */
  readonly ordinal: number;
  readonly clusterMs: number;
  /** How far fencing tokens had jumped in earlier recoveries. Absent if they had not. */
  readonly tokenOffset?: number;
  /** The size of the command ids in the backup. Absent if no command had an id. */
  readonly idBytes?: number;
}

/** The header format of backup files, for a service that defines its own. */
export interface BackupFormat {
  /** The first line of the file, which ends with the format's version number, such as `quorate backup 1\n`. */
  readonly magic: string;
  /** Returns the JSON object that follows the first line. */
  head(info: BackupInfo): object;
  /** Parses the object that `head` returned. `state` holds the first bytes of the snapshot. */
  info(head: Readonly<Record<string, unknown>>, state: Uint8Array): BackupInfo;
}

/** The header format of embedded members, and of services that do not define their own. */
export const commonFormat: BackupFormat = {
  magic: 'quorate backup 1\n',
  head: (info) => info,
  info(head) {
    const text = (name: string): string => (typeof head[name] === 'string' ? head[name] : lacks(name));
    const number = (name: string): number => (typeof head[name] === 'number' && head[name] >= 0 ? head[name] : lacks(name));
    return {
      service: text('service'),
      stateMachine: text('stateMachine'),
      clusterId: text('clusterId'),
      wallMs: number('wallMs'),
      version: number('version'),
      versionInForce: number('versionInForce'),
      ordinal: number('ordinal'),
      clusterMs: number('clusterMs'),
      ...('tokenOffset' in head && { tokenOffset: number('tokenOffset') }),
    };
  },
};

/** The format of every backup with command ids. A program that does not know it would take the ids for the state. */
export const formatWithIds: BackupFormat = {
  magic: 'quorate backup 2\n',
  head: (info) => info,
  info: (head, state) => ({
    ...commonFormat.info(head, state),
    idBytes: Number.isSafeInteger(head['idBytes']) ? Number(head['idBytes']) : lacks('idBytes'),
  }),
};

/** Returns the field of a header that announces these ids. */
export function idInfo(ids: readonly Uint8Array[] | undefined): Pick<BackupInfo, 'idBytes'> {
  return ids === undefined ? {} : { idBytes: ids.reduce((sum, { length }) => sum + length, 0) };
}

function lacks(name: string): never {
  throw new Error(`its header has no field ${name}`);
}

/** Rounds a size in bytes up to a whole number of blocks. */
export function inBlocks(bytes: number): number {
  return Math.ceil(bytes / blockBytes) * blockBytes;
}

/**
 * Wraps the chunks of a snapshot into those of a backup file; the last chunk is the checksum. Each chunk is valid only until the
 * next one is requested.
 */
export function* encodeBackup(
  info: BackupInfo,
  state: Iterable<Uint8Array>,
  format: BackupFormat = commonFormat,
): Generator<Uint8Array, void> {
  const encoder = backupEncoder(info, format);
  yield encoder.head;
  for (const chunk of state) yield encoder.add(chunk);
  yield* encoder.end();
}

/** The parts of a backup file, for a state that does not arrive synchronously. */
export interface BackupEncoder {
  readonly head: Uint8Array;
  /** Takes the next chunk of the state, and returns it. */
  add(chunk: Uint8Array): Uint8Array;
  /** Returns the padding and the checksum. */
  end(): readonly Uint8Array[];
}

export function backupEncoder(info: BackupInfo, own: BackupFormat = commonFormat): BackupEncoder {
  const format = info.idBytes === undefined ? own : formatWithIds;
  const text = `${format.magic}${JSON.stringify(format.head(info))}`;
  const head = Buffer.alloc(inBlocks(Buffer.byteLength(text)), ' ');
  head.write(text);
  const hash = createHash('sha256').update(head);
  let stateBytes = 0;
  return {
    head,
    add(chunk) {
      stateBytes += chunk.length;
      hash.update(chunk);
      return chunk;
    },
    end() {
      const padding = Buffer.alloc(inBlocks(stateBytes + sizeFieldBytes) - stateBytes);
      padding.writeBigUInt64BE(BigInt(stateBytes), padding.length - sizeFieldBytes);
      return [padding, hash.update(padding).digest()];
    },
  };
}

/** Chunks are small enough that reading and hashing one takes well below a millisecond. */
const chunkBytes = 64 * 1024;

/** Iterates over the chunks of a snapshot, after those of `commandIds`. The caller must close the reader. */
export function* snapshotChunks(
  reader: { next(maxBytes: number): Uint8Array | undefined },
  commandIds: readonly Uint8Array[] = [],
): Generator<Uint8Array, void> {
  const ids = [...commandIds];
  const next = (): Uint8Array | undefined => takeChunk(ids, chunkBytes) ?? reader.next(chunkBytes);
  for (let chunk = next(); chunk !== undefined; chunk = next()) yield chunk;
}

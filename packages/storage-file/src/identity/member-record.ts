import { decodeConfig, decodeText, encodeConfig, encodeText, failure, isFailure } from '@quorate/interface';
import type { Config, Crc32, Disk, Failure, StorageMark, StoredMember } from '@quorate/interface';
import { decodeOwner } from './identity-file.ts';
import { makeDataDirectory } from './make-directory.ts';
import { inOrder } from '../io/loop.ts';
import { readFile, replaceFile, writeNew } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { checkUnused } from '../recovery/inventory.ts';

/** A data directory on a disk. */
interface Location {
  readonly disk: Disk;
  readonly directory: string;
}

const genesisName = 'genesis.json';
/** Each mark is stored as an empty file with the mark's name. */
const allMarks: readonly StorageMark[] = ['forced', 'restoring', 'restored'];

/** Reads `identity`, `genesis.json` and the marks. A directory that cannot be listed counts as new: `open` reports the cause. */
export function readMember(
  { disk, directory }: Location,
  isShared: boolean,
  done: (member: StoredMember | Failure) => void,
): void {
  disk.list(directory, (listed) => {
    const names = isFailure(listed) ? [] : listed;
    const read = (name: string, next: (bytes: Uint8Array | Failure | undefined) => void): void =>
      names.includes(name) ? readFile(disk, `${directory}/${name}`, next) : next(undefined);
    read('identity', (identity) => {
      if (isFailure(identity)) return done(identity);
      const owner = identity && decodeOwner({ path: `${directory}/identity`, bytes: identity, isShared }, disk.crc32);
      if (isFailure(owner)) return done(owner);
      read(genesisName, (bytes) => {
        const genesis = bytes === undefined || isFailure(bytes) ? undefined : decodeGenesis(bytes, disk.crc32);
        const damage = bytes !== undefined && !isFailure(bytes) && genesis === undefined && ({ isGenesisDamaged: true } as const);
        const member = { owner, genesis, ...damage, marks: allMarks.filter((mark) => names.includes(mark)), directory };
        // A member that is taken for new would ask to join. The error of an unfinished restore has the better advice.
        if (owner !== undefined || names.length === 0 || names.includes('restoring')) return done(member);
        checkUnused({ disk, directory }, (used) => done(used?.code === 'E_IDENTITY_MISSING' ? used : member));
      });
    });
  });
}

/**
 * Decodes `genesis.json`. Returns undefined if it is damaged, because the flags or the log can supply the configuration instead.
 */
export function decodeGenesis(bytes: Uint8Array, crc32: Crc32): Config | undefined {
  const [line = '', checksum] = decodeText(bytes)?.split('\n') ?? [];
  const config = encodeText(line);
  return String(crc32(config, 0)) === checksum ? decodeConfig(config) : undefined;
}

/** Encodes `genesis.json`: a line of JSON, and its CRC-32 in decimal. */
export function encodeGenesis(genesis: Config, crc32: Crc32): Uint8Array {
  const config = encodeConfig(genesis);
  return encodeText(`${decodeText(config)}\n${crc32(config, 0)}\n`);
}

/** Writes `genesis.json`, and creates the directory if it is missing. */
export function writeGenesis({ disk, directory }: Location, bytes: Uint8Array, done: Done): void {
  inOrder(
    [(next) => makeDirectory(disk, directory, next), (next) => replaceFile(disk, { directory, name: genesisName }, bytes, next)],
    done,
  );
}

/** Creates or removes the file of a mark. */
export function writeMark({ disk, directory }: Location, mark: StorageMark, isSet: boolean, done: Done): void {
  const path = `${directory}/${mark}`;
  const sync = (next: Done): void => disk.syncDirectory(directory, next);
  disk.list(directory, (names) => {
    if (isSet === (!isFailure(names) && names.includes(mark))) return done();
    if (!isSet) return inOrder([(next) => disk.remove(path, next), sync], done);
    inOrder(
      [(next) => makeDirectory(disk, directory, next), (next) => writeNew(disk, path, new Uint8Array(0), next), sync],
      done,
    );
  });
}

function makeDirectory(disk: Disk, directory: string, done: Done): void {
  makeDataDirectory(disk, directory, (failed) => {
    if (failed === undefined) return done();
    const fact = `${directory} cannot be written: ${failed.fact ?? failed.text}`;
    done(failure('E_DATA_DIR', { fact, advice: 'Correct the path, or its permissions.', reason: 'unwritable-directory' }, 78));
  });
}

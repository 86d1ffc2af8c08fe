import { isFailure } from '@quorate/interface';
import type { Disk, Failure, RepairRecord } from '@quorate/interface';
import { encodeChecked, parseChecked } from '../format/checked-json.ts';
import { readFile, replaceFile } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';

const name = 'repair';

/** Reads the file `repair`. A damaged one counts as absent, because the damage that it recorded will be found again. */
export function readRepair(disk: Disk, directory: string, done: (record: RepairRecord | undefined | Failure) => void): void {
  disk.list(directory, (names) => {
    if (isFailure(names) || !names.includes(name)) return done(undefined);
    readFile(disk, `${directory}/${name}`, (bytes) =>
      done(isFailure(bytes) ? bytes : (parseChecked(bytes, disk.crc32) as RepairRecord | undefined)),
    );
  });
}

/** Passes true if the file `repair` exists, and does not match its checksum. */
export function hasDamagedRepair(disk: Disk, directory: string, done: (isDamaged: boolean) => void): void {
  readFile(disk, `${directory}/${name}`, (bytes) => done(!isFailure(bytes) && parseChecked(bytes, disk.crc32) === undefined));
}

/** Writes the file `repair`: a line of JSON and its checksum. */
export function writeRepair(disk: Disk, directory: string, record: RepairRecord, done: Done): void {
  replaceFile(disk, { directory, name }, encodeChecked(record, disk.crc32), done);
}

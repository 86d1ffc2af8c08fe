import { isFailure } from '@quorate/interface';
import type { Disk, Failure } from '@quorate/interface';
import { inOrder } from '../io/loop.ts';
import type { Done } from '../io/whole-file.ts';
import { readRepair } from './repair-file.ts';

/** What belongs to the member besides `identity`. The lock, the reserve and the operator's own files stay. */
export const ownNames: readonly string[] = [
  'journal',
  'snapshots',
  'replicas',
  'engine',
  'lives',
  'genesis.json',
  'forced',
  'restored',
];

/**
 * Moves the member's files into the subdirectory `damaged-LABEL`, and deletes the obsolete ones of earlier repairs. A repeated call completes
 * one that a crash has interrupted. The caller must hold the lock.
 */
export function setAside(disk: Disk, directory: string, label: number, done: Done): void {
  const folder = `damaged-${label}`;
  listFolders(disk, directory, label, (found) => {
    if (isFailure(found)) return done(found);
    const { names, obsolete } = found;
    const move = (wanted: readonly string[]) => (next: Done) =>
      moveAll(
        disk,
        { from: directory, to: `${directory}/${folder}` },
        names.filter((name) => wanted.includes(name)),
        next,
      );
    inOrder(
      [
        // The identity goes first and durably, so that no program can ever start the old id with a part of its journal.
        move(['identity']),
        move(ownNames),
        // An operator may have an old folder open. The next repair deletes what remains.
        ...obsolete.map((name) => (next: Done) => removeTree(disk, `${directory}/${name}`, () => next())),
      ],
      done,
    );
  });
}

/** Implements `Storage.missingRoom`. The new copy is taken to be as large as the old one. */
export function missingRoom(disk: Disk, directory: string, label: number, done: (bytes: number) => void): void {
  const freeBytes = disk.freeBytes?.(directory);
  if (freeBytes === undefined) return done(0);
  listFolders(disk, directory, label, (found) => {
    // Setting the data aside reports an unreadable directory.
    if (isFailure(found)) return done(0);
    const { names, obsolete } = found;
    const current = names.filter((name) => ownNames.includes(name) || name === `damaged-${label}`);
    sizeOf(disk, directory, current, (needed) =>
      sizeOf(disk, directory, obsolete, (freed) => done(Math.max(0, needed - freed - freeBytes))),
    );
  });
}

/** Lists the directory, and the folders of earlier repairs whose data has been copied anew since. */
function listFolders(
  disk: Disk,
  directory: string,
  label: number,
  done: (found: { names: readonly string[]; obsolete: readonly string[] } | Failure) => void,
): void {
  readRepair(disk, directory, (record) =>
    disk.list(directory, (names) => {
      if (isFailure(record)) return done(record);
      if (isFailure(names)) return done(names);
      const kept = new Set([label, record?.lastCopy].map((one) => `damaged-${one}`));
      done({ names, obsolete: names.filter((name) => /^damaged-\d+$/u.test(name) && !kept.has(name)) });
    }),
  );
}

/** Adds up files and folders. A file that cannot be opened counts as empty, because a failing disk must not prevent its own repair. */
function sizeOf(disk: Disk, directory: string, names: readonly string[], done: (bytes: number) => void): void {
  let total = 0;
  const measure = (name: string) => (next: Done) => {
    const path = `${directory}/${name}`;
    const add = (bytes: number | Failure): void => {
      if (!isFailure(bytes)) total += bytes;
      next();
    };
    disk.list(path, (inner) => {
      if (!isFailure(inner)) return sizeOf(disk, path, inner, add);
      disk.open(path, 'read', (file) => {
        if (isFailure(file)) return next();
        disk.size(file, (bytes) => {
          disk.close(file);
          add(bytes);
        });
      });
    });
  };
  inOrder(names.map(measure), () => done(total));
}

/** Moves file by file, because a `Disk` need not rename directories. */
function moveAll(disk: Disk, { from, to }: { from: string; to: string }, names: readonly string[], done: Done): void {
  if (names.length === 0) return done();
  const moveOne = (name: string) => (next: Done) => {
    const paths = { from: `${from}/${name}`, to: `${to}/${name}` };
    disk.list(paths.from, (inner) =>
      isFailure(inner) ? disk.rename(paths.from, paths.to, next) : moveAll(disk, paths, inner, next),
    );
  };
  const sync = (path: string) => (next: Done) => disk.syncDirectory(path, next);
  const make = (next: Done): void => disk.makeDirectory(to, next);
  inOrder([make, sync(to.slice(0, to.lastIndexOf('/'))), ...names.map(moveOne), sync(to), sync(from)], done);
}

function removeTree(disk: Disk, path: string, done: Done): void {
  disk.list(path, (names) => {
    if (isFailure(names)) return disk.remove(path, done);
    const removeEmpty = (next: Done): void =>
      disk.removeDirectory === undefined ? disk.syncDirectory(path, next) : disk.removeDirectory(path, next);
    inOrder([...names.map((name) => (next: Done) => removeTree(disk, `${path}/${name}`, next)), removeEmpty], done);
  });
}

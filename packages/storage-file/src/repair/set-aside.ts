import { isFailure } from '@quorate/interface';
import type { Disk } from '@quorate/interface';
import { inOrder } from '../io/loop.ts';
import type { Done } from '../io/whole-file.ts';

/** What belongs to the member besides `identity`. The lock, the reserve and the operator's own files stay. */
const ownNames = ['journal', 'snapshots', 'replicas', 'engine', 'lives', 'genesis.json', 'forced', 'restored'];

/**
 * Moves the member's files into the subdirectory `damaged-LABEL`, and deletes earlier such subdirectories. A repeated call completes one that a
 * crash has interrupted. The caller must hold the lock.
 */
export function setAside(disk: Disk, directory: string, label: number, done: Done): void {
  const folder = `damaged-${label}`;
  disk.list(directory, (names) => {
    if (isFailure(names)) return done(names);
    const move = (wanted: readonly string[]) => (next: Done) =>
      moveAll(
        disk,
        { from: directory, to: `${directory}/${folder}` },
        names.filter((name) => wanted.includes(name)),
        next,
      );
    const earlier = names.filter((name) => /^damaged-\d+$/u.test(name) && name !== folder);
    inOrder(
      [
        // The identity goes first and durably, so that no program can ever start the old id with a part of its journal.
        move(['identity']),
        move(ownNames),
        ...earlier.map((name) => (next: Done) => removeTree(disk, `${directory}/${name}`, next)),
      ],
      done,
    );
  });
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

import type { Disk } from '@quorate/interface';

/** Returns a disk that has the calls of `replaced`, and passes all others on to `disk`. */
export function wrapDisk(disk: Disk, replaced: Partial<Omit<Disk, 'syncMode'>>): Disk {
  const wrapped: Omit<Disk, 'syncMode'> = {
    crc32: disk.crc32,
    open: (path, mode, done, isBackground) => disk.open(path, mode, done, isBackground),
    write: (file, offset, chunks, done, syncFollows) => disk.write(file, offset, chunks, done, syncFollows),
    read: (file, offset, bytes, done) => disk.read(file, offset, bytes, done),
    sync: (file, done) => disk.sync(file, done),
    syncDirectory: (path, done) => disk.syncDirectory(path, done),
    truncate: (file, bytes, done) => disk.truncate(file, bytes, done),
    size: (file, done) => disk.size(file, done),
    close: (file) => disk.close(file),
    rename: (from, to, done) => disk.rename(from, to, done),
    remove: (path, done) => disk.remove(path, done),
    list: (path, done) => disk.list(path, done),
    makeDirectory: (path, done) => disk.makeDirectory(path, done),
    lock: (path, done) => disk.lock(path, done),
    unlock: (path, done) => disk.unlock(path, done),
    ...(disk.freeBytes && { freeBytes: disk.freeBytes.bind(disk) }),
    ...(disk.prioritize && { prioritize: disk.prioritize.bind(disk) }),
    ...(disk.isQueued && { isQueued: disk.isQueued.bind(disk) }),
    ...(disk.bypassCache && { bypassCache: disk.bypassCache.bind(disk) }),
    ...(disk.readInto && { readInto: disk.readInto.bind(disk) }),
    ...(disk.readUncached && { readUncached: disk.readUncached.bind(disk) }),
    ...(disk.absolutePath && { absolutePath: disk.absolutePath.bind(disk) }),
    ...(disk.checkName && { checkName: disk.checkName.bind(disk) }),
    ...(disk.removeDirectory && { removeDirectory: disk.removeDirectory.bind(disk) }),
    ...replaced,
  };
  // V8 stores an object literal with a getter as a hash table, which would slow every call.
  return Object.defineProperty(wrapped, 'syncMode', { enumerable: true, get: () => disk.syncMode }) as Disk;
}

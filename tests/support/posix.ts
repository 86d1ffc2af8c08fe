import process from 'node:process';

const isWindows = process.platform === 'win32';

/** What Windows lacks. A test that can only hold on POSIX names its reason, as in `test.skipIf(lacks.fileModes)`. */
export const lacks = {
  /** Permission bits for the owner, the group and others. */
  fileModes: isWindows,
  /** One tree of paths, with a table of the file systems that are mounted in it. */
  mountTable: isWindows,
  /** The errors ENOTDIR, EISDIR and ENAMETOOLONG. Such a path is missing on Windows, and a directory looks like an empty file. */
  pathErrors: isWindows,
  /** Scripts that are started as programs, by their first line. */
  shebangs: isWindows,
  /** Signals that one process sends and another one handles. */
  signals: isWindows,
} as const;

import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { ignoreFile } from '../identity/make-directory.ts';
import { retryWhileHeld } from './held-files.ts';

// A socket's path may have 107 bytes on Linux and 103 on macOS. Node silently truncates longer paths.
const maxAddressBytes = 100;
// Not TMPDIR, which may itself be too long.
const linkFolder = '/tmp';

/** A socket that carries no data. Other processes can connect to it for as long as this process is alive. */
export interface LivenessSocket {
  /** True if its path is so long that only a symbolic link leads to it. Earlier releases cannot connect to such a socket. */
  readonly needsLink: boolean;
  close(): void;
}

/**
 * Creates the directory `socketDir` with a socket in it, or returns undefined if no socket can be created. Any process that sees
 * the socket can connect to learn whether its owner is alive. This also works from another container, and while the owner is
 * suspended, because the kernel accepts the connection.
 *
 * A lock holder removes socket directories that do not answer, and a process that lost its directory would be taken for dead. So
 * the directory is built under a draft name, and is renamed once the socket listens.
 */
export async function openLivenessSocket(socketDir: string): Promise<LivenessSocket | undefined> {
  const server = net.createServer((socket) => void socket.destroy());
  const draft = hasPipes() ? socketDir : socketDir.replace(/\.(?=[^.]*$)/u, '-');
  const close = (): void => {
    server.close();
    for (const directory of [draft, socketDir]) removeSocketDir(directory);
  };
  fs.mkdirSync(draft, { mode: 0o700 });
  if (!hasPipes()) hideFromTools(draft);
  let isOpen = false;
  try {
    const listens = canAddress(draft) && (await withAddress(draft, (address) => listen(server, address)));
    // In some shared folders sockets can be created, but no process can connect to them.
    isOpen = listens && (await ownerIsAlive(draft)) && (hasPipes() || (await publish(draft, socketDir)));
  } catch {
    // Without a socket, the lock relies on the process id and the lease.
  }
  if (!isOpen) close();
  return isOpen ? { needsLink: needsLink(socketDir), close } : undefined;
}

/** Tools that read every file of a project fail on a socket. The data directory has no `.gitignore` if the user has created it. */
function hideFromTools(socketDir: string): void {
  try {
    fs.writeFileSync(path.join(socketDir, ignoreFile.name), ignoreFile.text, { mode: 0o600 });
  } catch {
    // On a full disk, the socket matters more.
  }
}

/** Removes a directory that may hold a socket. */
export function removeSocketDir(socketDir: string): void {
  try {
    fs.rmSync(socketDir, { recursive: true, force: true });
  } catch {
    // A leftover is harmless, and the next holder of the lock tries again.
  } finally {
    // While the last synchronous stat was of a socket, Node's `realpathSync` stops following links. Imports then fail under pnpm.
    fs.statSync(path.parse(path.resolve(socketDir)).root, { throwIfNoEntry: false });
  }
}

/** Returns true if `name` is the draft name of a socket directory beside the lock file `lockName`. */
export function isDraft(name: string, lockName: string): boolean {
  return name.startsWith(lockName) && /^-[\da-f]{16}$/u.test(name.slice(lockName.length));
}

/** Renames the draft to its final name. Fails if this process stalled for so long that a lock holder removed the draft as a leftover. */
async function publish(draft: string, socketDir: string): Promise<boolean> {
  try {
    fs.chmodSync(socketIn(draft), 0o600);
  } catch {
    // A folder that a Mac shares with a container refuses the call. The socket's directory is private anyway.
  }
  await retryWhileHeld(() => fs.renameSync(draft, socketDir));
  return ownerIsAlive(socketDir);
}

/** Returns true if the process that created `socketDir` is alive. */
export function ownerIsAlive(socketDir: string): Promise<boolean> {
  return withAddress(socketDir, connect);
}

/** Returns true if `socketDir` has a socket, whether or not its owner is alive. */
export function hasSocket(socketDir: string): boolean {
  return fs.existsSync(socketIn(socketDir));
}

/**
 * Returns the path of the socket. It is named `lock` because most tools cannot copy a socket, and copies of a data directory
 * exclude files of that name.
 */
function socketIn(socketDir: string): string {
  return path.join(socketDir, 'lock');
}

function listen(server: net.Server, address: string): Promise<boolean> {
  return new Promise((resolve) => {
    // Accepting may fail later for lack of descriptors. That is harmless, because the other process's connect has succeeded by
    // then.
    server.on('error', () => resolve(false));
    server.listen({ path: address, exclusive: true }, () => {
      server.unref();
      resolve(true);
    });
  });
}

// The connection errors that prove the owner dead. ECONNRESET occurs if the listener closes while the connection is pending.
const deadOwnerErrors = new Set(['ECONNREFUSED', 'ENOENT', 'ENOTDIR', 'ENOTSOCK', 'ECONNRESET']);
// The connection errors that count as a live owner: its backlog is full, or this process may not connect.
const liveOwnerErrors = new Set(['EAGAIN', 'EACCES', 'EPERM']);

function connect(address: string): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const socket = net.connect({ path: address });
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', (error: NodeJS.ErrnoException) => {
      const { code = '' } = error;
      if (deadOwnerErrors.has(code)) resolve(false);
      else if (liveOwnerErrors.has(code)) resolve(true);
      else reject(error);
    });
  });
}

/**
 * On Windows, Node uses named pipes instead of Unix sockets. They are not in any directory, and also disappear with their
 * process.
 */
function hasPipes(): boolean {
  return process.platform === 'win32';
}

function isTooLong(socketDir: string): boolean {
  return Buffer.byteLength(socketIn(socketDir)) > maxAddressBytes;
}

function needsLink(socketDir: string): boolean {
  return !hasPipes() && process.platform !== 'linux' && isTooLong(socketDir);
}

function canAddress(socketDir: string): boolean {
  if (!needsLink(socketDir)) return true;
  try {
    fs.accessSync(linkFolder, fs.constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Calls `use` with a path to the socket that is short enough for the kernel. Throws if there is none, because a socket that cannot
 * be reached must not be taken for a dead one.
 */
async function withAddress<T>(socketDir: string, use: (address: string) => Promise<T>): Promise<T> {
  if (hasPipes()) return use(`\\\\.\\pipe\\quorate-${path.basename(socketDir)}`);
  if (!isTooLong(socketDir)) return use(socketIn(socketDir));
  if (needsLink(socketDir)) return throughLink(socketDir, use);
  const parent = fs.openSync(path.dirname(socketDir), 'r');
  try {
    return await use(socketIn(`/proc/self/fd/${parent}/${path.basename(socketDir)}`));
  } finally {
    fs.closeSync(parent);
  }
}

async function throughLink<T>(socketDir: string, use: (address: string) => Promise<T>): Promise<T> {
  const folder = fs.mkdtempSync(path.join(linkFolder, 'quorate-'));
  try {
    const link = path.join(folder, 'link');
    fs.symlinkSync(path.resolve(socketDir), link);
    return await use(socketIn(link));
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
}

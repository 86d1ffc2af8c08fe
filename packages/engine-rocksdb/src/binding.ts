import { createRequire } from 'node:module';
import process from 'node:process';

// These are the parts of the binding that we use. They are declared here, so that the package builds where the binding is not installed.

/** What a database and a transaction have in common. */
export interface NativeView {
  getBinarySync(key: string): Uint8Array | undefined;
  getRange(range: object): Iterable<{ readonly key: string; readonly value: Uint8Array }>;
}

/** A transaction serves as a batch, or as a snapshot. */
export interface NativeTransaction extends NativeView {
  putSync(key: string, value: Uint8Array): void;
  removeSync(key: string): void;
  commit(): Promise<unknown>;
  commitSync(): void;
  abort(): void;
}

/** An error of a write, a flush or a compaction. */
export interface BackgroundError extends Error {
  readonly severity: number;
  readonly writesDisabled: boolean;
}

/** An open database. */
export interface NativeDatabase extends NativeView {
  readonly store: object;
  syncWal(): Promise<void>;
  syncWalSync(): void;
  compact(options: { readonly bottommost: boolean }): Promise<void>;
  getDBIntProperty(name: string): number | undefined;
  on(event: 'error' | 'writeStall', listener: (error: BackgroundError) => void): unknown;
  getLastError(): BackgroundError | null;
  setLastError(error: null): void;
  resume(): void;
  isWriteStalled(): boolean;
  close(): void;
}

/** The module `@harperfast/rocksdb-js`. */
export interface Binding {
  readonly RocksDatabase: { open(path: string, options: object): NativeDatabase; config(options: object): void };
  readonly Transaction: new (store: object, options?: { readonly disableSnapshot: boolean }) => NativeTransaction;
}

/** Loads the binding. Throws `E_ENGINE` if it is not installed. */
export function loadBinding(
  // A CommonJS bundle has an empty `import.meta`.
  load: () => unknown = () => createRequire(import.meta.url ?? __filename)('@harperfast/rocksdb-js'),
): Binding {
  // A package manager does not always add an optional dependency to an existing installation.
  const reinstall = 'delete node_modules, and install again with optional dependencies (in a checkout: npm run build)';
  try {
    return load() as Binding;
  } catch (error) {
    const [cause = ''] = (error as Error).message.split('\n');
    if (cause.startsWith('Cannot find'))
      throw unusable(`the package @harperfast/rocksdb-js is not installed (${cause}). To get it, ${reinstall}.`);
    const platforms = 'There are binaries for Linux, macOS and Windows on x64 and arm64';
    throw unusable(
      `RocksDB's binary for ${process.platform} on ${process.arch} cannot be loaded (${cause}). ${platforms}: on such a machine, ${reinstall}.`,
    );
  }
}

function unusable(text: string): Error {
  return Object.assign(new Error(`E_ENGINE: ${text}`), { code: 'E_ENGINE' });
}

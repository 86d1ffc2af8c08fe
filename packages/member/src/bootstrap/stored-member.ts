import { failure, isFailure } from '@quorate/interface';
import type { Config, ExpectedIdentity, Failure, Identity, Storage, StorageMark, StoredMember } from '@quorate/interface';
import type { MachineChecks } from './machine-checks.ts';

const identityMethods = ['readMember', 'rememberGenesis', 'setMark'] as const;

/**
 * Returns the optional `Storage` methods that this storage lacks, of those needed to keep a member's identity and those in
 * `more`.
 */
export function missingMethods(storage: Storage, ...more: readonly (keyof Storage)[]): string[] {
  return [...identityMethods, ...more].filter((name) => storage[name] === undefined);
}

/** Returns an `E_USAGE` failure if the storage lacks a method that `action` needs, and undefined otherwise. */
export function unsupported(action: string, storage: Storage, ...more: readonly (keyof Storage)[]): Failure | undefined {
  const missing = missingMethods(storage, ...more);
  if (missing.length === 0) return undefined;
  return failure(
    'E_USAGE',
    `${action} needs a storage with the methods ${missing.join(', ')}. Implement them, or use a data directory.`,
    64,
  );
}

/**
 * Reads what a storage records about its member; the result is empty if the storage cannot keep an identity. Fails for an
 * unfinished restore, and for a new directory that `checks` refuses.
 */
export async function readStored(storage: Storage, checks: MachineChecks = {}): Promise<StoredMember | Failure> {
  if (missingMethods(storage).length > 0) return { owner: undefined, genesis: undefined, marks: [] };
  const stored = await new Promise<StoredMember | Failure>((resolve) => storage.readMember?.(resolve));
  if (isFailure(stored)) return stored;
  const { owner, marks, directory } = stored;
  if (marks.includes('restoring')) return unfinishedRestore(directory);
  return (owner === undefined && directory !== undefined ? checks.checkNewDirectory?.(directory) : undefined) ?? stored;
}

/** Returns the failure for a storage whose restore was interrupted or is still running. */
export function unfinishedRestore(directory: string | undefined): Failure {
  const advice = `If it no longer runs, empty the ${directory === undefined ? 'storage' : 'directory'} and restore again.`;
  return failure('E_RESTORE_UNFINISHED', `the restore into ${directory ?? 'the storage'} has not finished. ${advice}`, 65);
}

/** Stores the genesis configuration. Does nothing if the storage lacks `rememberGenesis`. */
export function rememberGenesis(storage: Storage, genesis: Config): Promise<Failure | undefined> {
  return new Promise((resolve) => (storage.rememberGenesis ? storage.rememberGenesis(genesis, resolve) : resolve(undefined)));
}

/** Sets or clears a mark, such as `restoring`. Does nothing if the storage lacks `setMark`. */
export function setMark(storage: Storage, mark: StorageMark, isSet: boolean): Promise<Failure | undefined> {
  return new Promise((resolve) => (storage.setMark ? storage.setMark(mark, isSet, resolve) : resolve(undefined)));
}

/** Opens a storage, calls `use`, and closes the storage again. Resolves with the first failure, or else with the identity. */
export async function withOpenStorage(
  storage: Storage,
  expected: ExpectedIdentity,
  use: (identity: Identity) => Promise<Failure | undefined>,
): Promise<Identity | Failure> {
  const identity = await new Promise<Identity | Failure>((resolve) => storage.open(expected, resolve));
  if (isFailure(identity)) return identity;
  let problem: Failure | undefined;
  try {
    problem = await use(identity);
  } finally {
    const unclosed = await new Promise<Failure | undefined>((resolve) => storage.close(resolve));
    problem ??= unclosed;
  }
  return problem ?? identity;
}

import { failure, isFailure } from '@quorate/interface';
import type { Crc32, Failure, Identity } from '@quorate/interface';
import { checkIdentity } from '../identity/identity-file.ts';

/** The failure for a record that the next start would take for damage. */
export function malformed(type: string): Failure {
  return failure(
    'E_USAGE',
    `the storage could not read this record back, and has not written it. Give it the fields and types of ${type}.`,
    70,
  );
}

/** True if the next start can read this encoding of the identity. */
export function isReadable(
  identity: Identity,
  file: { readonly bytes: Uint8Array; readonly isShared: boolean },
  crc32: Crc32,
): boolean {
  const expected = { ...identity, formatVersion: Number.POSITIVE_INFINITY, newDiskId: identity.diskId };
  return !isFailure(checkIdentity({ ...file, path: 'identity' }, expected, crc32));
}

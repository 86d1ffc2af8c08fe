import { failure, isFailure } from '@quorate/interface';
import type { Failure, RepairRecord, Storage } from '@quorate/interface';
import { adviceFor } from '@quorate/runtime/internal';
import type { AssignedIdentity } from '../bootstrap/join-cluster.ts';
import type { IdentityRequest } from '../bootstrap/member-identity.ts';

/** The record of a member that has never been repaired. */
export const noRepairs: RepairRecord = { count: 0, lastAtMs: 0, peerUrls: [] };

/** Reads a storage's record of repairs. */
export async function readRepairRecord(storage: Storage): Promise<RepairRecord | Failure> {
  const stored = await new Promise<RepairRecord | Failure | undefined>((resolve) =>
    storage.readRepair ? storage.readRepair(resolve) : resolve(undefined),
  );
  return stored ?? noRepairs;
}

/** Replaces the record. The storage must have `writeRepair`. */
export function writeRepairRecord(storage: Storage, record: RepairRecord): Promise<Failure | undefined> {
  return new Promise((resolve) => storage.writeRepair?.(record, resolve));
}

/** Returns the identity that a repair has assigned to an empty storage, if any. One that a repair has only begun to empty is refused. */
export async function repairedIdentity({
  storage,
  audience,
}: Pick<IdentityRequest, 'storage' | 'audience'>): Promise<AssignedIdentity | Failure | undefined> {
  const record = await readRepairRecord(storage);
  if (isFailure(record)) return record;
  const { assigned, history } = record;
  if (record.pending === undefined) return assigned && { ...assigned, ...(history !== undefined && { history }) };
  return failure(record.pending.code, `the repair of this member has not finished. ${adviceFor(audience).finishRepair}.`, 65);
}

/** Forgets an unfinished repair, because the member has started all the same. */
export async function forgetRepair(storage: Storage): Promise<Failure | undefined> {
  const record = await readRepairRecord(storage);
  if (isFailure(record)) return record;
  const { pending, assigned, ...lasting } = record;
  return (pending ?? assigned) === undefined ? undefined : writeRepairRecord(storage, lasting);
}

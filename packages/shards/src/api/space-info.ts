import { argumentError } from '@quorate/interface';
import type { GroupInfo, Placement } from '@quorate/groups';
import type { SpaceRecord } from '@quorate/groups/assembly';
import { plainProblem } from '@quorate/member/internal';
import type { PartitionReport } from '../calls/space-admin.ts';
import { notApplied } from '../errors.ts';
import { maxSettingsLength } from '../limits.ts';
import type { Encoding } from './encodings.ts';

/** A space, as the directory records it. It is frozen. */
export interface SpaceInfo {
  /** Tells this space from earlier and later ones of the same name. */
  readonly id: number;
  readonly name: string;
  /** The key of its kind of record in the option `records`. */
  readonly records: string;
  /** The placement of each of its partitions. */
  readonly placement: Placement;
  /** The program's own data about the space, or null. */
  readonly settings: unknown;
  /** Counts the updates of placement and settings, from 1. */
  readonly revision: number;
  readonly isDropping: boolean;
}

/** A range of keys. `end` is the first key beyond it, and is absent if there is none. */
export interface Range<RecordKey = string> {
  readonly start: RecordKey;
  readonly end?: RecordKey;
}

/** A partition of a space, and the group that holds it. */
export interface PartitionInfo<RecordKey = string>
  extends Range<RecordKey>, Pick<GroupInfo, 'name' | 'replicas' | 'leader' | 'health' | 'reason'> {
  readonly id: number;
  /** Its size, as `partitionBytes` counts it, and the number of its records. Both are absent if no replica has answered. */
  readonly bytes?: number;
  readonly records?: number;
  /** True while the partition before it is still handing over the range. */
  readonly isFilling: boolean;
}

const infos = new WeakMap<SpaceRecord, SpaceInfo>();

/** Returns the same object until the space changes, so that callers can keep what they derive from it. */
export function spaceInfoOf(record: SpaceRecord): SpaceInfo {
  let info = infos.get(record);
  if (info === undefined) {
    const { id, name, kind, placement, revision, isDropping = false } = record;
    const fields = { id, name, records: kind, placement: frozen(JSON.stringify(placement)) as Placement, revision, isDropping };
    infos.set(record, (info = Object.freeze({ ...fields, settings: frozen(record.settings) })));
  }
  return info;
}

function frozen(json: string): unknown {
  return JSON.parse(json, (_key, value: unknown) => Object.freeze(value));
}

export function encodeSettings(settings: unknown): string {
  const problem = plainProblem(settings, 'command', 'settings');
  if (problem !== undefined) throw argumentError(`${problem}. Settings may contain only JSON values.`);
  const json = JSON.stringify(settings);
  if (json.length <= maxSettingsLength) return json;
  throw notApplied(
    'E_TOO_LARGE',
    `the settings have ${json.length} characters as JSON, but the limit is ${maxSettingsLength}. Keep the rest in records.`,
  );
}

export function partitionInfosOf(reports: readonly PartitionReport[], encoding: Encoding): PartitionInfo<unknown>[] {
  return reports.map(({ record: { id, name, partition }, group, status }, i) => {
    const end = reports[i + 1]?.record.partition.start;
    const { replicas = [], health = 'no-quorum', leader, reason } = group ?? {};
    return {
      id,
      name,
      start: encoding.decodeKey(partition.start),
      ...(end !== undefined && { end: encoding.decodeKey(end) }),
      ...(status && { bytes: status.bytes, records: status.records }),
      isFilling: partition.splitFrom !== undefined,
      replicas,
      ...(leader !== undefined && { leader }),
      health,
      ...(reason !== undefined && { reason }),
    };
  });
}

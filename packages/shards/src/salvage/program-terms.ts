import type { SpaceRecord } from '@quorate/groups/assembly';
import { ConsensusError } from '@quorate/interface';
import { encodingOf, recordFunctionOf } from '../api/record-kinds.ts';
import type { RecordKinds } from '../api/record-kinds.ts';
import type { Key } from '../keys.ts';
import { PartitionMachine } from '../partition/partition-machine.ts';
import type { SalvagedRange, SalvageReport, UnsettledTransaction } from './salvage-report.ts';
import type { Salvaged } from './space-salvage.ts';

function kindOf(kinds: RecordKinds, { name, kind }: SpaceRecord): RecordKinds[string] {
  const found = Object.hasOwn(kinds, kind) ? kinds[kind] : undefined;
  if (found !== undefined) return found;
  const text = `the space ${name} holds records of the kind ${kind}, which this program lacks. Salvage with the nodes' "records".`;
  throw new ConsensusError('E_USAGE', text, 'not-applied');
}

/** Returns a factory of the state machines for a program's kinds of records. It throws `E_USAGE` for any other kind. */
export function machinesOf(kinds: RecordKinds): (space: SpaceRecord) => PartitionMachine {
  return (space) => new PartitionMachine(recordFunctionOf(space.kind, kindOf(kinds, space)));
}

/** Turns the keys and records of a report into those that the program knows. */
export function decodeReport({ spaces, report }: Salvaged, kinds: RecordKinds): SalvageReport {
  const encodings = new Map(spaces.map(({ space }) => [space.name, encodingOf(kindOf(kinds, space))]));
  const keyIn = (space: string, key: Key) => encodings.get(space)?.decodeKey(key) as string | Uint8Array;
  const bounds = ({ space, start, end }: SalvagedRange<Key>) => ({
    space,
    start: keyIn(space, start),
    end: end === undefined ? undefined : keyIn(space, end),
  });
  const transaction = ({ writes, missing }: UnsettledTransaction<Key, Uint8Array>) => ({
    writes: writes.map(({ space, key, values }) => {
      const [before, after] = [values?.before, values?.after].map((bytes) => encodings.get(space)?.decodeValue(bytes));
      return { space, key: keyIn(space, key), ...(values && { values: { before, after } }) };
    }),
    missing: missing.map(bounds),
  });
  return {
    ...report,
    partitions: report.partitions.map((partition) => ({ ...partition, ...bounds(partition) })),
    lost: report.lost.map(bounds),
    outdated: report.outdated.map(bounds),
    inDoubt: report.inDoubt.map(transaction),
    possiblyTorn: report.possiblyTorn.map(transaction),
  };
}

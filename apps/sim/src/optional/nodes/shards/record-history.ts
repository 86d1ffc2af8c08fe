import type { SpaceId } from '@quorate/groups/assembly';
import { checkListAppend, describeListViolation } from '@quorate/linearizability';
import type { ListStep, ListTransaction } from '@quorate/linearizability';
import type { Ledger } from '@quorate/simulator';
import { decodeList } from './list-records.ts';
import type { KeySet } from './list-records.ts';
import type { PartitionChecks } from './partition-checks.ts';

/** A key in a space. */
export interface SpaceKey {
  readonly space: SpaceId;
  readonly key: string;
}

/** What a call has found at a key, before its own write. */
export interface Found extends SpaceKey {
  readonly version: number;
  readonly bytes: Uint8Array | undefined;
}

/** A call, as it was made. */
export interface RecordCall {
  readonly process: number;
  readonly call: number;
  readonly note: string;
  /** When it returned, if its result is known only later. */
  readonly returned?: number;
  readonly appends: readonly (SpaceKey & { readonly value: number })[];
}

const nameOf = ({ space, key }: SpaceKey): string => `${space}/${key}`;

/** Collects the calls to all spaces, and checks that they are strictly serialisable. */
export class RecordHistory {
  readonly transactions: ListTransaction[] = [];
  private readonly ledger: Ledger;
  private readonly keys: KeySet;
  private readonly partitions: Pick<PartitionChecks, 'listOf'>;
  /** A counter orders calls and returns more finely than virtual time does. */
  private clock = 0;

  constructor(ledger: Ledger, keys: KeySet, partitions: Pick<PartitionChecks, 'listOf'>) {
    this.ledger = ledger;
    this.keys = keys;
    this.partitions = partitions;
  }

  begin(call: Omit<RecordCall, 'call'>): RecordCall {
    return { ...call, call: ++this.clock };
  }

  succeeded(call: RecordCall, found: readonly Found[]): void {
    const reads = found.map(({ space, key, version, bytes }) => {
      const list = decodeList(bytes);
      // A state within a batch has this stand-in for a version, and is judged only by its place in the history.
      if (
        version !== Number.MAX_SAFE_INTEGER &&
        list.join() !== (version === 0 ? [] : this.partitions.listOf(space, key, version))?.join()
      )
        this.ledger.violate(
          'rising-versions',
          `${call.note} found [${list.join()}] at ${key}, which is not its version ${version}`,
        );
      return { space, key, list };
    });
    this.observed(call, reads);
  }

  /** Adds a call that has read these lists at one moment. */
  observed(call: RecordCall, reads: readonly (SpaceKey & { readonly list: readonly number[] })[]): void {
    for (const { space, key, list } of reads) {
      const flag = reads.find((other) => other.space === space && other.key === this.keys.flags.get(key));
      if (flag !== undefined && flag.list.join() !== list.slice(list.length - (list.length % 2)).join())
        this.ledger.violate(
          'serializable',
          `${call.note} found [${list.join()}] at ${key} and [${flag.list.join()}] at ${flag.key}, which never held at one moment`,
        );
    }
    const lists = reads.filter(({ key }) => this.keys.lists.includes(key));
    this.add(
      call,
      'ok',
      lists.map((read) => ({ op: 'read', key: nameOf(read), list: read.list })),
    );
  }

  failed(call: RecordCall, outcome: 'failed' | 'unknown', cause: string): void {
    if (call.appends.length > 0) this.add({ ...call, note: `${call.note}: ${cause}` }, outcome, []);
  }

  check(): void {
    const [violation] = checkListAppend(this.transactions).violations;
    if (violation !== undefined) this.ledger.violate('serializable', describeListViolation(this.transactions, violation));
  }

  private add({ appends, returned, ...call }: RecordCall, outcome: ListTransaction['outcome'], reads: readonly ListStep[]): void {
    const steps = [...reads, ...appends.map((step): ListStep => ({ op: 'append', key: nameOf(step), value: step.value }))];
    this.transactions.push({ ...call, outcome, steps, return: outcome === 'unknown' ? Infinity : (returned ?? ++this.clock) });
  }
}

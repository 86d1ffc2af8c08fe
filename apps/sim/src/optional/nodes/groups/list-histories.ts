import type { GroupId } from '@quorate/groups/assembly';
import type { Ledger } from '@quorate/simulator';
import type { ListState } from './list-machine.ts';

/** What is known about the list of one group. */
export interface ListHistory {
  readonly name: string;
  /** The hash of the list at each length that a replica has reached. */
  readonly hashes: number[];
  /** The greatest length that an acknowledged write or a linearizable read has returned. */
  seen: number;
}

/** A call, as it was made. */
export interface ListCall {
  readonly name: string;
  /** The number to append. Undefined for a read. */
  readonly value: number | undefined;
  /** The length that each group of that name had returned before the call. Empty for a local read, which may be stale. */
  readonly seen: ReadonlyMap<GroupId, number>;
}

/**
 * Checks the calls to all groups as they end. Each reply tells the list's length, and so the call's position in the one order that could
 * explain it. A history is therefore linearizable if no call returns less than one that ended before it began, and needs no search.
 */
export class ListHistories {
  readonly groups: Map<GroupId, ListHistory> = new Map();
  private readonly ledger: Ledger;
  /** The state that each applied number led to. */
  private readonly applied = new Map<number, ListState>();
  private readonly inherited = new Map<number, ListState>();
  private readonly refusals = new Map<number, string>();

  constructor(ledger: Ledger) {
    this.ledger = ledger;
  }

  isApplied(value: number): boolean {
    return this.applied.has(value);
  }

  /**
   * Records a state that a replica has reached. A revived group applies what its survivor had logged, whatever became of that in the old
   * group, so such an `isInherited` number may be applied in both. It must still not be one that was refused.
   */
  reached(name: string, state: ListState, appended: number | undefined, isInherited: boolean): void {
    const { group, length, hash } = state;
    const { hashes } = this.of(group, name);
    const known = hashes[length];
    if (known === undefined && appended === undefined && !this.isSource(name, state))
      this.ledger.violate('writes-kept', `g${group} restored a list of ${length} numbers that no group named ${name} ever had`);
    if (known !== undefined && known !== hash)
      this.ledger.violate('equal-states', `the replicas of g${group} have different lists of ${length} numbers`);
    hashes[length] = hash;
    if (appended === undefined || known !== undefined) return;
    if (isInherited) {
      this.inherited.set(appended, state);
      this.checkRefusal(appended);
      return;
    }
    const before = this.applied.get(appended);
    if (before !== undefined)
      this.ledger.violate(
        'exactly-once',
        `${appended} is at ${before.length} in g${before.group}, and at ${length} in g${group}`,
      );
    this.applied.set(appended, state);
    this.checkRefusal(appended);
  }

  begin(name: string, value: number | undefined, isLinearizable: boolean): ListCall {
    const seen = new Map<GroupId, number>();
    if (isLinearizable) for (const [group, history] of this.groups) if (history.name === name) seen.set(group, history.seen);
    return { name, value, seen };
  }

  answered({ name, value, seen }: ListCall, { group, length, hash }: ListState): void {
    // A replica on a stale data directory belongs to no recorded group.
    if (group === 0) return;
    const history = this.of(group, name);
    const what = `${value === undefined ? 'a read of' : `appending ${value} to`} ${name} returned ${length} numbers of g${group}`;
    const own = value === undefined ? undefined : this.applied.get(value);
    const isTrue = history.name === name && history.hashes[length] === hash;
    if (!isTrue || (value !== undefined && (own?.group !== group || own.length !== length)))
      this.ledger.violate('linearizable', `${what}, which is not what the group applied`);
    const before = seen.get(group);
    if (before !== undefined && length < before + (value === undefined ? 0 : 1))
      this.ledger.violate('linearizable', `${what}, but an earlier call had returned ${before}`);
    if (before !== undefined || value !== undefined) history.seen = Math.max(history.seen, length);
  }

  /** Records that a write failed with the outcome `not-applied`. */
  refused(value: number, message: string): void {
    this.refusals.set(value, message);
    this.checkRefusal(value);
  }

  private checkRefusal(value: number): void {
    const [state, message] = [this.applied.get(value) ?? this.inherited.get(value), this.refusals.get(value)];
    if (state !== undefined && message !== undefined)
      this.ledger.violate('true-outcomes', `g${state.group} applied ${value}, whose call failed as not applied: ${message}`);
  }

  private isSource(name: string, { length, hash }: ListState): boolean {
    return [...this.groups.values()].some((history) => history.name === name && history.hashes[length] === hash);
  }

  private of(group: GroupId, name: string): ListHistory {
    let history = this.groups.get(group);
    if (history === undefined) this.groups.set(group, (history = { name, hashes: [0], seen: 0 }));
    return history;
  }
}

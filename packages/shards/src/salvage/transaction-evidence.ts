import type { GroupId, NodeId } from '@quorate/groups/assembly';
import type { ApplySink } from '@quorate/interface';
import { ByteReader, ByteWriter, copyOf } from '../format/byte-streams.ts';
import { decodeLogEntry, encodeLogEntry } from '../format/commands.ts';
import type { LogEntry } from '../format/commands.ts';
import { isUpTo, nameOf, readId, readNumber, writeId, writeNumber } from '../format/fields.ts';
import type { TransactionId } from '../format/fields.ts';
import type { Key } from '../keys.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import type { HeldTransaction } from '../partition/partition-state.ts';
import { RecordSorter } from './spilled-records.ts';
import type { Spill } from './spilled-records.ts';

/** A write of a transaction. */
export interface TracedWrite {
  readonly key: Key;
  readonly values?: { readonly before: Uint8Array | undefined; readonly after: Uint8Array | undefined };
}

/** What the survivors know about one attempt at a transaction. */
export interface Evidence {
  readonly id: TransactionId;
  participants: readonly GroupId[];
  /** True if it was committed or forgotten anywhere. Neither happens before all participants have prepared. */
  isCommitted: boolean;
  isAborted: boolean;
  /** The participants that have prepared it and not aborted it, with their writes if those are known. */
  readonly traces: Map<GroupId, readonly TracedWrite[] | undefined>;
  /** The participants where it is still prepared. */
  readonly prepared: Map<GroupId, PartitionMachine>;
}

/** A transaction to report, with the participants that have no trace of it. */
export interface Finding extends Pick<Evidence, 'traces'> {
  readonly is: 'in-doubt' | 'possibly-torn';
  readonly missing: readonly GroupId[];
}

const noCaller: ApplySink = { awaited: false, reply() {}, emit() {} };

/** Collects the traces of transactions while partitions are replayed, and then ends those that are still prepared. */
export class TransactionEvidence {
  /** What the partition that is being replayed knows. That of the earlier ones has been spilled, to be sorted by transaction. */
  private readonly all = new Map<string, Evidence>();
  private readonly sorter: RecordSorter;
  private readonly machines = new Map<GroupId, PartitionMachine>();
  private current: GroupId = 0;
  /** For each partition that started from a snapshot, the oldest transaction of each router in its log. */
  private readonly oldest = new Map<GroupId, Map<NodeId, TransactionId>>();

  constructor(spill: Spill) {
    this.sorter = new RecordSorter(spill);
  }

  /** Follows a machine that has just restored its snapshot, if any, until the next call. `retained` are the commands before that which a log still has. */
  watch(group: GroupId, machine: PartitionMachine, retained: readonly Uint8Array[]): void {
    this.spillCurrent();
    this.machines.set((this.current = group), machine);
    if (machine.state.ordinal > 0) this.oldest.set(group, new Map());
    for (const entry of retained.map(decodeLogEntry)) {
      const { command } = entry;
      this.note(group, entry);
      if (command.do !== 'prepare') continue;
      const writes = command.steps.flatMap(({ key, command: change }) => (change === undefined ? [] : { key }));
      Object.assign(this.of(command.id), { participants: command.participants }).traces.set(group, writes);
    }
    for (const held of machine.state.transactions.values()) this.trace(group, machine, held);
    const apply = machine.apply.bind(machine);
    machine.apply = (bytes, stamp, out) => {
      const entry = decodeLogEntry(bytes);
      const { command } = entry;
      apply(bytes, stamp, out);
      this.note(group, entry);
      if (!('id' in command)) return;
      const [held, known] = [machine.state.transactions.get(nameOf(command.id)), this.all.get(nameOf(command.id))];
      if (command.do === 'prepare' && held !== undefined) this.trace(group, machine, held);
      else if (held?.writes === undefined && known?.prepared.delete(group) === true && command.do === 'abort') {
        known.isAborted = true;
        known.traces.delete(group);
      }
    };
  }

  /** Commits what must have been committed. The others stay prepared, so their writes are not among the records. */
  settle(): Finding[] {
    const findings: Finding[] = [];
    this.spillCurrent();
    for (const evidence of this.combined()) {
      const { id, participants, traces, prepared } = evidence;
      const outcome = this.outcomeOf(evidence);
      const missing = participants.filter((group) => !traces.has(group));
      if (outcome === 'commit') {
        const commit = encodeLogEntry({ command: { do: 'commit', id }, forget: [] });
        for (const machine of prepared.values())
          machine.apply(commit, { ordinal: machine.state.ordinal + 1, index: 0, clusterMs: 0, wallMs: 0 }, noCaller);
        const behind = missing.filter((group) => !this.precedesLog(id, group));
        if (behind.length > 0) findings.push({ is: 'possibly-torn', traces, missing: behind });
      } else if (outcome === 'unknown' && prepared.size > 0) findings.push({ is: 'in-doubt', traces, missing });
    }
    return findings.filter(({ traces }) => [...traces.values()].some((writes) => writes?.length !== 0)).toReversed();
  }

  private spillCurrent(): void {
    const { all, current: group } = this;
    const out = new ByteWriter();
    for (const [name, { id, participants, isCommitted, isAborted, traces, prepared }] of all) {
      const writes = traces.get(group);
      writeId(out, id).list(participants, writeNumber).flag(isCommitted).flag(isAborted).flag(prepared.has(group));
      out
        .flag(traces.has(group))
        .flag(writes !== undefined)
        .list(writes ?? [], writeTraced);
      this.sorter.add(`${name} ${group}`, group, out.finish());
    }
    all.clear();
  }

  /** Yields, for one transaction after the other, what all partitions know of it. */
  private *combined(): Generator<Evidence, void> {
    let evidence: Evidence | undefined;
    for (const [, { version: group, bytes }] of this.sorter.finish()()) {
      const from = new ByteReader(bytes);
      const [id, participants] = [readId(from), from.list(readNumber)];
      if (evidence === undefined || nameOf(evidence.id) !== nameOf(id)) {
        if (evidence !== undefined) yield evidence;
        evidence = noEvidence(id);
      }
      if (participants.length > 0) evidence.participants = participants;
      if (from.flag()) evidence.isCommitted = true;
      if (from.flag()) evidence.isAborted = true;
      if (from.flag()) evidence.prepared.set(group, this.machines.get(group) as PartitionMachine);
      if (from.flag()) evidence.traces.set(group, from.flag() ? from.list(readTraced) : undefined);
    }
    if (evidence !== undefined) yield evidence;
  }

  /** Unlike in a running cluster, a participant without a trace proves no abort: its replica may lag, or it has forgotten the commit. */
  private outcomeOf({ isCommitted, isAborted, participants, prepared }: Evidence): 'commit' | 'abort' | 'unknown' {
    if (isCommitted || (prepared.size > 0 && participants.every((group) => prepared.has(group)))) return 'commit';
    return isAborted ? 'abort' : 'unknown';
  }

  /**
   * True if the partition's log has only later transactions of the same router, so that its snapshot very likely has this one. Otherwise
   * every transaction that one participant has compacted before another would be reported.
   */
  private precedesLog(id: TransactionId, group: GroupId): boolean {
    return isUpTo(id, this.oldest.get(group)?.get(id.router));
  }

  private note(group: GroupId, { command, forget }: LogEntry): void {
    for (const id of forget) this.of(id).isCommitted = true;
    if (command.do === 'commit' || command.do === 'forget') this.of(command.id).isCommitted = true;
    const oldest = this.oldest.get(group);
    if (command.do !== 'prepare' || oldest === undefined) return;
    if (isUpTo(command.id, oldest.get(command.id.router) ?? command.id)) oldest.set(command.id.router, command.id);
  }

  private trace(group: GroupId, machine: PartitionMachine, { id, participants, writes }: HeldTransaction): void {
    const evidence = Object.assign(this.of(id), { participants });
    const valuesOf = (key: Key, after: Uint8Array | null) => ({
      before: machine.state.records.get(key)?.bytes,
      after: after ?? undefined,
    });
    const changes = writes?.flatMap(({ key, record }) => (record === undefined ? [] : { key, values: valuesOf(key, record) }));
    evidence.traces.set(group, changes ?? evidence.traces.get(group));
    if (writes === undefined) evidence.isCommitted = true;
    else evidence.prepared.set(group, machine);
  }

  private of(id: TransactionId): Evidence {
    const evidence = this.all.get(nameOf(id)) ?? noEvidence(id);
    this.all.set(nameOf(id), evidence);
    return evidence;
  }
}

function noEvidence(id: TransactionId): Evidence {
  return { id, participants: [], isCommitted: false, isAborted: false, traces: new Map(), prepared: new Map() };
}

function writeTraced(out: ByteWriter, { key, values }: TracedWrite): ByteWriter {
  return out
    .key(key)
    .bytes(values?.before)
    .bytes(values?.after)
    .flag(values !== undefined);
}

function readTraced(from: ByteReader): TracedWrite {
  const [key, before, after] = [from.key(), copyOf(from.bytes()), copyOf(from.bytes())];
  return from.flag() ? { key, values: { before, after } } : { key };
}

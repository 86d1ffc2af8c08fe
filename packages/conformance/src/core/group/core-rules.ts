import { compareEpochs, lastOf, payloadBytes, payloadOf, sameEpoch } from '@quorate/interface';
import type {
  CoreKind,
  CoreStatus,
  Effects,
  EntryBatch,
  Epoch,
  Index,
  JournalBatch,
  LinkId,
  ProposalRun,
  RoleChange,
  WriteNumber,
} from '@quorate/interface';
import { differenceOf, fingerprint } from '../../difference.ts';
import { expectEqual, expectThat } from '../../expectation.ts';
import { entryAt, type ModelDisk } from './model-disk.ts';

/** The facts about a member that its rules need. */
export interface CoreRulesContext {
  readonly self: number;
  readonly disk: ModelDisk;
  readonly kind: Pick<CoreKind<never>, 'abilities'>;
  /** True if the snapshot is durable in this member's store. */
  hasSnapshot(id: string): boolean;
  /** The highest index that the member has applied. */
  appliedIndex(): Index;
  /** If true, emitted effects are kept, to check at the end that the core did not modify them. */
  readonly audit: boolean;
}

const lanes: ReadonlySet<string> = new Set(['control', 'log', 'bulk']);
const reasons: ReadonlySet<string> = new Set(['not-leader', 'not-ready', 'overloaded', 'transferring']);

/** The rules that one core must obey from its start to its crash. They are checked after every `drain`, in every case. */
export class CoreRules<M> {
  writeNumber: WriteNumber = 0;
  private readonly context: CoreRulesContext;
  private readonly linksSeen: Set<LinkId> = new Set();
  private readonly open: Map<number, ProposalRun> = new Map();
  private readonly reads: Map<number, Index> = new Map();
  private commitHint: Index;
  private commit: Effects<M>['commit'] = { index: 0, gate: 0 };
  private role: RoleChange;
  private readonly fetches: Set<number> = new Set();
  private readonly given: { readonly value: unknown; readonly fingerprint: string }[] = [];

  constructor(context: CoreRulesContext, status: CoreStatus) {
    this.context = context;
    this.commitHint = context.disk.durable.commit;
    this.role = status.role;
  }

  noteLink(link: LinkId): void {
    this.linksSeen.add(link);
  }

  noteProposals(run: ProposalRun): void {
    this.open.set(run.firstId, run);
  }

  /** Records a read request. `floor` is the highest index that a client may have seen acknowledged when the read began. */
  noteRead(context: number, floor: Index): void {
    this.reads.set(context, floor);
  }

  get openReads(): number {
    return this.reads.size;
  }

  /**
   * Checks the effects of a turn, whose write has already been appended to the disk. `wasReady` is true if the member was a ready
   * leader when a proposal of this turn arrived.
   */
  check(effects: Effects<M>, status: CoreStatus, turn: { readonly wasReady: boolean; readonly now: number }): void {
    if (effects.write !== undefined) this.checkWrite(effects.write, status);
    for (const send of effects.sends) this.checkSend(send);
    for (const { link } of effects.closes)
      expectThat(this.linksSeen.has(link), `a core closes only links that were announced to it by linkUp (${link})`);
    this.checkCommit(effects.commit, status);
    this.checkProposals(effects, turn.wasReady || status.role.ready);
    this.checkReads(effects, turn.now);
    this.checkFetches(effects);
    this.checkRole(effects.role, status);
    const { abilities } = this.context.kind;
    expectThat(
      abilities.outOfOrderChoice || effects.chosen.length === 0,
      'effects.chosen is empty unless the core declares outOfOrderChoice',
    );
    expectThat(effects.diverged === undefined, () => `a healthy group never diverges (${effects.diverged})`);
    expectThat(!Number.isNaN(effects.nextDeadline), 'nextDeadline is a time, or Infinity');
    expectThat(effects.trace.length === 0, 'effects.trace is empty if tracing is off');
    if (!this.context.audit) return;
    for (const value of [
      effects.write,
      ...effects.sends.map(({ message }) => message),
      ...effects.sends.map(({ entries }) => entries),
    ])
      if (value !== undefined) this.given.push({ value, fingerprint: fingerprint(value) });
  }

  /** Fails if the core has modified an effect after emitting it. */
  verifyGiven(): void {
    for (const { value, fingerprint: before } of this.given)
      expectThat(
        fingerprint(value) === before,
        () => `a core never modifies a write or message after emitting it (${before.slice(0, 120)})`,
      );
  }

  private checkWrite(write: JournalBatch, status: CoreStatus): void {
    const { snapshotMark, truncateFrom, entries, compactBelow, commit } = write;
    this.writeNumber++;
    for (const run of entries) checkEntries(run);
    expectThat(
      commit >= this.commitHint,
      `the commit index in journal batches never decreases (${commit} after ${this.commitHint})`,
    );
    expectThat(
      commit <= status.commit,
      `the commit index in a journal batch is at most that of status() (${commit} and ${status.commit})`,
    );
    if (snapshotMark !== undefined)
      expectThat(
        this.context.hasSnapshot(snapshotMark.id),
        `a snapshot mark refers to a snapshot that is durable on this member (${snapshotMark.id})`,
      );
    const committed = Math.max(this.commit.index, this.commitHint);
    if (truncateFrom !== undefined && snapshotMark === undefined)
      expectThat(
        truncateFrom > committed,
        `committed entries are never truncated (truncateFrom ${truncateFrom}, commit ${committed})`,
      );
    this.commitHint = commit;
    if (compactBelow === undefined) return;
    const mark = this.context.disk.latest.snapshot?.index ?? 0;
    expectThat(
      compactBelow <= mark + 1,
      `compaction removes only entries that the marked snapshot covers (compactBelow ${compactBelow}, snapshot ${mark})`,
    );
  }

  private checkSend({ links, lane, gate, entries }: Effects<M>['sends'][number]): void {
    expectThat(links.length > 0 && new Set(links).size === links.length, 'a send lists at least one link, and none twice');
    for (const link of links)
      expectThat(this.linksSeen.has(link), `a send uses only links that were announced by linkUp (${link})`);
    expectThat(lanes.has(lane), `the lane of a send is control, log or bulk (got ${lane})`);
    expectThat(
      this.isWrite(gate),
      `the gate of a send is a write that the core has emitted (gate ${gate}, last write ${this.writeNumber})`,
    );
    for (const run of entries) checkEntries(run);
  }

  private checkCommit(commit: Effects<M>['commit'], status: CoreStatus): void {
    const { index, gate } = commit;
    expectThat(index >= this.commit.index, `effects.commit.index never decreases (${index} after ${this.commit.index})`);
    expectThat(
      this.isWrite(gate),
      `effects.commit.gate is a write that the core has emitted (gate ${gate}, last write ${this.writeNumber})`,
    );
    this.commit = commit;
    const { latest } = this.context.disk;
    const held = Math.max(this.context.appliedIndex(), latest.snapshot?.index ?? 0);
    for (let i = held + 1; i <= index; i++) entryAt(latest, i);
    const { first, last } = status;
    expectThat(!latest.entries.has(last + 1), `the journal holds no entry after status().last (${last})`);
    expectThat(
      first <= last + 1 && status.applied <= status.commit,
      () => `status() has first <= last + 1 and applied <= commit (${fingerprint({ first, last, status })})`,
    );
  }

  private checkProposals(effects: Effects<M>, mayAppend: boolean): void {
    for (const { first, count, index, epoch } of effects.appended) {
      const run = this.answered(first, count);
      expectThat(mayAppend, 'proposals are accepted by a ready leader only');
      for (let i = 0; i < count; i++) {
        if (this.isReplaced(index + i, epoch, effects)) continue;
        const entry = entryAt(this.context.disk.latest, index + i);
        expectEqual(
          payloadOf(entry, index + i),
          payloadOf({ ...run, first: 0, epoch, kind: 'command' }, i),
          'an appended entry has the payload of its proposal',
        );
        expectEqual(
          [entry.kind, entry.epoch, entry.checksums[0]],
          ['command', epoch, run.checksums[i]],
          'an appended entry is a command with the reported epoch and the checksum of its proposal',
        );
      }
    }
    for (const { first, count, reason } of effects.rejected) {
      this.answered(first, count);
      expectThat(reasons.has(reason), `a rejected proposal has one of the defined reasons (got ${reason})`);
    }
    expectEqual([...this.open.keys()], [], 'every batch of proposals is appended or rejected by the end of the turn');
  }

  /** True if an entry was appended and then overwritten by a newer leader within the same turn. */
  private isReplaced(index: Index, epoch: Epoch, { write, role }: Effects<M>): boolean {
    const entry = this.context.disk.latest.entries.get(index);
    const isTruncated = (write?.truncateFrom ?? Infinity) <= index;
    if (entry === undefined) return isTruncated;
    // Multi-Paxos overwrites a slot without truncating the log, but the higher ballot then also deposes the member.
    const isDeposed = role !== undefined && role.role !== 'leader';
    return (isTruncated || isDeposed) && compareEpochs(entry.epoch, epoch) > 0;
  }

  /** Checks that a batch of proposals is appended or rejected exactly once, and as a whole. */
  private answered(first: number, count: number): ProposalRun {
    const run = this.open.get(first);
    expectThat(
      run !== undefined && run.count === count,
      `a batch of proposals is appended or rejected once, as a whole (first ${first}, count ${count})`,
    );
    this.open.delete(first);
    return run;
  }

  private checkReads(effects: Effects<M>, now: number): void {
    for (const { context, index, method, validUntil } of effects.reads) {
      const floor = this.reads.get(context);
      expectThat(floor !== undefined, `a read is answered once, and only if it was requested (context ${context})`);
      this.reads.delete(context);
      if (index === undefined) continue;
      expectThat(
        index >= floor,
        `a read index covers every entry that was acknowledged before the read began (${index}, acknowledged ${floor}, ${method})`,
      );
      expectThat(validUntil >= now, 'the validUntil of a read result is not in the past');
    }
  }

  private checkFetches(effects: Effects<M>): void {
    for (const { fetch, range, maxBytes } of effects.fetches) {
      expectThat(!this.fetches.has(fetch), `every fetch has a unique number (${fetch})`);
      this.fetches.add(fetch);
      expectThat(
        range.from >= 1 && range.from <= range.to && maxBytes > 0,
        'a fetch has a non-empty range of indexes from 1 on, and a positive maxBytes',
      );
    }
  }

  private checkRole(change: RoleChange | undefined, status: CoreStatus): void {
    const before = this.role;
    if (change !== undefined) this.role = change;
    const { role, epoch, leader, ready, settled } = status.role;
    expectThat(compareEpochs(epoch, before.epoch) >= 0, 'the epoch of a running member never decreases');
    expectThat(!settled || ready, 'a settled member is also ready');
    expectThat(!ready || role === 'leader', 'only a leader is ready');
    expectThat(role !== 'leader' || leader === this.context.self, 'a leader reports itself as the leader');
    const { role: reportedRole } = this;
    expectThat(
      role === reportedRole.role &&
        sameEpoch(epoch, reportedRole.epoch) &&
        leader === reportedRole.leader &&
        ready === reportedRole.ready &&
        settled === reportedRole.settled,
      () =>
        `every change of role, leader, readiness or epoch is reported in the same turn: ${differenceOf(status.role, reportedRole)}`,
    );
  }

  private isWrite(gate: WriteNumber): boolean {
    return Number.isSafeInteger(gate) && gate >= 0 && gate <= this.writeNumber;
  }
}

/** Checks that a batch of entries is well formed, so that any journal can store it. */
function checkEntries(run: EntryBatch): void {
  const { first, count, epoch, kind, body, ends, checksums } = run;
  expectThat(
    Number.isSafeInteger(first) && first >= 1 && count >= 1,
    `an entry batch begins at an index of at least 1 and is not empty (first ${first}, count ${count})`,
  );
  expectThat(ends.length === count && checksums.length === count, 'an entry batch has one end offset and one checksum per entry');
  const bytes = body.reduce((sum, chunk) => sum + chunk.length, 0);
  expectThat(payloadBytes(run) === bytes, 'the end offsets of an entry batch cover exactly its body');
  expectThat(
    epoch.round >= 1 && ['command', 'noop', 'config'].includes(kind),
    `an entry batch has an epoch round of at least 1 and a valid kind (${epoch.round}, ${kind})`,
  );
  expectThat(kind !== 'noop' || bytes === 0, 'a no-op has no payload');
  expectThat(lastOf(run) < Number.MAX_SAFE_INTEGER, 'the last index of an entry batch is a safe integer');
}

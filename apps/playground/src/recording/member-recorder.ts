import type { CoreStatus, JournalBatch } from '@quorate/interface';
import type { SimMember } from '@quorate/simulator';
import type { Terms } from '../terms/terms.ts';
import { epochName } from '../terms/value-text.ts';
import type { LogChange, MemberHistory, MemberState } from './recording.ts';
import { dropBefore } from './timeline.ts';

/** The kinds of entries, by the two lowest bits of the checksum that the simulator keeps. */
const kinds: readonly LogChange['kind'][] = ['command', 'noop', 'config'];
/** More entries than a log grid shows before the commit index. */
const visibleEntries = 50;

/** What the recorders of a cluster's members share. */
export interface RecorderContext {
  readonly terms: Terms;
  readonly nowMs: () => number;
  /** The duration of a sync on a healthy disk. */
  readonly syncMs: number;
  /** Called with the name of each epoch that has a leader or an entry. */
  readonly onEpoch: (name: string) => void;
}

/** Records the changes of one machine's state and log. */
export class MemberRecorder {
  readonly history: MemberHistory;
  private readonly member: SimMember;
  private readonly context: RecorderContext;
  /** The log as the recording has it so far. */
  private readonly entries: (LogChange | undefined)[] = [];
  private role: MemberState['role'] = 'starting';
  private epoch = '0';
  private fields = '{}';
  private isRemoved = false;

  constructor(member: SimMember, context: RecorderContext) {
    this.member = member;
    this.context = context;
    this.history = { id: member.id, states: [], log: [] };
  }

  drained(status: CoreStatus): void {
    this.role = status.role.role;
    this.epoch = epochName(status.role.epoch);
    this.fields = JSON.stringify(this.context.terms.variables(status));
    if (this.role === 'leader') this.context.onEpoch(this.epoch);
    this.sample();
  }

  appended({ entries, truncateFrom = Number.POSITIVE_INFINITY }: JournalBatch): void {
    this.compareLog(Math.min(truncateFrom, ...entries.map(({ first }) => first)));
  }

  /** A crash may have lost entries that were not synced, and a wiped or stale disk any of them. */
  recovered(): void {
    this.compareLog(1);
  }

  ended(isRemoved: boolean): void {
    this.role = 'starting';
    this.isRemoved = isRemoved;
    this.sample();
  }

  /** Adds the current state, unless it equals the last one. */
  sample(): void {
    const { record, process, medium } = this.member;
    if (record.lives === 0) return;
    const { states } = this.history;
    const before = states.at(-1);
    const state: MemberState = {
      atMs: this.context.nowMs(),
      process: process === undefined ? (this.isRemoved ? 'removed' : 'down') : process.isPaused ? 'frozen' : 'running',
      hasSlowDisk: medium.faults.sync.ms > this.context.syncMs || medium.faults.stuck,
      role: this.role,
      epoch: this.epoch,
      commit: record.commit,
      last: record.latest.last,
      snapshot: record.latest.snapshot?.index ?? 0,
      fields: this.fields,
    };
    if (before !== undefined && isSame(before, state)) return;
    if (before?.atMs === state.atMs) states.pop();
    states.push(state);
  }

  /** Forgets what the page cannot show from `atMs` on. */
  dropBefore(atMs: number): void {
    const { history } = this;
    dropBefore(history.states, atMs);
    const firstIndex = (history.states[0]?.commit ?? 0) - visibleEntries;
    history.log = history.log.filter((change) => change.atMs >= atMs || change.index >= firstIndex);
  }

  private compareLog(from: number): void {
    const { rounds, owners, sums, last } = this.member.record.latest;
    const { entries, history, context } = this;
    for (let index = from; index < Math.max(last + 1, entries.length); index++) {
      const round = index > last ? -1 : (rounds[index] ?? -1);
      const epoch = round < 0 ? '' : epochName({ round, owner: owners[index] ?? 0 });
      const checksum = round < 0 ? 0 : (sums[index] ?? 0);
      if (epoch === (entries[index]?.epoch ?? '') && checksum === (entries[index]?.checksum ?? 0)) continue;
      const change = { atMs: context.nowMs(), index, epoch, checksum, kind: kinds[checksum % 4] ?? 'command' };
      history.log.push((entries[index] = change));
      if (epoch !== '') context.onEpoch(epoch);
    }
    this.sample();
  }
}

function isSame(a: MemberState, b: MemberState): boolean {
  const isSameLog = a.commit === b.commit && a.last === b.last && a.snapshot === b.snapshot;
  const isSameRole = a.role === b.role && a.epoch === b.epoch && a.fields === b.fields;
  return isSameLog && isSameRole && a.process === b.process && a.hasSlowDisk === b.hasSlowDisk;
}

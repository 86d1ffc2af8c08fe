import { noEpoch, sameEpoch } from '@quorate/interface';
import type { CoreKind, Effects, EntryBatch, Epoch, LinkId, MemberId } from '@quorate/interface';
import { fingerprint } from '../../difference.ts';
import { expectThat } from '../../expectation.ts';
import { CoreMember, type Applied } from '../group/core-member.ts';
import { GroupRecord } from '../group/group-record.ts';
import { configOf, generousLimits } from '../group/group.ts';
import { copyOf, textOf } from '../group/model-disk.ts';
import type { Interner } from './cache.ts';
import { memberIds, type Action, type Disk, type MemberView, type Packet, type Start } from './member-state.ts';

const genesis = configOf(memberIds);
// With one entry in a message, a fault can fall between any two entries. Without a tail, a snapshot compacts the whole log.
const limits = { ...generousLimits, messageBytes: 1, tailBytes: 0 };

/** Runs one member apart from its cluster, under the rules of the core suite. It depends on nothing but its start and its actions. */
export class MemberDriver<M> {
  private readonly member: CoreMember<M>;
  private readonly interner: Interner;
  private readonly record = new GroupRecord();
  /** The open link to each peer, or 0. */
  private readonly links: LinkId[] = [0, 0, 0, 0];
  private lastLink = 0;
  private now: number;
  private commands = 0;
  private commandEpoch: Epoch = noEpoch;
  private downloaded: Applied | undefined;
  private sent: { readonly to: MemberId; readonly send: Effects<M>['sends'][number] }[] = [];
  private closed: MemberId[] = [];
  private isEventful = false;

  constructor(kind: CoreKind<M>, start: Start, interner: Interner) {
    this.interner = interner;
    this.now = start.now;
    this.member = new CoreMember<M>({
      id: start.self,
      kind: { ...kind, create: (setup) => kind.create({ ...setup, random: () => start.random }) },
      genesis,
      limits,
      seed: 0,
      audit: false,
      record: this.record,
      protocol: [{ checkTurn: (_, { write, role }) => void (this.isEventful ||= write !== undefined || role !== undefined) }],
      now: () => this.now,
      carry: (_, link, send) => {
        if (this.links.includes(link)) this.sent.push({ to: this.links.indexOf(link), send });
      },
      closeLink: (_, link) => {
        if (this.links.includes(link)) this.closed.push(this.links.indexOf(link));
      },
      stateOf: () => this.downloaded,
    });
    this.member.syncs = false;
    this.member.incarnation = start.incarnation - 1;
    if (start.disk === undefined) return;
    this.member.disk.durable = copyOf(start.disk.journal);
    this.member.disk.latest = copyOf(start.disk.journal);
    for (const [name, snapshot] of start.disk.snapshots) this.member.snapshots.set(name, snapshot);
  }

  /** Runs an action, and then the applying and the journal reads that it causes, with one input in each turn. */
  run(action: Action<M>, now: number): void {
    this.now = now;
    this.sent = [];
    this.closed = [];
    this.isEventful = false;
    this.enqueue(action);
    for (let turns = 0; this.member.hasWork; turns++) {
      expectThat(turns < 1_000, 'a core stops reading its journal within 1,000 turns if nothing else happens');
      this.member.turn(1);
      this.member.answerFetches();
    }
  }

  /** Describes the member after `action`. The result shares what has not changed with the view before that action. */
  view(action: Action<M>, before: MemberView<M> | undefined): MemberView<M> {
    const { member } = this;
    const role = before === undefined || this.isEventful ? { ...member.status.role } : before.role;
    const changesDisk = action.type === 'sync' || action.type === 'snapshot' || action.type === 'download';
    return {
      sent: this.sent.map(({ to, send }) => this.packetOf(to, send)),
      closed: this.closed,
      isEventful: this.isEventful,
      role,
      deadline: member.deadline,
      disk: before === undefined || changesDisk ? this.copyDisk() : before.disk,
      unsynced: member.disk.unsynced,
      applied: before?.applied.length === member.appliedIndex ? before.applied : [...member.applied.values()],
      download: member.pulls[0],
      openReads: member.rules.openReads,
      needsCommand: role.ready && !sameEpoch(role.epoch, this.commandEpoch),
    };
  }

  private enqueue(action: Action<M>): void {
    const { member, links } = this;
    switch (action.type) {
      case 'start':
        return member.start();
      case 'receive': {
        const { from, message, entries } = action.packet;
        return member.input({ type: 'message', from, link: links[from] ?? 0, message, entries });
      }
      case 'sync':
        return member.sync(1);
      case 'wake':
        return member.wake();
      case 'linkUp':
        links[action.peer] = ++this.lastLink;
        return member.linkUp(action.peer, this.lastLink);
      case 'linkDown':
        // A member that has restarted does not know the links of its earlier incarnation.
        if (links[action.peer] !== 0) member.input({ type: 'linkDown', peer: action.peer, link: links[action.peer] ?? 0 });
        links[action.peer] = 0;
        return;
      case 'propose':
        this.commandEpoch = member.status.role.epoch;
        return void member.propose(`${++this.commands} of member ${member.id} in round ${this.commandEpoch.round}`);
      case 'timeout': {
        const { leader } = member.status.role;
        if (leader !== undefined && leader !== member.id) member.input({ type: 'suspect', peer: leader, lost: true });
        return member.input({ type: 'campaign' });
      }
      case 'transfer':
        return member.input({ type: 'transfer', to: action.peer });
      case 'reconfigure': {
        const { id, voters } = member.status.config;
        const learners = voters.includes(action.peer) ? [action.peer] : [];
        const others = memberIds.filter((one) => !learners.includes(one));
        return member.input({ type: 'reconfigure', change: configOf(others, learners), expectedId: id });
      }
      case 'read':
        this.record.acknowledged = action.acknowledged;
        return void member.read(action.from);
      case 'snapshot':
        return void member.takeSnapshot();
      case 'download': {
        this.downloaded = action.applied && new Map(action.applied.map((text, position) => [position + 1, text]));
        const later = member.pulls.splice(1);
        member.finishPulls();
        member.pulls = later;
      }
    }
  }

  private packetOf(to: MemberId, { lane, message, entries }: Effects<M>['sends'][number]): Packet<M> {
    const from = this.member.id;
    const id = this.interner.idOf(`${from} ${to} ${lane} ${fingerprint(message)} ${entries.map(describeEntries).join()}`);
    return { id, from, to, lane, message, entries };
  }

  private copyDisk(): Disk {
    const journal = copyOf(this.member.disk.durable);
    const snapshots = new Map(this.member.snapshots);
    const { entries, hardState, commit, compactBelow, snapshot } = journal;
    const log = [...entries.values()].map(describeEntries).join();
    const stored = snapshots.size === 0 ? '' : fingerprint([snapshot, snapshots]);
    return { id: this.interner.idOf(`${hardState?.join()} ${commit} ${compactBelow} ${log} ${stored}`), journal, snapshots };
  }
}

/** Formats entries with their first index and their epoch, as in `[3 of epoch 2: noop]`. */
export function describeEntries(batch: EntryBatch): string {
  const { round, owner } = batch.epoch;
  let text = `[${batch.first} of ${owner === 0 ? `epoch ${round}` : `ballot ${round}.${owner}`}:`;
  for (let i = 0; i < batch.count; i++) text += ` ${textOf(batch, batch.first + i)}`;
  return `${text}]`;
}

import { failure, isFailure } from '@quorate/interface';
import type { Failure, MemberId, MessageCodec, StateMachine, Storage } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import type { Replica } from '@quorate/replica';
import { drawKinds } from '@quorate/simulator/internal';
import type { Assembly, EnginesPlan, Ledger, MemberRecord, SimMember, SimulationContext } from '@quorate/simulator';
import { pick } from '../workloads/pick.ts';
import { headOf, readCommit, storedKeys, writeCommit } from './engine-files.ts';
import type { EngineMark } from './engine-marks.ts';
import { EngineStarts } from './engine-starts.ts';
import { IntactStates } from './intact-states.ts';
import { ModelEngine } from './model-engine.ts';
import type { Commit, EngineSetting, SavedState } from './model-engine.ts';

/** The number of commits that are kept for each replica, for faults to put back. */
const keptCommits = 8;
/** A member has caught up if it lacks at most this many committed entries. */
const maxLag = 10;

/** The engines on all machines of a run, with their faults and the checks that concern them. */
export class Engines {
  private readonly scene: SimulationContext;
  private readonly plan: EnginesPlan;
  private readonly count: (mark: EngineMark) => void;
  private readonly next: () => number;
  private readonly starts: EngineStarts;
  /** The keys of the engines that each machine's process has open. */
  private readonly openKeys = new Map<MemberId, Set<string>>();
  /** The last commits of each replica, made before any wipe and on no stale data directory. */
  private readonly history = new Map<MemberRecord, Commit[]>();
  /** The id of the data directory that each plain member has opened. */
  private readonly diskIds = new Map<MemberRecord, string>();
  private readonly states = new IntactStates();
  /** The replicas that have found data which is not theirs. A node does not delete that. */
  private readonly misplaced = new Set<MemberId>();
  /** The members that had committed entries to apply while their engines were full. */
  private readonly held = new Set<MemberRecord>();

  constructor(scene: SimulationContext, plan: EnginesPlan, count: (mark: EngineMark) => void) {
    const { ledger, chance } = (this.scene = scene).world;
    this.plan = plan;
    this.count = count;
    this.next = chance.stream(drawKinds.engine);
    this.starts = new EngineStarts(count);
    this.watch(ledger);
    ledger.add({
      groupAdded: (group) => this.watch(group),
      ended: ({ id }, { how }) => {
        const [key] = this.openKeys.get(id) ?? [];
        if (how === 'stopped' && key !== undefined) ledger.violate('true-engines', `member ${id} stopped with ${key} open`);
        this.openKeys.delete(id);
      },
      struck: ({ forMs }, id) => this.expectCatchUp(scene.cluster.member(id), forMs),
    });
  }

  /** Gives plain members their engines. */
  assembly(plain: Assembly): Assembly {
    return (context) => {
      const parts = plain(context);
      const machine = this.scene.cluster.member(context.member);
      this.attach(machine, parts.stateMachine, machine.record);
      this.noteDiskId(parts.storage, machine.record);
      return { ...parts, runtimeCodec: this.countDownloads(parts.runtimeCodec) };
    };
  }

  /** Puts a state on disk if its machine has an engine by now. Only the engine of a replica that has a `record` gets faults. */
  attach<Machine extends StateMachine>(machine: SimMember, stateMachine: Machine, record?: MemberRecord): Machine {
    const from = this.plan.fromIncarnation[machine.id - 1] ?? 0;
    const { process, medium, id } = machine;
    if (from === 0 || machine.record.lives < from || process === undefined) return stateMachine;
    const { ledger, crc32 } = this.scene.world;
    const openKeys = this.openKeys.get(id) ?? new Set();
    this.openKeys.set(id, openKeys);
    // A process that is killed in the middle of a turn still runs the rest of that turn's code.
    const setting: EngineSetting = {
      ...this.plan,
      host: process.host,
      next: this.next,
      openKeys,
      read: (key) => {
        const found = readCommit(medium, key, crc32);
        if (isFailure(found) || record === undefined || !process.alive) return found;
        if (from > 1 && machine.record.lives === from && record.commit > 0) this.count('state moved from memory to an engine');
        return this.opened(record, found, engine.pristine);
      },
      write: (key, commit) => {
        if (!process.alive) return;
        writeCommit(medium, key, commit, crc32);
        this.count(commit === undefined ? 'engine cleared' : 'checkpoint committed');
        if (record === undefined || commit === undefined || record.isCopy || record.wiped) return;
        this.history.set(record, [...(this.history.get(record) ?? []), commit].slice(-keptCommits));
        if (engine.pressure() >= 2 && record.applied > 0 && record.commit > record.applied) this.held.add(record);
      },
      fault: () => (process.alive && record !== undefined ? this.commitFailure(record) : undefined),
      violate: (text) => void (process.alive && ledger.violate('true-engines', `member ${record?.id ?? id} ${text}`)),
    };
    const engine = new ModelEngine(stateMachine, setting);
    if (record !== undefined) this.states.watch(record, stateMachine, ledger);
    return stateMachine;
  }

  /** Returns the key of data on a node that belongs to none of its `replicas`. */
  leftover({ medium }: SimMember, replicas: readonly MemberId[]): string | undefined {
    return storedKeys(medium).find((key) => ![...replicas, ...this.misplaced].some((member) => key === `r${member}`));
  }

  /** A start that fails emits no event, and on a node it ends no process, so the group's ledger would miss it. */
  reportFailedStart(replica: Replica, { process }: SimMember, ledger: Ledger, record: MemberRecord): void {
    const start = replica.start.bind(replica);
    replica.start = (done) =>
      start((failed) => {
        if (failed?.text.includes('engine') === true && process?.alive === true)
          ledger.event(record, { type: 'fatal', failure: failed });
        done(failed);
      });
  }

  /** Counts the requests for a checkpoint that do not continue the previous one of the process, and the denials. */
  countDownloads(codec: MessageCodec<RuntimeMessage>): MessageCodec<RuntimeMessage> {
    let last: { readonly id: string; readonly offset: number } | undefined;
    const encode = (message: RuntimeMessage): Uint8Array => {
      if (message.kind === 'snapshot-chunk' && message.id.startsWith('c') && message.total === 0)
        this.count('download of a checkpoint denied');
      if (message.kind === 'snapshot-read' && message.id.startsWith('c')) {
        if (message.offset > 0 && (last?.id !== message.id || last.offset >= message.offset))
          this.count('download of a checkpoint resumed');
        last = message;
      }
      return codec.encode(message);
    };
    return { protocol: codec.protocol, version: codec.version, encode, decode: (head) => codec.decode(head) };
  }

  private noteDiskId(storage: Storage, record: MemberRecord): void {
    const open = storage.open.bind(storage);
    storage.open = (expected, done) =>
      open(expected, (identity) => {
        if (!isFailure(identity)) this.diskIds.set(record, identity.diskId);
        done(identity);
      });
  }

  /** A directory gets a new id after a wipe, and after a rollback to before its first start. */
  private hasNewDirectory(record: MemberRecord, commit: Commit): boolean {
    const diskId = this.diskIds.get(record);
    return record.wiped || (diskId !== undefined && !headOf(commit).owner.startsWith(`${diskId}/`));
  }

  private watch(ledger: Ledger): void {
    ledger.add(this.starts.observer(ledger));
    ledger.add(this.states.observer);
    ledger.add({
      applied: (record) => void (this.held.delete(record) && this.count('apply held for an engine')),
      ended: (record) => void this.held.delete(record),
      event: (_record, event) => {
        if (event.type === 'snapshot' && event.stage === 'restored' && event.meta.id.startsWith('c'))
          this.count('checkpoint installed');
      },
    });
  }

  private strikes(probability: number): boolean {
    return this.scene.world.time.nowMs < this.scene.plan.chaosMs && this.next() < probability;
  }

  /** Some starts find other data than their own, as after a wrong mount. It stays until the next start, or a commit replaces it. */
  private opened(record: MemberRecord, own: Commit | 'empty', pristine: SavedState): Commit | 'empty' | 'unknown' {
    const { starts, history, next } = this;
    const past = history.get(record.isCopy ? this.scene.world.ledger.member(record.id) : record) ?? [];
    const isLost = record.isCopy || record.wiped;
    let [found, fault]: [Commit | 'empty' | 'unknown', 'none' | 'foreign' | 'other'] = [own, 'none'];
    if (this.strikes(this.plan.wrongDataRate * (isLost ? 2 : 1))) {
      const others = [...history].flatMap(([{ id }, commits]) => (id === record.id ? [] : commits));
      // The engine may be on a disk of its own, which has escaped the wipe or the rollback.
      if (isLost && past.length > 0) {
        found = pick(past, next());
        fault = this.hasNewDirectory(record, found) ? 'foreign' : 'other';
      } else if (others.length > 0 && next() < 0.15) [found, fault] = [pick(others, next()), 'foreign'];
      else [found, fault] = [next() < 0.15 ? 'unknown' : pick(['empty' as const, ...past], next()), 'other'];
    }
    if (fault === 'foreign' || found === 'unknown') this.misplaced.add(record.id);
    starts.opened(record, found, fault, this.scene.plan.nodes !== undefined);
    // The workloads would take a foreign state for one that this replica has reached.
    return fault === 'foreign' && typeof found === 'object' ? { ...found, state: pristine } : found;
  }

  private commitFailure(record: MemberRecord): Failure | undefined {
    if (!this.strikes(this.plan.failureRate)) return undefined;
    this.count('commit failed');
    record.expectedCode = 'E_DISK_IO';
    return failure('E_DISK_IO', 'a fault has failed a commit of the engine.', 74);
  }

  private expectCatchUp(member: SimMember, downForMs: number): void {
    const { catchUpMs } = this.plan;
    if (catchUpMs === undefined) return;
    const { world, nemesis } = this.scene;
    const untilMs = world.time.nowMs + downForMs + catchUpMs;
    const check = (): void => {
      const lag = world.ledger.committedTo - (member.replica?.status().applied ?? 0);
      if (lag <= maxLag) this.count('caught up by a slow transfer under writes');
      else if (world.time.nowMs < untilMs) nemesis.later(20, check);
      else
        world.ledger.violate('progress', `${catchUpMs} ms after its restart, member ${member.id} still lags by ${lag} entries`);
    };
    nemesis.later(downForMs, check);
  }
}

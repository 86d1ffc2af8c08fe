import { compareEpochs } from '@quorate/interface';
import type {
  Config,
  Core,
  CoreInput,
  CoreKind,
  CoreLimits,
  Effects,
  Epoch,
  Index,
  JournalBatch,
  LinkId,
  MemberId,
  RoleChange,
  SnapshotMeta,
} from '@quorate/interface';
import { expectEqual, expectPresent, expectThat } from '../../expectation.ts';
import { textRun } from './text-run.ts';
import type { GroupRecord } from './group-record.ts';
import { CoreRules } from './core-rules.ts';
import { entryAt, ModelDisk, textOf } from './model-disk.ts';
import type { ProtocolRules } from './protocol-rules.ts';
import { Recording } from './recording.ts';

/** The highest epoch in which a leader of each group has been ready. */
const newestReady = new WeakMap<GroupRecord, Epoch>();

/** The data and functions that a member shares with its group. */
export interface MemberSetup<M> {
  readonly id: MemberId;
  readonly kind: CoreKind<M>;
  readonly genesis: Config;
  readonly limits: CoreLimits;
  readonly seed: number;
  /** If true, all inputs and effects are recorded, to replay the core later and to check that it did not modify its effects. */
  readonly audit: boolean;
  readonly record: GroupRecord;
  /** Protocol-specific rules, checked in addition to those that every core must obey. */
  readonly protocol: readonly ProtocolRules<M>[];
  readonly now: () => number;
  /** Puts a message on a link. It is called once the write that the message waits for is durable. */
  readonly carry: (from: MemberId, link: LinkId, send: Effects<M>['sends'][number]) => void;
  readonly closeLink: (member: MemberId, link: LinkId) => void;
  /** Reads a snapshot of another member; undefined if that member is down or has deleted it. */
  readonly stateOf: (peer: MemberId, snapshot: string) => Applied | undefined;
}

/** The applied entries by index. The test's state machine keeps every entry, so a snapshot is simply a copy of this map. */
export type Applied = ReadonlyMap<Index, string>;

/** A crash that is scheduled for the turn in which the core emits the write with the number `write`. */
export interface PlannedCrash {
  readonly write: number;
  /** If true, the write survives the crash; otherwise it is lost. */
  readonly kept: boolean;
  /** If true, the messages that do not depend on the write are sent before the crash. */
  readonly sent: boolean;
}

/**
 * One member of a test group: a core, its disk and a state machine, driven as a replica would drive them. A message is sent only
 * after the write that it depends on is durable.
 */
export class CoreMember<M> {
  readonly id: MemberId;
  readonly disk: ModelDisk = new ModelDisk();
  isUp = false;
  /** If true, writes become durable at the end of each turn; otherwise only when the test calls `sync`. */
  syncs = true;
  /** If false, this member's snapshot transfers and journal reads are held back. */
  serves = true;
  deadline: number = Number.POSITIVE_INFINITY;
  applied: Map<Index, string> = new Map();
  appliedIndex: Index = 0;
  readonly snapshots: Map<string, { readonly meta: SnapshotMeta; readonly state: Applied }> = new Map();
  fetches: Effects<M>['fetches'][number][] = [];
  pulls: { readonly peer: MemberId; readonly meta: SnapshotMeta }[] = [];
  readonly configs: NonNullable<Effects<M>['config']>[] = [];
  readonly chosen: Map<Index, string> = new Map();
  readonly results: { readonly context: number; readonly index: Index | undefined }[] = [];
  readonly accepted: number[] = [];
  readonly rejected: { readonly first: number; readonly reason: string }[] = [];
  readonly closes: LinkId[] = [];
  wakes = 0;
  plannedCrash: PlannedCrash | undefined;
  incarnation = 0;
  recording!: Recording<M>;
  rules!: CoreRules<M>;
  private core!: Core<M>;
  private readonly setup: MemberSetup<M>;
  private inbox: CoreInput<M>[] = [];
  private outbox: { readonly send: Effects<M>['sends'][number]; readonly link: LinkId }[] = [];
  private commit: Effects<M>['commit'] = { index: 0, gate: 0 };
  private persisted = 0;
  private isDirty = false;
  private committedBefore: Index = 0;
  private reportedRole!: RoleChange;
  private lastId = 0;
  private lastContext = 0;

  constructor(setup: MemberSetup<M>) {
    this.setup = setup;
    this.id = setup.id;
  }

  // ── crashes and restarts ───────────────────────────────────────────────────────────────────────────────

  start(): void {
    const { id, kind, genesis, limits, seed, audit, now } = this.setup;
    const recovered = this.disk.recover();
    const incarnation = ++this.incarnation;
    const setup = { self: id, incarnation, genesis, recovered, limits, now: now(), tracing: false };
    this.recording = new Recording(kind, setup, seed * 1_000 + id * 31 + incarnation);
    this.isUp = true;
    this.applied = new Map(recovered.snapshot === undefined ? [] : this.stateIn(recovered.snapshot));
    this.appliedIndex = recovered.snapshot?.index ?? 0;
    this.core = this.recording.create();
    const hasSnapshot = (name: string): boolean => this.snapshots.has(name);
    const appliedIndex = (): Index => this.appliedIndex;
    this.rules = new CoreRules({ self: id, disk: this.disk, kind, hasSnapshot, appliedIndex, audit }, this.core.status());
    this.reportedRole = this.core.status().role;
    expectThat(!this.reportedRole.settled, 'a core does not report itself as settled before its first turn');
    this.isDirty = true;
  }

  /** Crashes the member. The oldest `kept` unsynced writes survive, and the others are lost. */
  crash(kept = 0): void {
    this.isUp = false;
    this.disk.crash(kept);
    this.inbox = [];
    this.outbox = [];
    this.fetches = [];
    this.pulls = [];
    this.persisted = 0;
    this.commit = { index: 0, gate: 0 };
    this.deadline = Number.POSITIVE_INFINITY;
    this.plannedCrash = undefined;
  }

  // ── inputs ─────────────────────────────────────────────────────────────────────────────────────────────

  input(input: CoreInput<M>): void {
    if (this.isUp) this.inbox.push(input);
  }

  linkUp(peer: MemberId, link: LinkId): void {
    this.rules.noteLink(link);
    this.input({ type: 'linkUp', peer, link });
  }

  /** Proposes commands as one batch, and returns the proposal id of the first. */
  propose(...commands: readonly string[]): number {
    const first = this.lastId + 1;
    this.lastId += commands.length;
    this.input({ type: 'propose', run: textRun(first, commands) });
    return first;
  }

  /** Requests a read index, and returns the context number that identifies the result in `resultOf`. */
  read(from: 'leader' | 'quorum' = 'leader'): number {
    const context = ++this.lastContext;
    this.rules.noteRead(context, this.setup.record.acknowledged);
    this.input({ type: 'read', context, from });
    return context;
  }

  resultOf(context: number): { readonly index: Index | undefined } | undefined {
    return this.results.find((result) => result.context === context);
  }

  // ── turns ──────────────────────────────────────────────────────────────────────────────────────────────

  get status(): ReturnType<Core<M>['status']> {
    return this.core.status();
  }

  get role(): RoleChange['role'] {
    return this.status.role.role;
  }

  /** Returns the entry at an index as text: from the log, synced or not, or else from the state machine. */
  textAt(index: Index): string | undefined {
    const entry = this.disk.latest.entries.get(index);
    return entry === undefined ? this.applied.get(index) : textOf(entry, index);
  }

  get hasWork(): boolean {
    return this.isUp && (this.inbox.length > 0 || this.isDirty);
  }

  /** Runs one turn: passes the oldest `inputs` queued inputs to the core (default: all), then checks and executes its effects. */
  turn(inputs: number = this.inbox.length): void {
    if (!this.hasWork) return;
    this.isDirty = false;
    const now = this.setup.now();
    let wasReady = false;
    for (const input of this.inbox.splice(0, inputs)) {
      if (input.type === 'propose') {
        this.rules.noteProposals(input.run);
        // Within one turn a member may become the leader and lose leadership again.
        wasReady ||= this.status.role.ready;
      }
      if (this.setup.audit) this.recording.step(input, now);
      this.core.step(input, now);
    }
    const effects = this.core.drain(now);
    if (this.setup.audit) this.recording.drain(effects, now);
    if (effects.write !== undefined) this.write(effects.write);
    const { status } = this;
    this.rules.check(effects, status, { wasReady, now });
    this.noteRole(status.role);
    for (const { checkTurn } of this.setup.protocol) checkTurn?.(this, effects, this.setup.record);
    this.take(effects);
    if (this.crashesNow()) return;
    this.release();
    this.apply();
    if (this.syncs) this.sync();
  }

  /** Wakes the core, because its deadline has come. */
  wake(): void {
    this.wakes++;
    this.input({ type: 'wake' });
  }

  /** Makes the oldest `count` writes durable. */
  sync(count: number = this.disk.unsynced): void {
    if (!this.isUp || count === 0 || this.disk.unsynced === 0) return;
    this.persisted = this.disk.sync(count);
    this.input({ type: 'persisted', write: this.persisted });
    this.release();
    this.apply();
  }

  private write(batch: JournalBatch): void {
    for (const { checkWrite } of this.setup.protocol) checkWrite?.(this.disk.latest, batch);
    this.disk.append(batch);
  }

  /** Answers all waiting reads from the journal. */
  answerFetches(): void {
    for (const { fetch, range, maxBytes } of this.fetches.splice(0)) {
      const found = this.disk.read(range.from, range.to, maxBytes);
      if (found === 'compacted') this.input({ type: 'fetched', fetch, entries: [], lost: 'compacted' });
      else this.input({ type: 'fetched', fetch, entries: found });
    }
  }

  /** Ends all snapshot transfers. A transfer fails if its source is down; all of them fail if `succeeds` is false. */
  finishPulls(succeeds = true): void {
    for (const { peer, meta } of this.pulls.splice(0)) {
      const state = succeeds ? this.setup.stateOf(peer, meta.id) : undefined;
      if (state !== undefined) this.snapshots.set(meta.id, { meta, state });
      this.input({ type: state === undefined ? 'snapshotFailed' : 'snapshotReceived', meta });
    }
  }

  /** Takes a snapshot of the applied entries. */
  takeSnapshot(): SnapshotMeta | undefined {
    const index = this.appliedIndex;
    if (!this.isUp || index === 0) return undefined;
    const named = this.core.metaAt(index);
    expectEqual(named.index, index, 'metaAt returns the requested index');
    const entry = this.disk.durable.entries.get(index);
    if (entry !== undefined) expectEqual(named.epoch, entry.epoch, 'metaAt returns the epoch of the entry at that index');
    expectThat(named.configs.length > 0, 'metaAt returns a configuration');
    const id = `s-${this.id}-${this.incarnation}-${index}`;
    const meta: SnapshotMeta = { ...named, id, ordinal: index, bytes: 1, stateMachine: 'list', version: 1 };
    this.snapshots.set(id, { meta, state: new Map(this.applied) });
    this.input({ type: 'snapshotTaken', meta });
    return meta;
  }

  /** Returns entries from the core's in-memory cache. */
  cached(from: Index, maxBytes: number): ReturnType<Core<M>['cached']> {
    return this.core.cached(from, maxBytes);
  }

  private stateIn(meta: SnapshotMeta): Applied {
    return expectPresent(this.snapshots.get(meta.id), `snapshot ${meta.id} is in the store of member ${this.id}`).state;
  }

  private take(effects: Effects<M>): void {
    for (const send of effects.sends) for (const link of send.links) this.outbox.push({ send, link });
    for (const { link } of effects.closes) {
      this.closes.push(link);
      this.setup.closeLink(this.id, link);
    }
    this.deadline = effects.nextDeadline;
    this.results.push(...effects.reads);
    this.fetches.push(...effects.fetches);
    for (const { first, count } of effects.appended) for (let i = 0; i < count; i++) this.accepted.push(first + i);
    this.rejected.push(...effects.rejected);
    for (const { do: what, peer, meta } of effects.snapshots) {
      if (what === 'receive') this.pulls.push({ peer, meta });
      else this.pulls = this.pulls.filter((pull) => pull.meta.id !== meta.id);
    }
    if (effects.config !== undefined) this.configs.push(effects.config);
    for (const { from, to } of effects.chosen)
      for (let index = from; index <= to; index++) {
        const entry = this.disk.latest.entries.get(index);
        if (entry !== undefined) this.chosen.set(index, textOf(entry, index));
      }
    this.commit = effects.commit;
  }

  private noteRole(role: RoleChange): void {
    const { record } = this.setup;
    if (role.ready && !this.reportedRole.ready) {
      // Delayed votes can elect a member whose successor already leads. It cannot know what that successor has committed.
      const isDeposed = compareEpochs(role.epoch, newestReady.get(record) ?? role.epoch) < 0;
      if (!isDeposed) newestReady.set(record, role.epoch);
      this.committedBefore = isDeposed ? 0 : record.acknowledged;
      record.noteReady(this.id, this.incarnation, role.epoch);
    }
    if (role.settled && !this.reportedRole.settled)
      expectThat(
        this.appliedIndex >= this.committedBefore,
        `a settled leader has applied every entry that was acknowledged before it became ready (${this.appliedIndex} of ${this.committedBefore})`,
      );
    this.reportedRole = role;
  }

  private crashesNow(): boolean {
    const planned = this.plannedCrash;
    if (planned === undefined || this.rules.writeNumber < planned.write) return false;
    if (planned.sent) this.release();
    this.crash(planned.kept ? this.disk.unsynced : this.disk.unsynced - 1);
    return true;
  }

  /**
   * Sends the messages whose writes are durable. A message that must still wait holds back all later ones on the same link and
   * lane.
   */
  private release(): void {
    const closed = new Set<string>();
    const waiting: typeof this.outbox = [];
    for (const item of this.outbox) {
      const lane = `${item.link} ${item.send.lane}`;
      if (item.send.gate > this.persisted || closed.has(lane)) {
        closed.add(lane);
        waiting.push(item);
      } else this.setup.carry(this.id, item.link, item.send);
    }
    this.outbox = waiting;
  }

  private apply(): void {
    const { index, gate } = this.commit;
    if (gate > this.persisted || index <= this.appliedIndex) return;
    const { durable } = this.disk;
    const mark = durable.snapshot;
    if (mark !== undefined && mark.index > this.appliedIndex && !durable.entries.has(this.appliedIndex + 1)) {
      this.applied = new Map(this.stateIn(mark));
      this.appliedIndex = mark.index;
    }
    while (this.appliedIndex < index) {
      const next = this.appliedIndex + 1;
      // The core has released this entry for applying, so it must be durable on this member's own disk.
      const text = textOf(entryAt(durable, next), next);
      const cached = this.core.cached(next, 1);
      if (cached !== undefined)
        expectEqual(textOf(cached, next), text, `a cached entry equals the entry on disk (entry ${next})`);
      const known = this.chosen.get(next);
      expectThat(
        known === undefined || known === text,
        `the entry applied at index ${next} is the one that was reported as chosen`,
      );
      this.setup.record.noteApplied(this.id, next, text);
      this.applied.set(next, text);
      this.appliedIndex = next;
    }
    this.input({ type: 'applied', index: this.appliedIndex });
  }
}

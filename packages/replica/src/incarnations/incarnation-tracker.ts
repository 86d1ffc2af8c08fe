import { failure, isFailure } from '@quorate/interface';
import type {
  Failure,
  Incarnation,
  IncarnationHistory,
  IncarnationProgress,
  Index,
  Journal,
  JournalBatch,
  MemberId,
  Storage,
} from '@quorate/interface';
import type { KnownIncarnations } from '@quorate/runtime';
import { compareHistories, missingIncarnations } from './compare-incarnations.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { missingIncarnationText } from './error-texts.ts';

/**
 * The maximum length of this member's history, so that a crash loop does not fill the disk. Older incarnations can no longer be
 * compared.
 */
const maxIncarnations = 32;

const noProgress: readonly IncarnationProgress[] = [];

interface TrackerEvents {
  /** Called when this incarnation first takes part in a commit, which gives it more weight in comparisons. */
  worked(): void;
  /** Called when a connected peer turns out to have a later incarnation than the one on the link. */
  superseded(peer: MemberId): void;
}

/** The known incarnations of another member. Only `newest` changes, with each durability mark from that member. */
interface PeerHistory {
  readonly since: number;
  readonly past: readonly Incarnation[];
  readonly newest: { -readonly [K in keyof Incarnation]: Incarnation[K] };
}

/**
 * Tracks the incarnation histories of all members, so that a stale data directory can be detected. The histories are stored in a
 * file of their own, which is written before a link opens. Each peer's journal progress is piggybacked on this member's next
 * journal batch, so that it costs no extra write.
 */
export class IncarnationTracker<M> {
  /** False if tracking is off, because the storage does not support it or the transport may lose messages. */
  isEnabled = false;
  /** Incremented whenever the history of another member changes. */
  changes = 0;
  /** True while the file is being written. */
  writing = false;
  private readonly member: ReplicaContext<M>;
  private readonly events: TrackerEvents;
  private since = 0;
  private past: readonly Incarnation[] = [];
  private current: Omit<Incarnation, 'held'> = { incarnation: 0, id: 0, worked: false };
  /**
   * True once every write of the file includes the running incarnation. `isRecorded` becomes true when the first such write is
   * durable.
   */
  private isListed = false;
  private isStale = false;
  private isRecorded = false;
  private awaitingRecord: (() => void)[] = [];
  private readonly others = new Map<MemberId, PeerHistory>();
  /** The incarnation of each connected peer, as reported in its handshake. */
  private readonly linked = new Map<MemberId, Incarnation['id']>();
  /** The members whose latest progress has not been written to the journal yet. */
  private unwrittenPeers: MemberId[] = [];
  /** The incarnations that were already reported as missing, each as `member/id`. */
  private readonly missing = new Set<string>();
  private commit = 0;
  private waiting: (() => void)[] = [];

  constructor(member: ReplicaContext<M>, events: TrackerEvents) {
    this.member = member;
    this.events = events;
  }

  /**
   * Loads the histories. Call it after the journal is open and before anything is appended, because only then does the journal
   * show exactly how far the previous incarnation got.
   */
  begin(commit: Index, done: () => void): void {
    this.commit = commit;
    const { member } = this;
    const { storage, transport } = member.options;
    if (!keepsLives(storage) || transport.delivery !== 'fifo') return done();
    storage.readLives((known) =>
      member.post(() => {
        if (isFailure(known)) throw new MemberStop(known);
        this.isEnabled = true;
        const isFileCurrent = this.load(known, storage.journal);
        if (isFileCurrent) done();
        else this.write(done);
      }),
    );
  }

  /**
   * Adopts the histories from the file, and updates them from the journal. Returns false if the file must be rewritten, because
   * it is missing or does not record the end of this member's previous incarnation.
   */
  private load(known: readonly IncarnationHistory[] | undefined, { met = [], sequence = 0 }: Journal): boolean {
    const { options, identity } = this.member;
    const { self, host } = options;
    const incarnation = identity?.incarnation ?? 0;
    this.current = { incarnation, id: options.newLifeId ?? Math.floor(host.random() * 2 ** 53), worked: false };
    // Without a file, earlier incarnations are unknown, so the history starts now. The exception is a directory that has never
    // written a batch or met a peer: its history counts as complete from the beginning. If a peer knows an earlier incarnation,
    // the directory is a copy from before the first file.
    const isUnused = sequence === 0 && identity?.peerDisks.size === 0;
    this.since = isUnused ? Math.min(1, incarnation) : incarnation;
    let isFileCurrent = known !== undefined;
    for (const { member, since, lives } of known ?? []) {
      const newest = lives.at(-1);
      const seen = met.find((record) => record.member === member && record.life === newest?.id);
      if (member === self) {
        this.since = since;
        this.past = lives;
        if (newest?.held !== 0) continue;
        isFileCurrent = false;
        this.past = [...lives.slice(0, -1), { ...newest, held: sequence, worked: seen !== undefined }];
      } else if (newest !== undefined) {
        const held = Math.max(newest.held, seen?.held ?? 0);
        const worked = newest.worked || seen !== undefined;
        this.others.set(member, { since, past: lives.slice(0, -1), newest: { ...newest, held, worked } });
      }
    }
    return isFileCurrent;
  }

  /**
   * Returns the handshake message with all known histories. This member's own comes first, and ends with the running incarnation.
   */
  report(): KnownIncarnations {
    const { options, role } = this.member;
    const known = this.histories({ ...this.current, held: options.storage.journal.sequence ?? 0 });
    return { kind: 'lives', known, leader: role?.leader ?? 0, round: role?.leader === undefined ? 0 : role.epoch.round };
  }

  private histories(current: Incarnation | undefined): readonly IncarnationHistory[] {
    const { since, past } = this;
    const lives = current === undefined ? past : [...past, current];
    const left = Math.max(0, lives.length - maxIncarnations);
    const oldest = left === 0 ? since : (lives[left]?.incarnation ?? since);
    const own = { member: this.member.options.self, since: oldest, lives: lives.slice(left) };
    return [own, ...[...this.others].map(([member, history]) => historyOf(member, history))];
  }

  /** Durably records the running incarnation in the file. This must happen before any peer may record it. */
  recordCurrent(done: () => void): void {
    if (this.isRecorded) return done();
    this.awaitingRecord.push(done);
    if (this.isListed) return;
    this.isListed = true;
    this.write(() => {
      this.isRecorded = true;
      for (const run of this.awaitingRecord.splice(0)) run();
    });
  }

  /**
   * Stops the member because its data directory is stale. The running incarnation is first removed from the file. Otherwise the
   * next start would report it as part of the member's history, and peers would believe that.
   */
  stopAsStale(problem: Failure): void {
    const end = (): never => {
      throw new MemberStop(problem);
    };
    if (!this.isListed) end();
    if (this.isStale) return;
    this.isStale = true;
    this.write(end);
  }

  /**
   * True if other members have reported incarnations of the peer that its own history lacks. The progress of its running
   * incarnation is ignored, because that is still advancing.
   */
  isOutdated(history: IncarnationHistory): boolean {
    const mine = this.others.get(history.member);
    const current = history.lives.at(-1)?.id;
    if (mine === undefined || mine.newest.id === current) return false;
    const relation = compareHistories(historyOf(history.member, mine), history, current);
    return relation !== 'same' && relation !== 'behind';
  }

  /**
   * Reports the stored incarnations of a member that `history` lacks, before it replaces the stored history. They can be missing
   * only if two copies of that member's directory were used. As far as this member knows, they took part in no commit, or it
   * would not accept the history.
   */
  reportMissing(history: IncarnationHistory): void {
    const { member } = history;
    const mine = this.others.get(member);
    if (mine === undefined) return;
    for (const missing of missingIncarnations(historyOf(member, mine), history)) {
      const key = `${member}/${missing.id}`;
      if (this.missing.has(key)) continue;
      this.missing.add(key);
      this.member.log('error', missingIncarnationText(this.member.roster.config, member, missing.incarnation), member);
    }
  }

  /** Durably records the history that a peer reported about itself. Called before the link opens. */
  recordPeer(history: IncarnationHistory, done: () => void): void {
    const { member, since, lives } = history;
    const newest = lives.at(-1);
    if (newest === undefined) return done();
    this.reportMissing(history);
    const before = this.others.get(member)?.newest;
    const isSame = before?.id === newest.id;
    const worked = newest.worked || (isSame && before.worked);
    this.others.set(member, { since, past: lives.slice(0, -1), newest: { ...newest, worked } });
    this.linked.set(member, newest.id);
    this.noteUnwritten(member);
    this.changes += 1;
    // Even a known incarnation may not be durable yet, if another member reported it and the file is still being written.
    if (isSame && !this.writing) done();
    else this.write(done);
  }

  /** The members of which the histories or the journal have a record. */
  peers(): readonly MemberId[] {
    return [...this.others.keys(), ...(this.member.options.storage.journal.met ?? []).map(({ member }) => member)];
  }

  forget(peers: readonly MemberId[]): void {
    const { size } = this.others;
    for (const peer of peers) this.others.delete(peer);
    this.unwrittenPeers = this.unwrittenPeers.filter((peer) => !peers.includes(peer));
    if (this.others.size < size) this.write(() => {});
  }

  linkDown(peer: MemberId): void {
    this.linked.delete(peer);
  }

  /** Records how far the journal of a peer is durable. */
  onDurabilityMark(peer: MemberId, held: number): void {
    const newest = this.others.get(peer)?.newest;
    if (newest === undefined || held <= newest.held) return;
    newest.held = held;
    newest.worked = true;
    this.noteUnwritten(peer);
    this.changes += 1;
  }

  /** See `ReplicaHooks.marksOf`. */
  marksOf(peer: MemberId): ((held: number) => boolean) | undefined {
    const id = this.linked.get(peer);
    if (id === undefined) return undefined;
    return (held) => {
      const isNewest = this.others.get(peer)?.newest.id === id;
      if (isNewest) this.onDurabilityMark(peer, held);
      return isNewest;
    };
  }

  /**
   * Adopts the histories in a peer's report that are newer than the stored ones. In this way followers learn how far the other
   * followers' journals got, although they exchange entries only with the leader.
   */
  learn(theirs: readonly IncarnationHistory[]): void {
    let isNew = false;
    for (const history of theirs) {
      const { member, since, lives } = history;
      const newest = lives.at(-1);
      if (member === this.member.options.self || newest === undefined) continue;
      const mine = this.others.get(member);
      // Peers may not have forgotten a removed member yet. They report an added member again with their next write.
      if (mine === undefined && this.member.roster.info(member) === undefined) continue;
      if (mine !== undefined && compareHistories(historyOf(member, mine), history) !== 'behind') continue;
      this.reportMissing(history);
      isNew ||= mine?.newest.id !== newest.id;
      this.others.set(member, { since, past: lives.slice(0, -1), newest: { ...newest } });
      if (newest.worked) this.noteUnwritten(member);
      this.changes += 1;
      if (this.linked.has(member) && this.linked.get(member) !== newest.id) this.events.superseded(member);
    }
    if (isNew) this.write(() => {});
  }

  /**
   * Adds the peers' latest progress to a journal batch of the core, if the batch writes or commits entries. A connected peer may
   * be part of that quorum, so its incarnation is recorded before this member relies on it, and counts as having `worked` after a
   * restart. Votes and promises alone commit nothing, so they add no record.
   */
  attachProgress(write: JournalBatch): JournalBatch {
    const hasDecided = write.entries.length > 0 || write.commit > this.commit;
    this.commit = write.commit;
    if (!hasDecided) return write;
    const met = this.member.options.peerProgress?.() ?? this.progressToWrite();
    // The spread comes last, so that all these batches share one hidden class in V8.
    return met.length === 0 ? write : { met, ...write };
  }

  /** Returns the peers' unwritten progress, which the caller must add to a batch that writes or commits entries. */
  progressToWrite(): readonly IncarnationProgress[] {
    if (this.unwrittenPeers.length === 0) return noProgress;
    if (!this.current.worked) {
      this.current = { ...this.current, worked: true };
      this.noteUnwritten(this.member.options.self);
      this.events.worked();
    }
    // In memory, a peer counts as having `worked` only once its journal has grown. A restart loses that detail, and assumes that
    // it has.
    return this.takeProgress();
  }

  /**
   * Returns a final batch with the peers' unwritten progress, or undefined if there is none. Called during a graceful shutdown,
   * after the core's last write.
   */
  finalBatch(): JournalBatch | undefined {
    this.unwrittenPeers = this.unwrittenPeers.filter((member) => this.others.get(member)?.newest.worked !== false);
    const met = this.unwrittenPeers.length === 0 ? [] : this.takeProgress();
    return met.length === 0 ? undefined : { entries: [], commit: this.commit, met };
  }

  private noteUnwritten(member: MemberId): void {
    const peers = this.unwrittenPeers;
    if (peers.length === 0) this.unwrittenPeers = [member];
    else if (!peers.includes(member)) peers.push(member);
  }

  private takeProgress(): readonly IncarnationProgress[] {
    const { current, others, unwrittenPeers } = this;
    const met = unwrittenPeers.map((member) => {
      const newest = others.get(member)?.newest;
      return { member, life: newest?.id ?? current.id, held: newest?.held ?? 0 };
    });
    this.unwrittenPeers = [];
    return met;
  }

  /** Writes the histories to the file. Only one write runs at a time, and changes made meanwhile share the next one. */
  private write(done: () => void): void {
    this.waiting.push(done);
    if (this.writing) return;
    this.writing = true;
    const { member } = this;
    const callbacks = this.waiting;
    this.waiting = [];
    // `held: 0` marks the running incarnation, whose progress still advances. The next start reads the final value from the
    // journal.
    const lives = this.histories(this.isListed && !this.isStale ? { ...this.current, held: 0 } : undefined);
    member.options.storage.writeLives?.(lives, (problem) =>
      member.post(() => {
        if (problem !== undefined) throw new MemberStop(unwritten(problem));
        this.writing = false;
        for (const run of callbacks) run();
        const next = this.waiting.pop();
        if (next !== undefined) this.write(next);
      }),
    );
  }
}

function historyOf(member: MemberId, { since, past, newest }: PeerHistory): IncarnationHistory {
  return { member, since, lives: [...past, { ...newest }] };
}

function keepsLives(storage: Storage): storage is Storage & Required<Pick<Storage, 'readLives' | 'writeLives'>> {
  return storage.readLives !== undefined && storage.writeLives !== undefined && storage.journal.sequence !== undefined;
}

function unwritten({ code, text, exit }: Failure): Failure {
  return failure(code, `cannot write the file "lives" in the data directory, which records member restarts: ${text}`, exit);
}

/** @import { CoreSetup, EntryBatch, Index, LinkId, MemberId, ProposalRun } from '@quorate/interface' */
/** @import { Message } from './fixed-leader.mjs' */
/** @import { Outbox } from './outbox.mjs' */
/** @import { ReplicatedLog } from './replicated-log.mjs' */
import { lastOf, payloadBytes, placeEntries } from '@quorate/interface';

/**
 * The primary's state of one backup, which lasts as long as their link.
 *
 * @typedef {object} Follower
 * @property {LinkId} link
 * @property {Index} held The last index that is durable on the backup.
 * @property {Index} next The next entry to send.
 * @property {{ last: Index, bytes: number }[]} inFlight The last index and the size of each unacknowledged message.
 * @property {Index} sentCommit The last commit index that the backup received; -1: none.
 * @property {number | undefined} fetch
 * @property {readonly EntryBatch[]} fetched
 * @property {Index} lostAt The entry that the journal could not read for this backup; 0: none.
 * @property {Index} offered The index of the snapshot that the backup is pulling; 0: none. Until it has it, no entries are sent.
 */

/** The primary: it orders entries, sends them, counts acknowledgements and commits. */
export class Primary {
  isReady = false;
  isSettled = false;
  readyAt = 0;
  #setup;
  #log;
  #outbox;
  /** @type {Map<MemberId, Follower>} */ #followers = new Map();
  /**
   * The last index of the log at the start. An earlier process may have acknowledged entries up to here, so the primary is settled once
   * they are applied.
   */
  #inherited;
  #lastFetch = 0;

  /** @param {CoreSetup} setup @param {ReplicatedLog} log @param {Outbox} outbox */
  constructor(setup, log, outbox) {
    this.#setup = setup;
    this.#log = log;
    this.#outbox = outbox;
    this.#inherited = log.last;
  }

  get round() {
    return this.#setup.incarnation;
  }

  /** @param {MemberId} peer */
  linkDown(peer) {
    this.#followers.delete(peer);
  }

  /** @param {ProposalRun} run */
  propose(run) {
    const { firstId: first, count } = run;
    const log = this.#log;
    const isTooMuch = log.uncommittedBytes + payloadBytes(run) > this.#setup.limits.uncommittedBytes && log.uncommittedBytes > 0;
    if (!this.isReady || isTooMuch) {
      this.#outbox.rejected.push({ first, count, reason: this.isReady ? 'overloaded' : 'not-ready' });
      return;
    }
    const epoch = { round: this.round, owner: 0 };
    this.#outbox.appended.push({ first, count, index: log.last + 1, epoch });
    log.append(placeEntries(run, log.last + 1, epoch, 'command'));
  }

  /**
   * Handles a message of a backup. Returns false for one that no correct backup sends.
   *
   * @param {MemberId} from
   * @param {LinkId} link
   * @param {Message} message
   */
  take(from, link, message) {
    if (message.kind === 'join') return this.#join(from, link, message.last);
    if (message.kind === 'ask') {
      const { context } = message;
      this.#outbox.send(link, 0, { kind: 'point', context, settled: this.isSettled, index: this.#log.commit });
      return true;
    }
    const follower = this.#followers.get(from);
    if (message.kind !== 'held' || follower === undefined || message.last >= follower.next) return false;
    follower.held = Math.max(follower.held, message.last);
    follower.inFlight = follower.inFlight.filter(({ last }) => last > follower.held);
    return true;
  }

  /** @param {MemberId} from @param {LinkId} link @param {Index} last */
  #join(from, link, last) {
    // A backup cannot have entries that are not on the primary's disk, because the primary sends only durable ones.
    if (last > this.#log.durableLast) return false;
    this.#followers.set(from, {
      link,
      held: last,
      next: last + 1,
      inFlight: [],
      sentCommit: -1,
      fetch: undefined,
      fetched: [],
      lostAt: 0,
      offered: 0,
    });
    return true;
  }

  /** @param {number} fetch @param {readonly EntryBatch[]} entries @param {boolean} isLost */
  fetched(fetch, entries, isLost) {
    for (const follower of this.#followers.values()) {
      if (follower.fetch !== fetch) continue;
      follower.fetch = undefined;
      follower.fetched = entries;
      // Asking again would fail again. The replica takes a snapshot that covers lost entries, and the backup then gets that.
      if (isLost) follower.lostAt = follower.next;
    }
  }

  /** Commits the entries that a majority has at the end of the turn. @param {number} now */
  decide(now) {
    const { voters } = this.#setup.genesis;
    const log = this.#log;
    const majority = Math.floor(voters.length / 2) + 1;
    const held = voters.map((voter) => this.#heldBy(voter)).sort((a, b) => b - a);
    if (!this.isReady && held.filter((index) => index >= 0).length >= majority) {
      this.isReady = true;
      this.readyAt = now;
    }
    // The primary counts like any other voter, and its own disk must have all committed entries too.
    const decided = Math.min(held[majority - 1] ?? 0, log.durableLast);
    log.commit = Math.max(log.commit, decided);
    this.isSettled = this.isReady && log.applied >= this.#inherited;
  }

  /** The last durable index of a voter; -1: it has not joined. @param {MemberId} voter */
  #heldBy(voter) {
    return voter === this.#setup.self ? this.#log.durableLast : (this.#followers.get(voter)?.held ?? -1);
  }

  sendAll() {
    for (const follower of this.#followers.values()) {
      if (follower.held < follower.offered) continue;
      while (this.#sendNext(follower));
      if (follower.held >= follower.offered && follower.sentCommit < this.#log.commit) this.#append(follower, []);
    }
  }

  /**
   * Sends one message with entries. Returns false if there is nothing to send, or the window is full.
   *
   * @param {Follower} follower
   */
  #sendNext(follower) {
    const { windowMessages, windowBytes, messageBytes } = this.#setup.limits;
    const log = this.#log;
    const bytesInFlight = follower.inFlight.reduce((sum, { bytes }) => sum + bytes, 0);
    if (follower.next > log.last || follower.fetch !== undefined) return false;
    if (follower.inFlight.length > 0 && (follower.inFlight.length >= windowMessages || bytesInFlight >= windowBytes))
      return false;
    if (follower.next < log.first) return this.#offer(follower);
    if (follower.next === follower.lostAt) return false;
    const entries = this.#entriesFor(follower, messageBytes);
    if (entries === undefined) {
      follower.fetch = ++this.#lastFetch;
      const range = { from: follower.next, to: log.commit };
      this.#outbox.fetches.push({ fetch: follower.fetch, range, maxBytes: messageBytes });
      return false;
    }
    this.#append(follower, entries);
    return true;
  }

  /** @param {Follower} follower @param {number} maxBytes */
  #entriesFor(follower, maxBytes) {
    const fetched = follower.fetched;
    follower.fetched = [];
    if (fetched[0]?.first === follower.next) return fetched;
    /** @type {EntryBatch[]} */
    const entries = [];
    let next = follower.next;
    for (let left = maxBytes; left > 0;) {
      const run = this.#log.cached(next, left);
      if (run === undefined || (entries.length > 0 && payloadBytes(run) > left)) break;
      entries.push(run);
      left -= payloadBytes(run) + 1;
      next = lastOf(run) + 1;
    }
    return entries.length === 0 ? undefined : entries;
  }

  /** @param {Follower} follower @param {readonly EntryBatch[]} entries */
  #append(follower, entries) {
    const { commit } = this.#log;
    const first = follower.next;
    const last = entries.reduce((_, run) => lastOf(run), first - 1);
    // Entries leave only when they are durable here. Therefore the primary's log is always the longest, and no entry is ever replaced.
    this.#outbox.send(follower.link, this.#log.gateOf(last), { kind: 'append', round: this.round, first, commit }, entries);
    follower.sentCommit = commit;
    follower.next = last + 1;
    const bytes = entries.reduce((sum, run) => sum + payloadBytes(run), 0);
    if (entries.length > 0) follower.inFlight.push({ last, bytes });
  }

  /** @param {Follower} follower */
  #offer(follower) {
    const { snapshot } = this.#log;
    if (snapshot === undefined) return false;
    follower.offered = snapshot.index;
    follower.next = snapshot.index + 1;
    this.#outbox.send(follower.link, 0, { kind: 'offer', round: this.round, meta: snapshot });
    return false;
  }
}

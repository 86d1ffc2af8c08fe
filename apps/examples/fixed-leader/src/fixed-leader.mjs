/** @import { Core, CoreInput, CoreKind, CoreSetup, CoreStatus, Effects, EntryBatch } from '@quorate/interface' */
/** @import { Index, LinkId, MemberId, RoleChange } from '@quorate/interface' */
/** @import { Message } from './fixed-leader.mjs' */
import { Backup } from './backup.mjs';
import { describeMessage, isWellFormed } from './messages.mjs';
import { Outbox } from './outbox.mjs';
import { Primary } from './primary.mjs';
import { ReplicatedLog } from './replicated-log.mjs';

export { fixedLeaderCodec } from './json-codec.mjs';

/** @returns {CoreKind<Message>} */
export function fixedLeader() {
  return {
    protocol: 'fixed-leader',
    formatVersion: 1,
    needs: { fifoLinks: true },
    abilities: {
      outOfOrderChoice: false,
      quorumReads: false,
      reconfigure: false,
      electsThroughPartialLinks: false,
      failover: false,
    },
    // A running cluster can change to this protocol, which has no hard state.
    baseAt: (_index, _config, epoch = { round: 0, owner: 0 }) => ({
      epoch,
      core: new Uint8Array(0),
      hardState: new Uint8Array(0),
    }),
    create: (setup) => new FixedLeader(setup),
    describe: describeMessage,
  };
}

/** @implements {Core<Message>} */
class FixedLeader {
  #setup;
  #leader;
  #log;
  /** @type {Primary | undefined} */ #primary;
  /** @type {Backup | undefined} */ #backup;
  /** @type {Map<MemberId, LinkId>} */ #links = new Map();
  #counters = { malformed: 0, illegal: 0 };
  #outbox = new Outbox();
  #role;

  /** @param {CoreSetup} setup */
  constructor(setup) {
    this.#setup = setup;
    this.#leader = Math.min(...setup.genesis.voters);
    this.#log = new ReplicatedLog(setup.recovered);
    if (setup.self === this.#leader) this.#primary = new Primary(setup, this.#log, this.#outbox);
    else this.#backup = new Backup(this.#leader, this.#log, this.#outbox);
    this.#role = this.#roleNow();
  }

  /** @param {CoreInput<Message>} input */
  step(input) {
    switch (input.type) {
      case 'message':
        return this.#take(input.from, input.link, input.message, input.entries);
      case 'linkUp':
        this.#links.set(input.peer, input.link);
        return this.#backup?.linkUp(input.peer, input.link);
      case 'linkDown':
        if (this.#links.get(input.peer) === input.link) this.#forget(input.peer);
        return;
      case 'propose':
        if (this.#primary !== undefined) return this.#primary.propose(input.run);
        this.#outbox.rejected.push({ first: input.run.firstId, count: input.run.count, reason: 'not-leader' });
        return;
      case 'read':
        // Only the primary commits, so its own commit index is always the newest.
        if (this.#primary === undefined) return this.#backup?.read(input.context);
        return this.#outbox.answer(input.context, this.#primary.isSettled ? this.#log.commit : undefined);
      case 'persisted':
        return this.#log.persisted(input.write);
      case 'applied':
        this.#log.applied = Math.max(this.#log.applied, input.index);
        return;
      case 'fetched':
        return this.#primary?.fetched(input.fetch, input.entries, input.lost !== undefined);
      case 'snapshotTaken':
        return this.#log.startAt(input.meta);
      case 'snapshotReceived':
        return this.#backup?.snapshotReceived(input.meta);
      case 'snapshotFailed':
        return this.#backup?.snapshotFailed(input.meta);
      // This protocol has no elections, no deadlines and no changes of members, so it ignores these inputs.
      case 'suspect':
      case 'transfer':
      case 'campaign':
      case 'reconfigure':
      case 'wake':
        return;
    }
  }

  /** @param {number} now @returns {Effects<Message>} */
  drain(now) {
    const log = this.#log;
    const damaged = this.#setup.recovered.damaged.length > 0;
    if (!damaged) this.#primary?.decide(now);
    const write = damaged ? undefined : log.takeBatch();
    if (!damaged) {
      this.#primary?.sendAll();
      this.#backup?.sendAll();
    }
    log.evict(this.#setup.limits.memoryBytes);
    return {
      write,
      ...this.#outbox.takeAll(),
      commit: { index: log.commit, gate: log.gateOf(log.commit) },
      chosen: [],
      config: undefined,
      role: this.#changedRole(),
      diverged: damaged
        ? 'E_DATA_DAMAGED: the log has damaged entries, which this protocol cannot repair. Leave this member stopped.'
        : undefined,
      nextDeadline: Number.POSITIVE_INFINITY,
      trace: [],
    };
  }

  /** @param {Index} from @param {number} maxBytes */
  cached(from, maxBytes) {
    return this.#log.cached(from, maxBytes);
  }

  /** @param {Index} index */
  metaAt(index) {
    return { index, epoch: this.#log.epochAt(index), configs: [this.#setup.genesis], core: new Uint8Array(0) };
  }

  /** @returns {CoreStatus} */
  status() {
    const { commit, applied, first, last } = this.#log;
    return {
      role: this.#role,
      commit,
      applied,
      first,
      last,
      config: this.#setup.genesis,
      detail: { counters: { ...this.#counters } },
    };
  }

  /** @param {MemberId} from @param {LinkId} link @param {Message} message @param {readonly EntryBatch[]} entries */
  #take(from, link, message, entries) {
    // The message comes from an earlier link, whose state no longer exists.
    if (this.#links.get(from) !== link) return;
    if (!isWellFormed(message, entries)) return this.#refuse(from, link, 'malformed');
    const isLegal = this.#primary?.take(from, link, message) ?? this.#backup?.take(from, message, entries) ?? false;
    if (!isLegal) this.#refuse(from, link, 'illegal');
  }

  /**
   * Counts a message that no correct member sends, and ends the link to start again on a new one.
   *
   * @param {MemberId} from
   * @param {LinkId} link
   * @param {'malformed' | 'illegal'} what
   */
  #refuse(from, link, what) {
    this.#counters[what]++;
    this.#outbox.closes.push({ link, reason: what });
    this.#forget(from);
  }

  /** @param {MemberId} peer */
  #forget(peer) {
    this.#links.delete(peer);
    this.#primary?.linkDown(peer);
    this.#backup?.linkDown(peer);
  }

  /** @returns {RoleChange | undefined} */
  #changedRole() {
    const before = this.#role;
    const now = this.#roleNow();
    const isSame =
      before.epoch.round === now.epoch.round &&
      before.leader === now.leader &&
      before.ready === now.ready &&
      before.settled === now.settled;
    if (isSame) return undefined;
    this.#role = now;
    return now;
  }

  /** @returns {RoleChange} */
  #roleNow() {
    const primary = this.#primary;
    const isVoter = this.#setup.genesis.voters.includes(this.#setup.self);
    const follower = isVoter ? 'follower' : 'learner';
    return {
      role: primary === undefined ? follower : 'leader',
      epoch: { round: primary?.round ?? this.#backup?.round ?? 0, owner: 0 },
      leader: primary !== undefined || this.#backup?.isFollowing === true ? this.#leader : undefined,
      ready: primary?.isReady ?? false,
      settled: primary?.isSettled ?? false,
      suspectedAt: 0,
      electedAt: 0,
      readyAt: primary?.readyAt ?? 0,
    };
  }
}

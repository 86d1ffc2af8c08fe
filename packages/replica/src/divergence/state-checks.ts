import type { Index, MemberId, StateCheck } from '@quorate/interface';
import type { Difference } from './difference.ts';
import type { DivergenceParts } from './divergence-parts.ts';
import type { Comparison } from './healing.ts';
import { isBlank, StateHasher } from './state-hasher.ts';

/** `failed` precedes a result, and lists the members that could not apply a patch. Each has said so with `isUrgent` in its answer. */
const steps = { wanted: 1, asked: 2, answered: 3, result: 4, failed: 5 } as const;

/** The minimum time between two comparisons of a busy cluster. */
const minPauseMs = 2000;
/** A member that answers so much later than the one before it is left out, unless that one was slow too. */
const answerTimeoutMs = 5000;
/** A quiescent group keeps a timer only for a comparison that is due this soon. A later one waits until the group wakes. */
const maxQuiescentWaitMs = 5000;

interface Round {
  readonly index: Index;
  readonly hashes: Map<MemberId, number>;
  readonly failed: MemberId[];
  awaited: readonly MemberId[];
  untilMs: number;
}

/**
 * Compares the members' states. The leader names the last index of its log, which no member can have passed, collects the hashes at that
 * index, and sends them to all. Nothing goes through the core, so the log does not grow and a quiescent group stays so.
 */
export class StateChecks<M> {
  /** When `proceed` has something to do although nothing else happens. */
  deadlineMs: number = Number.POSITIVE_INFINITY;
  private readonly parts: DivergenceParts<M>;
  private readonly difference: Difference<M>;
  private readonly onFailed: (comparison: Comparison) => void;
  private failed: Pick<StateCheck, 'index' | 'members'> | undefined;
  private hadFailed = false;
  private readonly hasher: StateHasher<M>;
  /** The index and the active version of the last hash. The version is 0 after a start or a repair. */
  private hashedIndex: Index = 0;
  private hashedVersion = 0;
  private wasCaughtUp = false;
  private affordableAtMs = 0;
  // The remaining fields are those of the leader.
  private round: Round | undefined;
  private wanted: 'no' | 'in-turn' | 'at-once' = 'no';
  private begunAtMs = 0;

  constructor(parts: DivergenceParts<M>, difference: Difference<M>, onFailed: (comparison: Comparison) => void) {
    this.onFailed = onFailed;
    this.parts = parts;
    this.difference = difference;
    this.hasher = new StateHasher(parts);
  }

  /** Ends the comparison in progress. The next `proceed` acts as after a start. */
  reset(): void {
    this.hasher.cancel();
    this.round = undefined;
    this.hashedVersion = 0;
    this.wasCaughtUp = false;
    this.deadlineMs = Number.POSITIVE_INFINITY;
  }

  proceed(now: number): void {
    const { member, catchUp } = this.parts;
    this.deadlineMs = Number.POSITIVE_INFINITY;
    this.hasher.proceed();
    // Whoever was out of touch with the leader may have missed a comparison, or its result.
    if (catchUp.isDone && !this.wasCaughtUp) this.want(this.hashedVersion !== member.versionInForce);
    this.wasCaughtUp = catchUp.isDone;
    if (this.hasFailed && !this.hadFailed) this.want(true);
    this.hadFailed = this.hasFailed;
    if (!member.leading) this.round = undefined;
    else if (this.round !== undefined) this.endIfComplete(this.round, now);
    else if (catchUp.isDone && member.roster.config.members.length > 1) this.beginIfDue(now);
  }

  receive(from: MemberId, message: StateCheck): void {
    const { step, index, isUrgent } = message;
    if (step === steps.wanted) this.wanted = isUrgent || this.wanted === 'at-once' ? 'at-once' : 'in-turn';
    else if (step === steps.answered) this.takeAnswer(from, message);
    else if (step === steps.result) this.takeResult(from, message);
    else if (step === steps.failed) this.failed = message;
    else if (step === steps.asked)
      this.hasher.begin(index, isUrgent, (hash, pauseMs, version) => {
        [this.hashedIndex, this.hashedVersion] = [index, version];
        // A follower keeps the pause too, or it would begin its leadership with a comparison.
        this.affordableAtMs = Math.max(this.affordableAtMs, this.parts.member.now() + pauseMs);
        this.send(from, {
          step: steps.answered,
          index,
          pauseMs,
          isUrgent: this.hasFailed,
          hashes: hash === undefined ? [] : [hash],
        });
        if ((hash === undefined && !isBlank(this.parts.member)) || this.hasFailed) this.want(false);
      });
  }

  private get hasFailed(): boolean {
    return this.parts.member.patches?.failure !== undefined;
  }

  private takeResult(leader: MemberId, result: StateCheck): void {
    const { failed } = this;
    this.failed = undefined;
    this.difference.record(result);
    const { failedMembers } = this.parts.member;
    failedMembers.clear();
    if (failed?.index !== result.index) return;
    for (const id of failed.members) failedMembers.add(id);
    const hashes = new Map(result.members.map((id, i) => [id, result.hashes[i] as number]));
    this.onFailed({ hashes, failed: failed.members, leader });
  }

  private want(isUrgent: boolean): void {
    const leader = this.parts.member.role?.leader;
    if (leader !== undefined && !this.hasher.isDisabled) this.send(leader, { step: steps.wanted, isUrgent });
  }

  private beginIfDue(now: number): void {
    const { member, apply, links, features } = this.parts;
    if (isBlank(member)) return;
    const isUrgent = this.wanted === 'at-once' || this.hashedVersion !== member.versionInForce;
    if (!isUrgent && this.wanted === 'no' && apply.changedAt <= this.hashedIndex) return;
    const { isQuiescent } = links.watch;
    const dueMs = isUrgent ? now : Math.max(this.affordableAtMs, isQuiescent ? 0 : this.begunAtMs + minPauseMs);
    if (now < dueMs) {
      if (!isQuiescent || dueMs - now <= maxQuiescentWaitMs) this.deadlineMs = dueMs;
      return;
    }
    const index = Math.max(member.core?.status().last ?? 0, apply.begun);
    const peers = links.peers().filter((peer) => features.has(peer, 'stateChecks'));
    [this.wanted, this.begunAtMs, this.hashedIndex, this.hashedVersion] = ['no', now, index, member.versionInForce];
    if (peers.length === 0) return;
    this.round = {
      index,
      hashes: new Map(),
      failed: [],
      awaited: [member.options.self, ...peers],
      untilMs: Number.POSITIVE_INFINITY,
    };
    for (const id of this.round.awaited) this.send(id, { step: steps.asked, index, isUrgent });
    member.schedule();
  }

  private takeAnswer(from: MemberId, { index, pauseMs, isUrgent, hashes: [hash] }: StateCheck): void {
    const { round } = this;
    const now = this.parts.member.now();
    this.affordableAtMs = Math.max(this.affordableAtMs, now + pauseMs);
    if (round?.index !== index) {
      if (this.wanted === 'no') this.wanted = 'in-turn';
      return;
    }
    if (hash !== undefined) round.hashes.set(from, hash);
    if (hash !== undefined && isUrgent) round.failed.push(from);
    round.awaited = round.awaited.filter((id) => id !== from);
    round.untilMs = now + Math.max(answerTimeoutMs, 2 * (now - this.begunAtMs));
  }

  private endIfComplete({ index, hashes, failed, awaited, untilMs }: Round, now: number): void {
    const { member, links } = this.parts;
    const { self } = member.options;
    if (now < untilMs && awaited.some((id) => id === self || links.linkOf(id) !== undefined)) {
      this.deadlineMs = untilMs;
      return;
    }
    this.round = undefined;
    const result = { step: steps.result, index, members: [...hashes.keys()], hashes: [...hashes.values()] };
    for (const id of [self, ...links.peers()]) {
      if (failed.length > 0) this.send(id, { step: steps.failed, index, members: failed });
      this.send(id, result);
    }
    this.beginIfDue(now);
  }

  private send(to: MemberId, fields: Partial<StateCheck>): void {
    const { member, links, features } = this.parts;
    const message = { ...blank, ...fields };
    const link = links.linkOf(to);
    if (to === member.options.self) this.receive(to, message);
    else if (link !== undefined && features.has(to, 'stateChecks')) links.sendRuntime(link, 'control', message, []);
  }
}

const blank: StateCheck = { kind: 'state-check', step: 0, index: 0, isUrgent: false, pauseMs: 0, members: [], hashes: [] };

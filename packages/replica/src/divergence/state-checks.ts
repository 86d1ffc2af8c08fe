import type { Index, MemberId } from '@quorate/interface';
import type { StateCheck } from '@quorate/runtime';
import type { Difference } from './difference.ts';
import type { DivergenceParts } from './divergence-parts.ts';
import type { Comparison } from './healing.ts';
import { isBlank, StateHasher } from './state-hasher.ts';
import type { Verdicts } from './verdicts.ts';

/**
 * Two lists may precede a result. `failed` has the members that could not apply a patch, and have said so with `isUrgent` in their answer.
 * `discredited` has those that know their state to be wrong without a comparison, and have named themselves in their answer's `members`.
 */
const steps = { wanted: 1, asked: 2, answered: 3, result: 4, failed: 5, discredited: 6 } as const;

/** The minimum time between two comparisons of a busy cluster. */
const minPauseMs = 2000;
/** The same for a lone member, which sends no messages, and has only its own hash to show that a replay went wrong. */
const minLonePauseMs = 200;
/** A member that answers so much later than the one before it is left out, unless that one was slow too. */
const answerTimeoutMs = 5000;
/** A quiescent group keeps a timer only for a comparison that is due this soon. A later one waits until the group wakes. */
const maxQuiescentWaitMs = 5000;

interface Round {
  readonly index: Index;
  readonly hashes: Map<MemberId, number>;
  readonly failed: MemberId[];
  readonly discredited: MemberId[];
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
  private readonly verdicts: Verdicts<M>;
  private readonly onFailed: (comparison: Comparison) => void;
  private failed: Pick<StateCheck, 'index' | 'members'> | undefined;
  private discredited: Pick<StateCheck, 'index' | 'members'> | undefined;
  /** The index of this member's last answer, while its state is the one that it had then. */
  private answeredIndex: Index | undefined;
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

  constructor(
    parts: DivergenceParts<M>,
    { difference, verdicts }: { readonly difference: Difference<M>; readonly verdicts: Verdicts<M> },
    onFailed: (comparison: Comparison) => void,
  ) {
    this.verdicts = verdicts;
    this.onFailed = onFailed;
    this.parts = parts;
    this.difference = difference;
    this.hasher = new StateHasher(parts);
  }

  /** Ends the comparison in progress. The next `proceed` acts as after a start. */
  reset(): void {
    this.hasher.cancel();
    this.round = this.answeredIndex = undefined;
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
    else if (catchUp.isDone && (member.roster.config.members.length > 1 || this.needsOwnHash)) this.beginIfDue(now);
  }

  receive(from: MemberId, message: StateCheck): void {
    const { step, index, isUrgent } = message;
    if (step === steps.wanted) this.wanted = isUrgent || this.wanted === 'at-once' ? 'at-once' : 'in-turn';
    else if (step === steps.answered) this.takeAnswer(from, message);
    else if (step === steps.result) this.takeResult(from, message);
    else if (step === steps.failed) this.failed = message;
    else if (step === steps.discredited) this.discredited = message;
    else if (step === steps.asked)
      this.hasher.begin(index, isUrgent, (hash, pauseMs, version) => {
        const { verdict } = this.verdicts;
        [this.hashedIndex, this.answeredIndex, this.hashedVersion] = [index, index, version];
        // A follower keeps the pause too, or it would begin its leadership with a comparison.
        this.affordableAtMs = Math.max(this.affordableAtMs, this.parts.member.now() + pauseMs);
        this.send(from, {
          step: steps.answered,
          index,
          pauseMs,
          isUrgent: this.hasFailed,
          members: verdict === undefined || verdict === 'differs' ? [] : [this.parts.member.options.self],
          // A state that the operator has given up must not keep the chosen one from a quorum.
          hashes: hash === undefined || verdict === 'superseded' ? [] : [hash],
        });
        if ((hash === undefined && !isBlank(this.parts.member)) || this.hasFailed) this.want(false);
      });
  }

  private get hasFailed(): boolean {
    return this.parts.member.patches?.failure !== undefined;
  }

  /** True if a comparison is of use although no peer takes part. */
  private get needsOwnHash(): boolean {
    return this.verdicts.verdict !== undefined || this.verdicts.keepsHash;
  }

  private takeResult(leader: MemberId, result: StateCheck): void {
    const { failedMembers, options } = this.parts.member;
    const { index, members } = result;
    const failed = this.failed?.index === index ? this.failed.members : [];
    const discredited = this.discredited?.index === index ? this.discredited.members : [];
    this.failed = this.discredited = undefined;
    this.difference.record(result);
    failedMembers.clear();
    for (const id of failed) failedMembers.add(id);
    const hashes = new Map(members.map((id, i) => [id, result.hashes[i] as number]));
    // The hash may be that of an earlier run, whose state the replay has not reproduced.
    if (!hashes.has(options.self) || this.answeredIndex === index) this.verdicts.take({ hashes, discredited }, index);
    if (failed.length > 0) this.onFailed({ hashes, failed, discredited, leader });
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
    const pauseMs = member.roster.config.members.length > 1 ? minPauseMs : minLonePauseMs;
    const dueMs = isUrgent ? now : Math.max(this.affordableAtMs, isQuiescent ? 0 : this.begunAtMs + pauseMs);
    if (now < dueMs) {
      if (!isQuiescent || dueMs - now <= maxQuiescentWaitMs) this.deadlineMs = dueMs;
      return;
    }
    const index = Math.max(member.core?.status().last ?? 0, apply.begun);
    const peers = links.peers().filter((peer) => features.has(peer, 'stateChecks'));
    [this.wanted, this.begunAtMs, this.hashedIndex, this.hashedVersion] = ['no', now, index, member.versionInForce];
    if (peers.length === 0 && !this.needsOwnHash) return;
    this.round = {
      index,
      hashes: new Map(),
      failed: [],
      discredited: [],
      awaited: [member.options.self, ...peers],
      untilMs: Number.POSITIVE_INFINITY,
    };
    for (const id of this.round.awaited) this.send(id, { step: steps.asked, index, isUrgent });
    member.schedule();
  }

  private takeAnswer(from: MemberId, { index, pauseMs, isUrgent, members, hashes: [hash] }: StateCheck): void {
    const { round } = this;
    const now = this.parts.member.now();
    this.affordableAtMs = Math.max(this.affordableAtMs, now + pauseMs);
    if (round?.index !== index) {
      if (this.wanted === 'no') this.wanted = 'in-turn';
      return;
    }
    if (hash !== undefined) round.hashes.set(from, hash);
    if (hash !== undefined && isUrgent) round.failed.push(from);
    if (members.includes(from)) round.discredited.push(from);
    round.awaited = round.awaited.filter((id) => id !== from);
    round.untilMs = now + Math.max(answerTimeoutMs, 2 * (now - this.begunAtMs));
  }

  private endIfComplete({ index, hashes, failed, discredited, awaited, untilMs }: Round, now: number): void {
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
      if (discredited.length > 0) this.send(id, { step: steps.discredited, index, members: discredited });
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

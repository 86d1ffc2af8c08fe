import { decodeConfig, encodeConfig, isChanged } from '@quorate/interface';
import type { Config, Effects, LinkId, MemberId, RoleChange } from '@quorate/interface';
import type { MembershipMessage } from '@quorate/runtime';
import { textOf } from '@quorate/runtime/internal';
import { Leadership } from '../leadership/leadership.ts';
import { MemberStop } from '../member-stop.ts';
import { PeerSurvey } from '../peers/peer-survey.ts';
import { decodeVitals, encodeVitals } from '../slowness/vitals.ts';
import { ChangeCall } from './change-call.ts';
import { ChangeLeader } from './change-leader.ts';
import { Joining } from './joining.ts';
import type { MemberRequest, MembersDone } from './member-calls.ts';
import type { MembershipParts } from './membership-parts.ts';
import type { PendingChanges } from './pending-changes.ts';
import type { Refusal } from './plan-change.ts';
import { InheritedSilences } from './inherited-silences.ts';
import { SelfHealing } from './self-healing.ts';
import { nextStep } from './steps.ts';
import { removedFailure } from './error-texts.ts';

type Reached = NonNullable<Effects<never>['config']>;

const maxCalls = 1024;

/** How long a removed member keeps running, so that it can reply to the call that removed it. */
const removalGraceMs = 100;

/**
 * Coordinates membership changes on one member: its callers' requests, the leader's side of a change, and the membership messages
 * of peers. It also drives leadership transfers and surveys, which poll the members in the same way. It is idle unless one of these
 * is in progress, or self-healing is on.
 */
export class Membership<M> {
  controlDeadlineMs: number = Number.POSITIVE_INFINITY;
  readonly leadership: Leadership<M>;
  readonly survey: PeerSurvey<M>;
  readonly pending: PendingChanges<M>;
  readonly joining: Readonly<Joining<M>>;
  private readonly parts: MembershipParts<M>;
  private readonly leader: ChangeLeader<M>;
  readonly silences: InheritedSilences = new InheritedSilences();
  private healing: SelfHealing<M> | undefined;
  private calls: ChangeCall[] = [];
  /** The core's reports that wait until the entries before them are applied. */
  private unapplied: Reached[] = [];
  private isConfirming = false;
  private lastToken = 0;
  private hasUpdates = false;
  private role: RoleChange | undefined;
  private removedAtMs: number | undefined;

  constructor(parts: MembershipParts<M>) {
    this.parts = parts;
    this.leader = new ChangeLeader(parts);
    this.pending = this.leader.pending;
    this.joining = new Joining(parts, this.leader.poll);
    this.leadership = new Leadership(parts, this.leader, () => this.wake());
    this.survey = new PeerSurvey(parts, this.leader.poll, () => this.wake());
  }

  /** Returns a sentence on what this member waits for while it joins. */
  joiningAdvice(): string {
    const { member, links } = this.parts;
    const own = this.pending.list().find(({ id }) => id === member.options.self);
    return own === undefined ? links.causes.advice() : `It waits for ${own.waitsFor}`;
  }

  rosterChanged(): void {
    const { member, roster, links } = this.parts;
    this.pending.note();
    for (const peer of links.peers()) this.announceMembers(peer);
    links.flush();
    links.setPeers();
    if (roster.info(member.options.self) === undefined) this.removed();
    else this.wake();
  }

  /** Called when this member learns of its removal. */
  removed(): void {
    this.removedAtMs ??= this.parts.member.now();
    this.wake();
  }

  private wake(): void {
    this.hasUpdates = true;
    this.parts.member.request();
  }

  begin(request: MemberRequest, deadlineMs: number, done: MembersDone): ChangeCall {
    const { member } = this.parts;
    const { protocol, abilities } = member.protocols.core;
    const call = new ChangeCall(request, deadlineMs, (error, config) =>
      member.deliver(() => done(error, config), 0, error, undefined),
    );
    const notRunning = member.notRunning();
    if (notRunning !== undefined) call.fail({ code: notRunning.code, text: textOf(notRunning) });
    else if (!abilities.reconfigure && request.do !== 'list')
      call.fail({ code: 'E_USAGE', text: `${protocol} does not support membership changes.` });
    else if (this.calls.length >= maxCalls)
      call.fail({ code: 'E_OVERLOADED', text: 'too many membership requests are pending. Try again later.' });
    else {
      this.calls.push(call);
      this.wake();
    }
    return call;
  }

  /** Handles the core's report that a configuration has reached a new stage. */
  reached(report: Reached): void {
    if (report.stage === 'proposed') this.leader.noteProposed(report.config);
    this.unapplied.push(report);
    this.adoptApplied();
  }

  /** A core that chooses out of order may commit a former leader's configuration after a seal, where it is void. Only apply can tell. */
  adoptApplied(): void {
    const { member, roster, apply } = this.parts;
    for (let next = this.unapplied[0]; next !== undefined; next = this.unapplied[0]) {
      const mayBeVoid = next.stage === 'committed' && next.index > apply.applied + 1 && next.config.id > roster.config.id;
      if (mayBeVoid && member.protocols.core.abilities.outOfOrderChoice && member.share === undefined) {
        member.wakeControl();
        return;
      }
      this.unapplied.shift();
      this.adopt(next);
    }
  }

  /** Called when an era has ended. */
  dropUnapplied(): void {
    this.unapplied = [];
  }

  private adopt({ stage, config, index }: Reached): void {
    const { member, roster } = this.parts;
    // A core without the `reconfigure` ability may still change its configuration by its own rules, so every stage is adopted.
    if (stage === 'committed' || !member.protocols.core.abilities.reconfigure) roster.adopt(config);
    member.emit({ type: 'config', stage, config, index, atMs: member.now() });
  }

  /** Sends the committed configuration to a peer, whose own log may be far behind. */
  announceMembers(peer: MemberId): void {
    const { roster, links } = this.parts;
    const link = links.linkOf(peer);
    if (link !== undefined && isChanged(roster.config)) links.sendMembers(link);
  }

  /** Handles a membership message from a peer. Returns false if it is malformed. */
  take({ link, peer }: { link: LinkId; peer: MemberId }, message: MembershipMessage, raw: Uint8Array): boolean {
    const { member, roster, links } = this.parts;
    if (message.kind === 'progress-asked') {
      const { round, suspect } = message;
      // The word of a leader does not count against a member that this one is connected to.
      if (suspect !== undefined && links.linkOf(suspect.member) === undefined)
        this.silences.replace([[suspect.member, suspect.silentMs]], member.now());
      const { vitals } = member.meter;
      const payload = vitals === undefined ? [] : [encodeVitals(vitals, member.options.host.wallMs())];
      links.sendRuntime(link, 'control', this.leader.poll.answer(peer, round), payload);
    } else if (message.kind === 'change-refused') this.refused(message.token, message);
    else if (message.kind === 'transfer-asked' || message.kind === 'transfer-refused') this.leadership.take(link, message);
    else if (message.kind === 'progress') {
      this.leader.poll.receive(peer, message, decodeVitals(raw)?.verdict !== undefined);
      this.survey.receive(peer, message);
      this.healing?.receive(peer, member.now());
      if (this.joining.isActive) this.wake();
    } else {
      const config = decodeConfig(raw);
      if (config === undefined || config.voters.length === 0) return false;
      if (message.kind === 'members') roster.adopt(config);
      else {
        const refusal = this.leader.propose(config);
        if (refusal !== undefined)
          links.sendRuntime(link, 'control', { kind: 'change-refused', token: message.token, ...refusal }, []);
      }
    }
    return true;
  }

  /** Advances pending calls, joining and the leader's changes, and stops a removed member. Called once per turn. */
  proceed(now: number): void {
    const { member } = this.parts;
    // A single voter becomes the leader before its startup is complete, and must not change members yet.
    if (member.state === 'starting') return;
    if (!this.hasUpdates && now < this.controlDeadlineMs && member.role === this.role) return;
    if (member.role !== this.role) this.healing = undefined;
    this.role = member.role;
    // A leader takes no step while it seals, and must look again if the seal fails.
    this.hasUpdates = this.parts.isSealing();
    const hadCalls = this.calls.length > 0;
    this.advanceCalls(now);
    // Restart the grace period when the last call is answered. On a busy host, that turn may itself come after the period has
    // passed.
    if (this.removedAtMs !== undefined && hadCalls && this.calls.length === 0) this.removedAtMs = now;
    if (this.removedAtMs !== undefined && now >= this.removedAtMs + removalGraceMs)
      throw new MemberStop(removedFailure(this.parts.member.advice));
    const isJoining = this.joining.proceed(now);
    if (isJoining) this.pending.log(member.options.self);
    const isInRepair = member.options.repairs?.noteProgress(this.parts.catchUp.isDone && !isJoining) === true;
    const isBusy = this.lead(now) || isJoining || isInRepair || this.calls.length > 0 || this.removedAtMs !== undefined;
    this.controlDeadlineMs = Math.min(
      isBusy ? now + this.leader.poll.everyMs : Number.POSITIVE_INFINITY,
      this.leadership.proceed(now),
      this.survey.proceed(now),
      ...this.calls.map((call) => call.deadlineMs),
    );
  }

  private lead(now: number): boolean {
    const { healing } = this.parts.member.options;
    const { core } = this.parts.member.protocols;
    if (!this.leader.isSettledLeader || !core.abilities.reconfigure) return false;
    if (healing !== undefined) (this.healing ??= new SelfHealing(this.parts, healing, this.silences)).proceed(now, this.leader);
    return this.leader.proceed(now) || healing !== undefined;
  }

  private advanceCalls(now: number): void {
    const { member, roster } = this.parts;
    const { self, host, newMemberId = () => 1 + Math.floor(host.random() * (2 ** 48 - 1)) } = member.options;
    // A member that learns of its removal from a refused hello may never see the final configuration, so it derives that
    // configuration itself.
    const isGone = this.removedAtMs !== undefined && roster.info(self)?.becomes?.leaves === true;
    const config = (isGone ? nextStep(roster.config, () => false) : undefined) ?? roster.config;
    for (const call of this.calls.filter(({ isOver }) => !isOver)) {
      const step = call.advance(config, newMemberId, this.pending.isAbandoned);
      if (this.removedAtMs !== undefined) call.removed(self);
      if (now >= call.deadlineMs) call.fail();
      else if (step !== undefined && this.removedAtMs === undefined && call.open.size < maxCalls) this.ask(call, step);
    }
    this.calls = this.calls.filter(({ isOver }) => !isOver);
    this.confirm();
  }

  private confirm(): void {
    const { reads, roster, apply } = this.parts;
    const waiting = this.calls.filter(({ isCurrent }) => !isCurrent);
    if (this.isConfirming || waiting.length === 0) return;
    this.isConfirming = true;
    reads.confirm(() => {
      this.isConfirming = false;
      roster.adoptApplied(apply.applied);
      for (const call of waiting) call.isCurrent = true;
      this.wake();
    });
  }

  private ask(call: ChangeCall, step: Config): void {
    const { member, links } = this.parts;
    const leader = member.role?.leader ?? 0;
    const link = links.linkOf(leader);
    if (leader !== member.options.self && link === undefined) return;
    const token = ++this.lastToken;
    call.open.add(token);
    if (link === undefined) this.refused(token, this.leader.propose(step));
    else links.sendRuntime(link, 'control', { kind: 'change-asked', token }, [encodeConfig(step)]);
  }

  private refused(token: number, refusal: Refusal | undefined): void {
    if (refusal !== undefined)
      this.calls
        .find(({ open }) => open.delete(token))
        ?.refused(refusal, this.parts.member.now(), this.leader.poll.refusalRetryMs);
  }

  giveUpAll(): void {
    this.leadership.giveUpAll();
    this.survey.giveUpAll();
    for (const call of this.calls.splice(0))
      call.fail({ code: 'E_STOPPED', text: 'this member has stopped. Ask another member.' });
  }
}

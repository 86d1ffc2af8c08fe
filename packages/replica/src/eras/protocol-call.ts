import type { ConsensusError, CoreKind, MemberId } from '@quorate/interface';
import { hasQuorum } from '@quorate/runtime/internal';
import { memberName } from '../membership/member-name.ts';
import type { Refusal } from '../membership/plan-change.ts';
import { isChanging } from '../membership/steps.ts';
import type { ProtocolChange } from '../replica-hooks.ts';
import type { EraParts } from './era-parts.ts';
import type { ChangeRequest, SendEra } from './era-messages.ts';

/** What a call needs from the component that runs it. */
export interface CallSetting<M> {
  readonly parts: EraParts<M>;
  readonly send: SendEra;
  readonly nextToken: () => number;
  /** How long a refusal that may pass must last to be final. */
  readonly refusalMs: number;
}

/** One step of a change, and the members that have yet to confirm it. */
interface Round {
  readonly step: 'check' | 'prepare' | 'seal';
  readonly token: number;
  readonly request: ChangeRequest;
  readonly waiting: Set<MemberId>;
}

/**
 * One change of protocol, tracked by the member at which it was requested. It asks all members whether they can run the target, then has
 * them prepare their storages, and then asks the leader for the seal. Nothing is stored before every member has passed the check.
 */
export class ProtocolCall<M> {
  isOver = false;
  /** True once a read barrier of the current era has passed, so that the protocol and the members here are the cluster's. */
  isConfirmed = false;
  readonly deadlineMs: number;
  private readonly setting: CallSetting<M>;
  private readonly change: ProtocolChange;
  private readonly done: (error: ConsensusError | undefined) => void;
  private target: CoreKind<M> | undefined;
  private round: Round | undefined;
  private hasAskedForSeal = false;
  private hasChanged = false;
  private obstacle: Refusal | undefined;
  private refusedSinceMs = 0;

  constructor(setting: CallSetting<M>, change: ProtocolChange, deadlineMs: number, done: ProtocolCall<M>['done']) {
    this.setting = setting;
    this.change = change;
    this.deadlineMs = deadlineMs;
    this.done = done;
    const { member } = setting.parts;
    member.post(() =>
      member.protocols.find(change.to, (found) => ('core' in found ? (this.target = found.core) : this.end(found))),
    );
  }

  converted(): void {
    this.hasChanged ||= this.setting.parts.member.protocols.core.protocol === this.change.to;
    this.isConfirmed = false;
    this.round = this.obstacle = undefined;
  }

  /** Takes the next step. With `isPoll` it also repeats the messages that have had no effect. */
  proceed(now: number, isPoll: boolean): void {
    const { member, apply } = this.setting.parts;
    const { target, change, round } = this;
    if (change.isCanceled?.() === true) return this.end({ code: 'E_ABORTED', text: 'the caller stopped waiting.' });
    if (now >= this.deadlineMs) return this.end(this.obstacle ?? this.timeout());
    if (this.isOver || !this.isConfirmed || target === undefined || apply.seal !== undefined || member.isBetweenCores) return;
    if (this.hasChanged || member.protocols.core.protocol === change.to) return this.end(undefined);
    const refusal = this.refusal(target);
    if (refusal !== undefined) {
      // A member that returns may have other options, so the check starts again.
      this.round = undefined;
      return this.refused(refusal, now);
    }
    const { protocol, formatVersion, quorumSizes } = target;
    const configId = member.roster.config.id;
    if (round?.request.configId !== configId)
      this.begin('check', {
        protocol,
        formatVersion,
        quorumSizes,
        era: member.protocols.eraNumber,
        configId,
        applied: apply.applied,
      });
    else if (!this.needed().some((id) => round.waiting.has(id)))
      this.begin(round.step === 'check' ? 'prepare' : 'seal', round.request);
    else if (isPoll) this.ask(round);
  }

  replied(peer: MemberId, token: number, refusal: Refusal | undefined): void {
    if (this.round?.token !== token) return;
    if (refusal === undefined) this.round.waiting.delete(peer);
    else this.refused(refusal, this.setting.parts.member.now());
  }

  end(refusal: Refusal | undefined): void {
    if (this.isOver) return;
    this.isOver = true;
    const { member } = this.setting.parts;
    const error = refusal && member.error(refusal.code, refusal.text, this.hasAskedForSeal ? 'unknown' : 'not-applied');
    member.deliver(() => this.done(error), 0, error, undefined);
  }

  private begin(step: Round['step'], request: ChangeRequest): void {
    this.obstacle = undefined;
    this.round = { step, request, token: this.setting.nextToken(), waiting: new Set(this.needed()) };
    this.ask(this.round);
  }

  private ask({ step, token, request, waiting }: Round): void {
    const { parts, send } = this.setting;
    this.hasAskedForSeal ||= step === 'seal';
    for (const id of step === 'seal' ? [parts.member.role?.leader ?? 0] : waiting) send(id, { do: step, token, request });
  }

  /** Returns the members that must confirm each step. `without` excuses only members that are not connected. */
  private needed(): MemberId[] {
    const { config } = this.setting.parts.member.roster;
    const isExcused = (id: MemberId): boolean =>
      this.change.without?.includes(memberName(config, id)) === true && this.isMissing(id);
    return config.members.map(({ id }) => id).filter((id) => !isExcused(id));
  }

  private isMissing(id: MemberId): boolean {
    const { member, links } = this.setting.parts;
    return id !== member.options.self && links.linkOf(id) === undefined;
  }

  private namesOf(ids: Iterable<MemberId>): string {
    return [...ids].map((id) => memberName(this.setting.parts.member.roster.config, id)).join(', ');
  }

  private refusal(target: CoreKind<M>): Refusal | undefined {
    const { roster, options, protocols, advice } = this.setting.parts.member;
    const { config } = roster;
    const all = config.members.map(({ id }) => id);
    const unknown = this.change.without?.find((name) => all.every((id) => memberName(config, id) !== name));
    if (unknown !== undefined)
      return { code: 'E_USAGE', text: `there is no member ${JSON.stringify(unknown)}. Choose from: ${this.namesOf(all)}.` };
    const problem = target.votersProblem?.(config.voters.length);
    if (problem !== undefined) return { code: 'E_USAGE', text: `${problem}.` };
    const needed = this.needed();
    const missing = this.namesOf(needed.filter((id) => this.isMissing(id)));
    if (missing !== '')
      return {
        code: 'E_UNAVAILABLE',
        text: `a change of protocol needs every member, but ${options.name} is not connected to ${missing}. Start what is missing, or name it in ${advice.without}.`,
      };
    // A leader records the initial configuration by itself, which must not happen after the seal.
    if (isChanging(config) || (config.id === 0 && protocols.core.abilities.reconfigure)) return this.changeInProgress();
    if (hasQuorum(target, config.voters, (id) => needed.includes(id))) return undefined;
    const absent = config.voters.filter((id) => !needed.includes(id));
    return {
      code: 'E_NO_QUORUM',
      text: `${target.protocol} cannot start without ${this.namesOf(absent)}. Start more members.`,
    };
  }

  private changeInProgress(): Refusal {
    const { members } = this.setting.parts.member.roster.config;
    const changing = this.namesOf(members.filter(({ becomes }) => becomes !== undefined).map(({ id }) => id));
    const next =
      changing === '' ? 'Try again when it has ended' : `Let ${changing} finish, or remove a member that will not start`;
    return { code: 'E_CHANGE_IN_PROGRESS', text: `a membership change is in progress. ${next}.` };
  }

  private refused(refusal: Refusal, now: number): void {
    if (this.obstacle === undefined) this.refusedSinceMs = now;
    this.obstacle = refusal;
    const isFinal = ['E_USAGE', 'E_VERSION', 'E_PROTOCOL'].includes(refusal.code);
    if (isFinal || now - this.refusedSinceMs >= this.setting.refusalMs) this.end(refusal);
  }

  private timeout(): Refusal {
    const { round } = this;
    if (this.hasAskedForSeal)
      return {
        code: 'E_TIMEOUT',
        text: 'the change of protocol did not complete in time, and may still happen. Repeat the call to find out.',
      };
    if (round !== undefined)
      return { code: 'E_UNAVAILABLE', text: `no answer came from ${this.namesOf(round.waiting)}. Try again.` };
    return {
      code: 'E_NO_LEADER',
      text: `no leader with a quorum could be reached. ${this.setting.parts.links.causes.advice()}`,
    };
  }
}

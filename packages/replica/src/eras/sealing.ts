import { invariant, sameEpoch } from '@quorate/interface';
import type { CoreKind, Epoch, Index } from '@quorate/interface';
import { envelopeKinds } from '../apply/envelope.ts';
import { isChanging } from '../membership/steps.ts';
import type { EraParts } from './era-parts.ts';
import type { ChangeRequest } from './era-messages.ts';
import { baseAfter, encodeJson } from './era.ts';
import type { Era } from './era.ts';

/** Members may elect further leaders of the old protocol before they learn of the seal. The new era's rounds begin above theirs. */
const spareRounds = 100;

interface Attempt<M> {
  readonly request: ChangeRequest;
  readonly target: CoreKind<M>;
  readonly epoch: Epoch;
  readonly untilMs: number;
  /** The index for which the seal was proposed. */
  index?: Index;
}

/**
 * The leader's side of a change of protocol. The leader holds back new work until it has applied its whole log, and then proposes the seal
 * for the next index. Everything before a valid seal is therefore what the leader has checked, whichever leader commits the seal.
 */
export class Sealing<M> {
  /** True while this leader holds back new work, in order to end its era. */
  isActive = false;
  private readonly parts: EraParts<M>;
  private attempt: Attempt<M> | undefined;

  constructor(parts: EraParts<M>) {
    this.parts = parts;
  }

  /** A request that cannot be served now is dropped, because its caller repeats it. */
  begin(request: ChangeRequest, target: CoreKind<M>, untilMs: number): void {
    const { role } = this.parts.member;
    if (role !== undefined) this.attempt ??= { request, target, epoch: role.epoch, untilMs };
  }

  /** Returns true while the leader holds back its commands, reads and membership changes. */
  proceed(now: number): boolean {
    const { member } = this.parts;
    if (this.attempt !== undefined && !this.advance(this.attempt, now)) this.attempt = undefined;
    if (this.isActive && this.attempt === undefined) member.request();
    this.isActive = this.attempt !== undefined;
    return this.isActive;
  }

  private advance(attempt: Attempt<M>, now: number): boolean {
    const { member, apply, staging } = this.parts;
    const { role, core, roster } = member;
    const { request, target } = attempt;
    if (core === undefined || role?.role !== 'leader' || !sameEpoch(role.epoch, attempt.epoch)) return false;
    // Apply stops before a valid seal, so it reaches this index only if the core has put the seal elsewhere.
    if (attempt.index !== undefined) return apply.applied < attempt.index;
    const isCurrent =
      request.era === member.protocols.eraNumber && request.configId === roster.config.id && !isChanging(roster.config);
    if (!isCurrent || !role.ready || !role.settled || now >= attempt.untilMs || member.state !== 'running') return false;
    const { last, config } = core.status();
    if (last > apply.applied) return true;
    if (config.id !== request.configId) return false;
    invariant(target.baseAt !== undefined, 'a target has been checked for baseAt');
    attempt.index = apply.applied + 1;
    const base = baseAfter(attempt.index);
    const { protocol, formatVersion, quorumSizes } = request;
    const { epoch } = target.baseAt(base, config);
    const firstRound = role.epoch.round + spareRounds;
    const era: Era = { number: request.era + 1, protocol, formatVersion, quorumSizes, base, epoch, config, firstRound };
    staging.proposeOwn(envelopeKinds.seal, era.number, () => (this.attempt = undefined), encodeJson(era));
    return true;
  }
}

import { ConsensusError } from '@quorate/interface';
import type { Config, MemberId } from '@quorate/interface';
import { memberName } from './member-name.ts';
import type { MemberRequest, MembersDone, NewMember } from './member-calls.ts';
import { planChange } from './plan-change.ts';
import type { ChangePlan, Refusal } from './plan-change.ts';
import { targetRoleOf, roleOf } from './steps.ts';

const superseded: Refusal = {
  code: 'E_CONFIG_ID',
  text: 'another membership change superseded this one. List the members to see the result.',
};
const noLeader: Refusal = {
  code: 'E_NO_QUORUM',
  text: 'no leader with a quorum could be reached. Start the members that are down.',
};

/**
 * One membership request, tracked by the member that received it. Its first step is sent to the current leader repeatedly, until
 * a committed configuration reflects it. A step names the configuration that it replaces, so it takes effect at most once.
 */
export class ChangeCall {
  readonly deadlineMs: number;
  /** True once this member has applied every membership change that completed before this call. */
  isCurrent = false;
  isOver = false;
  /** If set, the call fails with `E_CONFIG_ID` instead of planning its change for any other configuration. */
  onlyConfigId: number | undefined;
  /** If true, the call succeeds once its first step is committed. */
  endsOnceBegun = false;
  /** The tokens of the attempts that no leader has refused. Each of them may still take effect. */
  readonly open: Set<number> = new Set();
  private readonly request: MemberRequest;
  private readonly done: MembersDone;
  private plan: ChangePlan | undefined;
  private hasBegun = false;
  private obstacle = noLeader;
  private refusedSinceMs: number | undefined;

  constructor(request: MemberRequest, deadlineMs: number, done: MembersDone) {
    this.request = request;
    this.deadlineMs = deadlineMs;
    this.done = done;
  }

  /**
   * Advances the call according to the committed configuration. Returns the step to send to the leader, or undefined if the call
   * is waiting or has ended.
   */
  advance(config: Config, newId: (member: NewMember) => MemberId, isAbandoned?: (id: MemberId) => boolean): Config | undefined {
    if (!this.isCurrent || config.next !== undefined) return undefined;
    if (this.request.do === 'list') this.succeed(config);
    if (this.isOver || config.id === 0) return undefined;
    if (!this.hasBegun && this.plan?.first.id !== config.id && !this.isReflectedIn(config)) {
      // This member has skipped a configuration. The step may have been committed there and undone since, so it must not be
      // planned again.
      const hasSkipped = this.open.size > 0 && config.id > (this.plan?.first.id ?? 0) + 1;
      if (hasSkipped || config.id !== (this.onlyConfigId ?? config.id)) {
        this.fail(superseded);
        return undefined;
      }
      this.open.clear();
      const { request } = this;
      const awaited = config.members.filter(({ becomes }) => becomes?.votes === true);
      const replaces =
        request.do === 'reconfigure' && awaited.length > 0 && awaited.every(({ id }) => isAbandoned?.(id) === true);
      const plan = planChange(config, replaces ? { expectedConfigId: config.id, ...request } : request, newId);
      if ('code' in plan) {
        this.fail(plan);
        return undefined;
      }
      this.plan = plan;
    }
    if (this.isReflectedIn(config)) this.follow(config);
    else if (this.hasBegun) this.fail(superseded);
    else return this.plan?.first;
    return undefined;
  }

  /**
   * Called when this member learns of its own removal. A learner is removed in a single step, whose commit it may never see, so
   * the call succeeds here.
   */
  removed(self: MemberId): void {
    const { request, plan } = this;
    if (request.do === 'remove' && request.id === self && plan !== undefined && roleOf(plan.first, self) === 'gone')
      this.succeed(plan.first);
  }

  private isReflectedIn(config: Config): boolean {
    const { plan, request } = this;
    if (plan === undefined) return false;
    if (request.do === 'update')
      return config.members.find(({ id }) => id === request.id)?.peerUrls.join() === request.peerUrls.join();
    if (request.do === 'promote') return roleOf(config, request.id) === 'voter';
    if (request.do === 'remove' && roleOf(config, request.id) === 'voter') return false;
    return [...plan.goals].every(([id, goal]) => targetRoleOf(config, id) === goal);
  }

  private follow(config: Config): void {
    const left = [...(this.plan?.goals ?? [])].filter(([id, goal]) => roleOf(config, id) !== goal);
    if (left.length === 0 || this.endsOnceBegun || this.request.do === 'add' || this.request.do === 'update')
      return this.succeed(config);
    this.hasBegun = true;
    const late = left
      .filter(([, goal]) => goal === 'voter')
      .map(([id]) => memberName(config, id))
      .join(', ');
    this.obstacle =
      late === ''
        ? { code: 'E_TIMEOUT', text: 'the membership change has begun, and continues in the background.' }
        : {
            code: 'E_NOT_CAUGHT_UP',
            text: `the membership change is waiting for ${late} to catch up, and then continues in the background. Start each of them; if you remove one instead, the old voters stay.`,
          };
  }

  /** Called when a leader has refused one of the attempts. The refusal is final once it has lasted for `refusalRetryMs`. */
  refused(refusal: Refusal, now: number, refusalRetryMs: number): void {
    if (this.hasBegun || refusal.code === 'E_NOT_LEADER') return;
    this.obstacle = refusal;
    this.refusedSinceMs ??= now;
    const isFinal = refusal.code === 'E_USAGE' || refusal.code === 'E_VERSION' || now - this.refusedSinceMs >= refusalRetryMs;
    if (isFinal && this.open.size === 0) this.fail(refusal);
  }

  fail({ code, text }: Refusal = this.obstacle): void {
    if (this.isOver) return;
    this.isOver = true;
    this.done(new ConsensusError(code, text, this.hasBegun || this.open.size > 0 ? 'unknown' : 'not-applied'), undefined);
  }

  private succeed(config: Config): void {
    if (this.isOver) return;
    this.isOver = true;
    // Pass a copy, so that the caller cannot modify the configuration that the core uses for quorums.
    this.done(undefined, JSON.parse(JSON.stringify(config)) as Config);
  }
}

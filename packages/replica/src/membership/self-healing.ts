import type { Config, FailureDetector, MemberId } from '@quorate/interface';
import type { ProgressRequest } from '@quorate/runtime';
import type { HealingOptions } from '../replica-options.ts';
import { type InheritedSilences, minSharedSilenceMs } from './inherited-silences.ts';
import { memberName } from './member-name.ts';
import type { ChangeLeader } from './change-leader.ts';
import type { MembershipParts } from './membership-parts.ts';
import { successorOf } from './same-address.ts';
import { demotedVoters, moved } from './steps.ts';
import type { Role } from './steps.ts';

/**
 * Watches the voters on behalf of the leader, and replaces dead ones. A new instance is created for each leadership, so that a
 * leader replaces only a voter that it suspects itself.
 */
export class SelfHealing<M> {
  private readonly parts: MembershipParts<M>;
  private readonly options: HealingOptions;
  private readonly detector: FailureDetector;
  private readonly suspectedSinceMs = new Map<MemberId, number>();
  private readonly inherited: InheritedSilences;
  private lastWarning: string | undefined;
  private checkedAtMs: number | undefined;

  constructor(parts: MembershipParts<M>, options: HealingOptions, inherited: InheritedSilences) {
    this.inherited = inherited;
    this.parts = parts;
    this.options = options;
    this.detector = options.detector.create();
  }

  receive(peer: MemberId, now: number): void {
    this.detector.heartbeat(peer, now);
    this.suspectedSinceMs.delete(peer);
    this.inherited.forget(peer);
  }

  /** Proposes at most one replacement, which is validated like any other membership change. */
  proceed(now: number, leader: ChangeLeader<M>): void {
    const { member, roster } = this.parts;
    const { config } = roster;
    const { standbys, afterMs, detector } = this.options;
    this.watch(now, leader.poll.timeoutMs);
    leader.poll.ask(now, this.shareSilence(now));
    const silentMs = (id: MemberId): number => now - (this.suspectedSinceMs.get(id) ?? now);
    // A repair gets as long as a restart does, counted from its grant.
    const isDue = (id: MemberId): boolean =>
      silentMs(id) >= afterMs && (successorOf(config, id) === undefined || leader.pending.ageMs(id) >= afterMs);
    const dead = config.voters.find(isDue);
    if (dead === undefined || config.next !== undefined) return;
    const standby = standbys
      .flatMap((name) => config.members.filter((info) => info.name === name && info.becomes === undefined))
      .find(({ id }) => config.learners.includes(id) && leader.poll.hasCaughtUp(id))?.id;
    const refusal = standby === undefined ? undefined : leader.propose(takeOver(config, dead, standby, leader.poll.isAlive));
    if (refusal?.code === 'E_CHANGE_IN_PROGRESS') return;
    if (standby === undefined || refusal !== undefined) {
      const why =
        refusal?.text ?? `no standby has caught up. Start it, or add and start one of ${standbys.join(', ')} as a learner.`;
      const warning = `self-healing: ${memberName(config, dead)} is due for replacement, but ${why}`;
      if (warning !== this.lastWarning) member.log('warn', warning, dead);
      this.lastWarning = warning;
      return;
    }
    const alive = config.voters.filter(leader.poll.isAlive).length;
    const evidence = `${detector.name} has suspected it for ${Math.round(silentMs(dead))} ms (allowed: ${afterMs}), ${alive} of ${config.voters.length} voters answer`;
    member.log(
      'warn',
      `self-healing: ${memberName(config, standby)} replaces ${memberName(config, dead)}: ${evidence}, and the standby has caught up`,
      dead,
    );
  }

  /** Returns the longest silence for the followers, and keeps it for this member's next leadership. */
  private shareSilence(now: number): ProgressRequest['suspect'] {
    const { voters } = this.parts.roster.config;
    const [longest] = [...this.suspectedSinceMs].filter(([id]) => voters.includes(id)).sort((a, b) => a[1] - b[1]);
    if (longest === undefined || now - longest[1] < minSharedSilenceMs) return undefined;
    const [member, silentMs] = [longest[0], Math.floor(now - longest[1])];
    this.inherited.replace([[member, silentMs]], now);
    return { member, silentMs };
  }

  private watch(now: number, stallMs: number): void {
    const { detector, suspectedSinceMs } = this;
    const { member, roster } = this.parts;
    // If the leader was paused itself, it has polled nobody, so its suspicions are unfounded.
    if (now - (this.checkedAtMs ?? now) > stallMs) suspectedSinceMs.clear();
    this.checkedAtMs = now;
    for (const id of roster.config.voters) {
      if (id === member.options.self) continue;
      const status = detector.status(id, now);
      if (status === undefined) detector.expect(id, now);
      else if (status === 'suspect' && !suspectedSinceMs.has(id))
        suspectedSinceMs.set(id, now - this.inherited.silentMs(id, now));
    }
  }
}

/** Returns the step in which a standby takes the vote of a dead voter, whatever change is pending for that one. */
function takeOver(config: Config, dead: MemberId, standby: MemberId, isAlive: (id: MemberId) => boolean): Config {
  const goals = new Map<MemberId, Role>().set(dead, 'gone').set(standby, 'voter');
  const successor = successorOf(config, dead);
  if (successor !== undefined) goals.set(successor, isAlive(successor) ? 'learner' : 'gone');
  const step = moved(config, goals, [dead, standby]);
  // If the voter was about to leave, the standby holds the vote only until that change completes.
  return demotedVoters(config).includes(dead) ? moved(step, new Map([[standby, 'learner']]), []) : step;
}

import type { Command } from '@quorate/health/internal';
import type { ClockGain } from '../../../workloads/clock-gain.ts';
import type { HealthState } from '../health-machine.ts';
import type { Setting } from '../setting.ts';

type Settings = Command<'createSession'>['session'];

/** Allows for a member's clock advancing during a turn, while virtual time stands still. */
const toleranceMs = 2;

/**
 * Follows the log with its own model of sessions and holders, and compares the state and the clients' replies with it. Lock delays
 * are measured in cluster time, and the life of a session in virtual time.
 */
export class SessionCheck {
  private readonly setting: Setting;
  private readonly clockGain: ClockGain;
  private readonly keys: readonly string[];
  private readonly live = new Map<string, Settings>();
  private readonly holders = new Map<string, string>();
  private readonly delayedUntilMs = new Map<string, number>();
  /** For each write, by its unique value: true if the model lets it succeed. */
  private readonly outcomes = new Map<string, boolean>();
  private readonly renewedMs = new Map<string, number>();
  private readonly expired = new Map<string, { readonly atMs: number; readonly lifetimeMs: number }>();

  constructor(setting: Setting, clockGain: ClockGain, keys: readonly string[]) {
    this.setting = setting;
    this.clockGain = clockGain;
    this.keys = keys;
  }

  /** The number of sessions that have not ended. */
  get lasting(): number {
    return this.live.size;
  }

  /** Takes each command once, in the order of the log, with the state that it has left. */
  applied(command: Command, clusterMs: number, state: HealthState): void {
    if (command.op === 'createSession' && state.sessions.table.get(command.session.id))
      this.live.set(command.session.id, command.session);
    else if (command.op === 'writeKey') this.outcomes.set(command.value ?? '', this.write(command, clusterMs));
    else if (command.op === 'transact') {
      const [guard, write] = command.operations;
      this.outcomes.set(write?.value ?? '', this.holders.get(guard?.key ?? '') === guard?.session);
    }
    for (const session of this.live.values()) this.follow(session, command, { clusterMs, state });
    for (const key of this.keys) {
      const [actual = 'nobody', expected = 'nobody'] = [state.keys.get(key)?.session, this.holders.get(key)];
      if (actual === expected) continue;
      const delay = clusterMs < (this.delayedUntilMs.get(key) ?? 0) ? ' during its lock delay' : '';
      this.setting.violate('one-holder', `after ${command.op}, ${actual} holds ${key}${delay}, but the log implies ${expected}`);
    }
  }

  /** A client has learned whether its write has succeeded. */
  answered(value: string, hasSucceeded: boolean): void {
    if (this.outcomes.get(value) === hasSucceeded) return;
    this.setting.violate('one-holder', `write ${value} was ${hasSucceeded ? 'accepted' : 'refused'}, contrary to the log`);
  }

  /** A client has learned that the creation or renewal that it sent at `sentMs` has succeeded. */
  acknowledged(id: string, sentMs: number): void {
    this.renewedMs.set(id, Math.max(sentMs, this.renewedMs.get(id) ?? 0));
    this.checkLifetime(id);
  }

  private write({ verb, key, session = '' }: Command<'writeKey'>, clusterMs: number): boolean {
    const holder = this.holders.get(key);
    if (verb === 'unlock') return holder === session && this.holders.delete(key);
    if (verb !== 'lock') return true;
    if (!this.live.has(session)) return false;
    const isDelayed = clusterMs < (this.delayedUntilMs.get(key) ?? 0);
    if (isDelayed || (holder ?? session) !== session) {
      this.setting.count(isDelayed ? 'acquire refused during a lock delay' : 'acquire refused for a held key');
      return false;
    }
    this.holders.set(key, session);
    return true;
  }

  private follow(session: Settings, command: Command, { clusterMs, state }: { clusterMs: number; state: HealthState }): void {
    const { violate, count, world } = this.setting;
    const { id, node } = session;
    const hasLostCheck =
      state.catalog.node(node) === undefined ||
      [...session.nodeChecks, ...session.serviceChecks].some(
        (check) => (state.catalog.check(node, check)?.status ?? 'critical') === 'critical',
      );
    const isDestroyed = command.op === 'destroySession' && command.id === id;
    const isExpiring = command.op === 'expireSession' && command.id === id;
    if (state.sessions.table.get(id) !== undefined) {
      if (hasLostCheck || isDestroyed) violate('true-status', `session ${id} has outlived the ${command.op} that must end it`);
      if (isExpiring) count('renewal overtook an expiry');
      return;
    }
    if (isExpiring) {
      count('session expired');
      this.expired.set(id, { atMs: world.time.nowMs, lifetimeMs: 2 * session.ttlMs });
      this.checkLifetime(id);
    } else if (hasLostCheck) count('session ended with a check');
    else if (!isDestroyed) violate('no-early-end', `${command.op} has ended session ${id}, whose checks are not critical`);
    this.live.delete(id);
    for (const [key, holder] of this.holders) {
      if (holder !== id) continue;
      this.holders.delete(key);
      this.delayedUntilMs.set(key, clusterMs + session.lockDelayMs);
    }
  }

  private checkLifetime(id: string): void {
    const [sentMs, end] = [this.renewedMs.get(id), this.expired.get(id)];
    if (sentMs === undefined || end === undefined) return;
    if (end.atMs - sentMs + this.clockGain.between(sentMs, end.atMs) + toleranceMs >= end.lifetimeMs) return;
    const text = `session ${id} expired ${Math.round(end.atMs - sentMs)} ms after an acknowledged renewal was sent`;
    this.setting.violate('no-early-end', `${text}, but twice its TTL is ${end.lifetimeMs} ms`);
  }
}

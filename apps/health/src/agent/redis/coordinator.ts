import { addressText, type Address, type Plan } from '../../machine/redis/group.ts';
import { readBarrier, submit, type Member } from '../member.ts';
import { chooseCandidate, type FreshInfo } from './choose-candidate.ts';
import type { GroupWatcher } from './group-watcher.ts';
import { nextActions, type Decision, type Order } from './next-actions.ts';
import { OrderCommands } from './order-commands.ts';
import type { ServerInfo } from './server-info.ts';
import { isForeign } from './standing.ts';

const retryMs = 1000;
/** If the TLS settings of no member fit, leadership moves this seldom. */
const stepAsideAfterMs = 3000;
const logLane = 'log';

/** Carries out the leader's actions for one group, during one tenure. */
export class Coordinator {
  readonly #member: Member;
  readonly #watcher: GroupWatcher;
  /** The log and each server take one action at a time. This is when each may begin its next one. */
  readonly #notBeforeMs = new Map<string, number>();
  readonly #outcomes = new Map<string, 'accepted' | 'refused'>();
  #deposed: readonly string[] = [];
  #revision = 0;
  #revisionSinceMs = 0;
  readonly #commands = new OrderCommands();
  #hasWarned = false;
  #stepAsideAtMs: number | undefined;
  #isStopped = false;

  constructor(member: Member, watcher: GroupWatcher) {
    this.#member = member;
    this.#watcher = watcher;
  }

  /** Begins the actions that are due. */
  advance(): void {
    for (const action of this.#dueActions()) {
      const lane = 'server' in action ? addressText(action.server) : logLane;
      if (this.#member.host.monotonicMs() < (this.#notBeforeMs.get(lane) ?? 0)) continue;
      this.#notBeforeMs.set(lane, Infinity);
      const done = (pauseMs: number): void => {
        const { host } = this.#member;
        this.#notBeforeMs.set(lane, host.monotonicMs() + pauseMs);
        host.endOfTurn(() => this.advance());
      };
      if ('server' in action) this.#order(action, done);
      else this.#decide(action, done);
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  #dueActions(): (Order | Decision)[] {
    if (this.#isStopped) return [];
    const { group } = this.#watcher;
    const nowMs = this.#member.host.monotonicMs();
    if (group.revision !== this.#revision) {
      [this.#revision, this.#revisionSinceMs, this.#hasWarned] = [group.revision, nowMs, false];
      this.#outcomes.clear();
      for (const [lane, atMs] of this.#notBeforeMs) if (atMs < Infinity && lane !== logLane) this.#notBeforeMs.delete(lane);
    }
    // An operator can depose a server without a new revision, and an earlier order does not confirm that demotion.
    const deposed = group.replicas.filter(({ status }) => status === 'deposed').map(addressText);
    for (const server of deposed) if (!this.#deposed.includes(server)) this.#outcomes.delete(`follow ${server}`);
    this.#deposed = deposed;
    return nextActions(group, {
      ...this.#watcher.sightings,
      conflicts: this.#watcher.conflicts.reported,
      view: (address) => this.#watcher.probe(address),
      outcome: (kind, server) => this.#outcomes.get(`${kind} ${addressText(server)}`),
      revisionAgeMs: nowMs - this.#revisionSinceMs,
    });
  }

  /**
   * Redis has no fencing tokens, but each change of a role closes the server's other connections. So an order is sent only on a
   * connection that answered before a linearizable read showed the order to be due. A deposed leader then sees the newer decision,
   * or finds its connection closed, or its order is overwritten by the newer one.
   */
  #order(order: Order, done: (pauseMs: number) => void): void {
    const { revision } = this.#watcher.group;
    const send = this.#watcher.probe(order.server)?.sender();
    if (!send) return done(this.#watcher.intervalMs);
    readBarrier(this.#member, (error) => {
      if (error) return done(this.#watcher.intervalMs);
      const isDue = this.#dueActions().some((action) => JSON.stringify(action) === JSON.stringify(order));
      if (!isDue || this.#revision !== revision) return done(0);
      const { group } = this.#watcher;
      const { commands, text, judge } = this.#commands.attempt(order, group);
      const key = `${order.kind} ${addressText(order.server)}`;
      const isRepeated = this.#outcomes.has(key);
      const fields = { group: group.name, server: addressText(order.server) };
      if (!isRepeated) this.#member.logger.info(`sending ${text}`, fields);
      send(commands, (replies) => {
        if (replies === undefined) return done(0);
        const isAccepted = judge(replies);
        if (isAccepted === undefined) return done(0);
        // Writes have stopped until the candidate is seen to have them all, so this does not wait for the next probe.
        if (order.kind === 'hand-over') this.#watcher.probe(order.target)?.ask();
        if (this.#revision === revision) this.#outcomes.set(key, isAccepted ? 'accepted' : 'refused');
        done(isRepeated ? retryMs : 0);
      });
    });
  }

  #decide(decision: Decision, done: (pauseMs: number) => void): void {
    const { name, revision } = this.#watcher.group;
    const committed = (error: unknown): void => done(error ? this.#watcher.intervalMs : 0);
    if (decision.kind === 'choose') return this.#choose(decision.reason, done);
    if (decision.kind === 'record') {
      const { runId, replicas } = decision;
      return submit(this.#member, { op: 'recordServers', name, revision, runId, replicas }, committed, true);
    }
    if (decision.kind === 'drop') this.#member.logger.warn(`giving up a Redis failover: ${decision.why}`, { group: name });
    submit(this.#member, { op: decision.kind === 'drop' ? 'dropPlan' : 'switchPrimary', name, revision }, committed, true);
  }

  #choose(reason: Plan['reason'], done: (pauseMs: number) => void): void {
    const { name, revision } = this.#watcher.group;
    survey(this.#watcher, (infoOf, hasAnswered) => {
      const isDue = this.#dueActions().some((action) => action.kind === 'choose' && action.reason === reason);
      if (!isDue || this.#revision !== revision) return done(0);
      const { group, intervalMs, isRecovering } = this.#watcher;
      if (reason === 'down' && isRecovering) return done(intervalMs);
      const primary = this.#watcher.probe(group.primary);
      // The verdicts may be those of members of an older version, which call every server with TLS down.
      if (reason === 'down' && primary?.usesTls && !this.#watcher.callsPrimaryDown) return done(intervalMs);
      const plan = chooseCandidate(group, infoOf, reason);
      if (plan)
        return submit(this.#member, { op: 'planFailover', name, revision, plan }, (error) => done(error ? intervalMs : 0), true);
      // A replica that is loading, silent but not down, or not dialed lately, may yet show that the restarted primary lacks data.
      const isComplete = group.replicas.every((replica) => {
        const probe = this.#watcher.probe(replica);
        return (probe?.isDown === true && !probe.isLate) || (hasAnswered(replica) && probe?.info?.isLoading === false);
      });
      if (reason === 'restarted' && primary?.info && hasAnswered(group.primary) && isComplete)
        return this.#acceptRestart(primary.info, done);
      if (reason === 'down' && group.replicas.some((replica) => this.#watcher.hasTlsMismatch(replica))) this.#stepAside();
      if (reason === 'down' && !this.#hasWarned) {
        this.#hasWarned = true;
        this.#member.logger.warn('a Redis primary is down, and no replica is fit to replace it', { group: name });
      }
      done(intervalMs);
    });
  }

  /** Transfers leadership to another member that calls the primary down, because this one's TLS settings keep it from the replicas. */
  #stepAside(): void {
    const { host, replica, self, logger } = this.#member;
    const nowMs = host.monotonicMs();
    if (nowMs < (this.#stepAsideAtMs ??= nowMs + stepAsideAfterMs)) return;
    this.#stepAsideAtMs = undefined;
    const { name: group, verdicts } = this.#watcher.group;
    const { members, voters } = replica.status().config;
    const others = members.filter(({ id, name }) => id !== self.id && voters.includes(id) && verdicts.includes(name));
    const successor = others[Math.floor(host.random() * others.length)];
    if (successor === undefined) return;
    logger.warn("transferring leadership, because this member's TLS settings do not fit a Redis replica", {
      group,
      to: successor.name,
    });
    replica.transfer(successor.id);
  }

  #acceptRestart({ runId, keys, loadedKeys, hasAppendOnlyFile }: ServerInfo, done: (pauseMs: number) => void): void {
    // If the primary has come back empty, a deposed one may have the only copy of the data.
    const isEmpty = (hasAppendOnlyFile ? keys : loadedKeys) === 0;
    const replicas = this.#watcher.group.replicas.map((replica) =>
      isEmpty && replica.status === 'deposed' ? { ...replica, status: 'stale' as const } : replica,
    );
    this.#decide({ kind: 'record', runId, replicas }, done);
  }
}

/** Asks all servers of a group, and calls `done` with their answers. */
export function survey(
  watcher: GroupWatcher,
  done: (infoOf: FreshInfo, hasAnswered: (address: Address) => boolean) => void,
): void {
  watcher.survey((answered) => {
    const hasAnswered = (address: Address): boolean => {
      const probe = watcher.probe(address);
      return probe !== undefined && probe.isConnected && answered.has(probe);
    };
    const infoOf: FreshInfo = (address) => {
      const { info, isServing } = watcher.probe(address) ?? {};
      return info && isServing && hasAnswered(address) && !isForeign(watcher.group, address, info, watcher.sightings)
        ? info
        : undefined;
    };
    done(infoOf, hasAnswered);
  });
}

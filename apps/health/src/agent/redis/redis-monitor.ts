import type { ConsensusError } from '@quorate/interface';
import type { Command } from '../../machine/commands.ts';
import type { Address } from '../../machine/redis/group.ts';
import { groupHasChanged, noSuchGroup, type Refusal } from '../../machine/redis/store-group.ts';
import { readBarrier, submit, type Member } from '../member.ts';
import { chooseCandidate, type FreshInfo } from './choose-candidate.ts';
import { Coordinator, survey } from './coordinator.ts';
import type { Dial } from './dial.ts';
import { GroupWatcher, type SharedLimits } from './group-watcher.ts';
import { RateLimit } from './rate-limit.ts';
import { resolveConflict } from './resolve-conflict.ts';
import { serverEvent, type SentinelEvent } from './sentinel-events.ts';
import type { ServerView } from './server-probe.ts';
import type { Conflict } from './standing.ts';
import { TurnQueue } from './turn-queue.ts';

type Done = (error: ConsensusError | undefined, refusal: Refusal) => void;

/** A member's probes of all Redis groups. While the member leads, it also carries out failovers. */
export interface RedisMonitor {
  /** Returns what this member knows of a server of a group. */
  view(name: string, server: Address): ServerView;
  /** Calls `listener` with each of Sentinel's events, after the state has changed. Returns a function that unsubscribes. */
  subscribe(listener: (event: SentinelEvent) => void): () => void;
  /** Begins a failover, as `SENTINEL FAILOVER` does. `done` gets neither an error nor a refusal once the plan is committed. */
  failover(name: string, done: Done): void;
  /** Returns the conflicts that this member reports for a group. */
  conflicts(name: string): readonly Conflict[];
  /** Decides a group's conflicts in favour of one server, as `SENTINEL RESOLVE` does. `done` is called as by `failover`. */
  resolve(name: string, kept: Address, done: Done): void;
  /** True if this member's TLS settings do not fit a server of the group. */
  hasTlsMismatch(name: string): boolean;
  /** Returns the IP address to which this member has resolved a monitored server's name, if it has. */
  ipOf(server: Address): string | undefined;
  /** Returns the number of servers that this member probes less often than their interval asks. */
  lateProbes(): number;
  stop(): void;
}

const unknownServer: ServerView = { info: undefined, isConnected: false, isDown: false };

/** Starts to monitor the groups of the replicated state, and follows their changes. */
export function startRedisMonitor(member: Member, dial: Dial): RedisMonitor {
  return new Monitor(member, dial);
}

class Monitor implements RedisMonitor {
  readonly #member: Member;
  readonly #dial: Dial;
  readonly #limits: SharedLimits;
  readonly #watchers = new Map<string, GroupWatcher>();
  readonly #listeners = new Set<(event: SentinelEvent) => void>();
  readonly #subscriptions: (() => void)[];
  /** Defined while this member leads. */
  #coordinators: Map<GroupWatcher, Coordinator> | undefined;

  constructor(member: Member, dial: Dial) {
    this.#member = member;
    this.#dial = dial;
    this.#limits = {
      redials: new RateLimit(),
      silentGroupRedials: new RateLimit(),
      silentGroupTicks: new TurnQueue(member.host),
    };
    this.#followAll();
    this.#subscriptions = [
      member.machine.subscribe((events) => {
        for (const event of events) {
          if (event.kind === 'redis') this.#follow(event.name);
          else if (event.kind === 'restored') this.#followAll();
        }
      }),
      member.machine.whileLeader(() => this.#lead()),
    ];
  }

  view(name: string, server: Address): ServerView {
    return this.#watchers.get(name)?.probe(server) ?? unknownServer;
  }

  subscribe(listener: (event: SentinelEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  failover(name: string, done: Done): void {
    this.#request(name, done, ({ group }, infoOf) => {
      const plan = chooseCandidate(group, infoOf, 'requested');
      return plan ? { op: 'planFailover', name, revision: group.revision, plan } : 'NOGOODSLAVE No suitable replica to promote';
    });
  }

  conflicts(name: string): readonly Conflict[] {
    return this.#watchers.get(name)?.conflicts.reported ?? [];
  }

  resolve(name: string, kept: Address, done: Done): void {
    this.#request(name, done, ({ group, conflicts }, infoOf) => resolveConflict(group, conflicts.reported, kept, infoOf));
  }

  ipOf(server: Address): string | undefined {
    for (const watcher of this.#watchers.values()) {
      const ip = watcher.probe(server)?.ip;
      if (ip !== undefined) return ip;
    }
    return undefined;
  }

  lateProbes(): number {
    return [...this.#watchers.values()].reduce((sum, { lateProbes }) => sum + lateProbes, 0);
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe();
    for (const watcher of this.#watchers.values()) watcher.stop();
    this.#watchers.clear();
  }

  /** Carries out an operator's request. `decide` gets the current group and fresh answers, and returns a command or a refusal. */
  #request(
    name: string,
    done: Done,
    decide: (watcher: GroupWatcher, infoOf: FreshInfo) => Command<'planFailover' | 'recordServers'> | string,
  ): void {
    readBarrier(this.#member, (error) => {
      const watcher = this.#watchers.get(name);
      if (error || !watcher) return done(error, error ? undefined : noSuchGroup);
      const { revision } = watcher.group;
      if (watcher.group.plan) return done(undefined, 'INPROG Failover already in progress');
      survey(watcher, (infoOf) => {
        const command = decide(watcher, infoOf);
        if (typeof command === 'string') return done(undefined, command);
        submit<typeof command.op>(this.#member, { ...command, revision }, (failure, refusal) => {
          // `recordServers` has no reply that would tell whether it was void.
          const isVoid = command.op === 'recordServers' && watcher.group.revision !== revision;
          done(failure, isVoid ? groupHasChanged : refusal);
        });
      });
    });
  }

  #lead(): () => void {
    const coordinators = (this.#coordinators = new Map<GroupWatcher, Coordinator>());
    return () => {
      this.#coordinators = undefined;
      for (const coordinator of coordinators.values()) coordinator.stop();
    };
  }

  #followAll(): void {
    const names = [...this.#member.machine.state.redis.values()].map((group) => group.name);
    for (const name of new Set([...this.#watchers.keys(), ...names])) this.#follow(name);
  }

  #follow(name: string): void {
    const group = this.#member.machine.state.redis.get(name);
    const known = this.#watchers.get(name);
    if (known && known.group.id === group?.id) return known.update(group);
    if (known) {
      this.#watchers.delete(name);
      this.#coordinators?.get(known)?.stop();
      this.#coordinators?.delete(known);
      known.stop();
      this.#publish(serverEvent('-monitor', known.group));
    }
    if (!group) return;
    const watcher = new GroupWatcher(this.#member, { dial: this.#dial, limits: this.#limits }, group, {
      publish: (event) => this.#publish(event),
      onChange: () => this.#coordinate(watcher),
    });
    this.#watchers.set(name, watcher);
    watcher.update(group);
    const { channel, text } = serverEvent('+monitor', group);
    this.#publish({ channel, text: `${text} quorum ${group.settings.quorum}` });
  }

  hasTlsMismatch(name: string): boolean {
    const watcher = this.#watchers.get(name);
    return watcher !== undefined && [watcher.group.primary, ...watcher.group.replicas].some((one) => watcher.hasTlsMismatch(one));
  }

  #coordinate(watcher: GroupWatcher): void {
    if (!this.#coordinators) return;
    const coordinator = this.#coordinators.get(watcher) ?? new Coordinator(this.#member, watcher);
    this.#coordinators.set(watcher, coordinator);
    coordinator.advance();
  }

  #publish(event: SentinelEvent): void {
    this.#member.logger.info(`${event.channel} ${event.text}`);
    for (const listener of this.#listeners) listener(event);
  }
}

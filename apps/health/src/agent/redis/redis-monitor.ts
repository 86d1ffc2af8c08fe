import type { ConsensusError } from '@quorate/interface';
import type { Address } from '../../machine/redis/group.ts';
import { noSuchGroup, type Refusal } from '../../machine/redis/store-group.ts';
import { readBarrier, submit, type Member } from '../member.ts';
import { chooseCandidate } from './choose-candidate.ts';
import { Coordinator, survey } from './coordinator.ts';
import type { Dial } from './dial.ts';
import { GroupWatcher } from './group-watcher.ts';
import { serverEvent, type SentinelEvent } from './sentinel-events.ts';
import type { ServerView } from './server-probe.ts';

/** A member's probes of all Redis groups. While the member leads, it also carries out failovers. */
export interface RedisMonitor {
  /** Returns what this member knows of a server of a group. */
  view(name: string, server: Address): ServerView;
  /** Calls `listener` with each of Sentinel's events, after the state has changed. Returns a function that unsubscribes. */
  subscribe(listener: (event: SentinelEvent) => void): () => void;
  /** Begins a failover, as `SENTINEL FAILOVER` does. `done` gets neither an error nor a refusal once the plan is committed. */
  failover(name: string, done: (error: ConsensusError | undefined, refusal: Refusal) => void): void;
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
  readonly #watchers = new Map<string, GroupWatcher>();
  readonly #listeners = new Set<(event: SentinelEvent) => void>();
  readonly #subscriptions: (() => void)[];
  /** Defined while this member leads. */
  #coordinators: Map<GroupWatcher, Coordinator> | undefined;

  constructor(member: Member, dial: Dial) {
    this.#member = member;
    this.#dial = dial;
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

  failover(name: string, done: (error: ConsensusError | undefined, refusal: Refusal) => void): void {
    readBarrier(this.#member, (error) => {
      const watcher = this.#watchers.get(name);
      if (error || !watcher) return done(error, error ? undefined : noSuchGroup);
      const { revision } = watcher.group;
      if (watcher.group.plan) return done(undefined, 'INPROG Failover already in progress');
      survey(watcher, (infoOf) => {
        const plan = chooseCandidate(watcher.group, infoOf, 'requested');
        if (plan) submit(this.#member, { op: 'planFailover', name, revision, plan }, done);
        else done(undefined, 'NOGOODSLAVE No suitable replica to promote');
      });
    });
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe();
    for (const watcher of this.#watchers.values()) watcher.stop();
    this.#watchers.clear();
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
    const watcher = new GroupWatcher(this.#member, this.#dial, group, {
      publish: (event) => this.#publish(event),
      onChange: () => this.#coordinate(watcher),
    });
    this.#watchers.set(name, watcher);
    watcher.update(group);
    const { channel, text } = serverEvent('+monitor', group);
    this.#publish({ channel, text: `${text} quorum ${group.settings.quorum}` });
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

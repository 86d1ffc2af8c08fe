import type { Config, ConsensusError } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import type { Replica } from '@quorate/replica';
import type { Command } from '../directory/commands.ts';
import { catchUp, propose } from '../directory/propose.ts';
import type { GroupRecord, PlacedReplica } from '../directory/records.ts';
import { replicaUrl } from '../identifiers.ts';
import type { GroupId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import { changeVoters, futureVoters, isChanging, sameMembers } from './change-voters.ts';

/** A move that finds no room so often is given up, because the group cannot be healed while it lasts. */
const maxWaitsForRoom = 20;

/**
 * Brings the configurations of the groups that this node leads in line with the directory. It keeps no progress of its own: each step
 * follows from the group's committed configuration and its record, so any leader can continue a move.
 *
 * A step is planned by reading the configuration first and an up-to-date record second, and applies only to that configuration. So it
 * cannot undo what another leader did for a later goal, however far this node lags.
 */
export class Mover {
  private readonly context: ControlContext;
  private readonly alarm: Alarm;
  private readonly retryAlarm: Alarm;
  private readonly due = new Set<GroupId>();
  private readonly failed = new Set<GroupId>();
  /** For each group with a step in flight, the configuration and the revision that it was planned for. */
  private readonly inFlight = new Map<GroupId, string>();
  /** How often the move of each group has found its target too small. */
  private readonly waitingForRoom = new Map<GroupId, number>();
  private isReading = false;

  constructor(context: ControlContext) {
    this.context = context;
    this.alarm = new Alarm(context.host, () => this.read());
    this.retryAlarm = new Alarm(context.host, () => {
      for (const group of this.failed) this.check(group);
      this.failed.clear();
    });
  }

  /** Notes that a group's record, configuration or leader may have changed. Undefined stands for all groups. */
  check(group: GroupId | undefined): void {
    const { replicas } = this.context;
    if (group === undefined) for (const { description } of replicas.all()) this.check(description.group);
    else if (replicas.of(group)?.isLeader === true) {
      this.due.add(group);
      this.alarm.setIn(0);
    }
  }

  stop(): void {
    this.alarm.stop();
    this.retryAlarm.stop();
  }

  private get deadlineMs(): number {
    return this.context.host.monotonicMs() + 4 * this.context.electionTimeoutMs;
  }

  private read(): void {
    const { directory, directoryReplica, replicas } = this.context;
    if (this.isReading) return;
    const unsettled = [...this.due].flatMap((group) => {
      const [hosted, record] = [replicas.of(group), directory.groups.get(group)];
      if (hosted?.replica === undefined || !hosted.isLeader || record === undefined) return [];
      const { member, replica } = hosted;
      const { config } = replica.hooks.outline();
      // Another event follows both the genesis and a joint configuration.
      return config.id === 0 || config.next !== undefined || isSettled(record, config) ? [] : { group, member, replica, config };
    });
    this.due.clear();
    if (unsettled.length === 0) return;
    this.isReading = true;
    catchUp(directoryReplica, this.deadlineMs, (error) => {
      this.isReading = false;
      if (this.due.size > 0) this.alarm.setIn(0);
      for (const { group, member, replica, config } of unsettled) {
        const record = directory.groups.get(group);
        if (error !== undefined) this.retry(group);
        else if (record !== undefined && !isSettled(record, config)) this.step(record, member, replica, config);
      }
    });
  }

  private retry(group: GroupId): void {
    this.failed.add(group);
    this.retryAlarm.setIn(this.context.electionTimeoutMs / 2);
  }

  private step(record: GroupRecord, self: number, replica: Replica, config: Config): void {
    const { directoryReplica } = this.context;
    const { id: group, revision } = record;
    const key = `${config.id}/${revision}`;
    if (this.inFlight.get(group) === key) return;
    if (record.replicas.some(({ genesis }) => genesis !== undefined && genesis.id > config.id)) return this.retry(group);
    const begin = (): ((error: ConsensusError | undefined) => void) => {
      this.inFlight.set(group, key);
      return (error) => {
        if (this.inFlight.get(group) === key) this.inFlight.delete(group);
        if (error === undefined) this.check(group);
        else this.retry(group);
      };
    };
    const report = (command: Command): void => propose(directoryReplica, command, this.deadlineMs, begin());
    const has = ({ member }: PlacedReplica): boolean => config.members.some(({ id }) => id === member);
    if (record.replicas.some((one) => one.genesis === undefined && has(one))) return report({ do: 'joined', group, config });

    const goal = goalOf(record, config);
    const members = goal.map(({ member }) => member);
    const successor = this.successor(record, goal, config, replica);
    const future = futureVoters(config);
    const needsSuccessor = !members.includes(self) && successor === undefined;
    if (needsSuccessor && sameMembers(future, [...members, self])) return this.retry(group);
    if (members.includes(self) && sameMembers(future, members) && (isChanging(config) || config.learners.length === 0))
      return isChanging(config) ? undefined : report({ do: 'moved', group, revision, configId: config.id, voters: members });
    const voters = goal.map((one) =>
      has(one) ? one.member : { name: this.nameOf(one, config, members), peerUrls: [replicaUrl(one.node, one.member)] },
    );
    const done = begin();
    const giveUp = (): void => this.giveUp(record, self, replica, config, done);
    const change = (): void =>
      changeVoters(replica, { self, config, voters, learners: [], successor }, this.deadlineMs, (error) => {
        const onlyRemoves = members.every((member) => config.voters.includes(member));
        if (error?.code === 'E_NO_QUORUM' && onlyRemoves) giveUp();
        else done(error);
      });
    const added = goal.filter((one) => !has(one));
    return this.withRoom(record, key, added, (hasRoom) => (hasRoom ? change() : giveUp()));
  }

  /** A repaired node has the name of its predecessor, whose replica may stay until a later move. A group refuses a name that is taken. */
  private nameOf({ node, member }: PlacedReplica, config: Config, staying: readonly number[]): string {
    const name = this.context.directory.nodes.get(node)?.name ?? '';
    const isTaken = name !== '' && config.members.some((info) => info.name === name && staying.includes(info.id));
    return isTaken ? `${name}-${member}` : name;
  }

  /** Continues the step `key` once its new replicas have room, or have waited too long for it. Otherwise it is planned again later. */
  private withRoom(record: GroupRecord, key: string, added: readonly PlacedReplica[], next: (hasRoom: boolean) => void): void {
    const { memory, directory } = this.context;
    const { id: group, revision } = record;
    if (memory === undefined) return next(true);
    return memory.reserve(group, added, (refused) => {
      if (this.inFlight.get(group) !== key) return undefined;
      const isOutdated = directory.groups.get(group)?.revision !== revision;
      if (isOutdated || (refused !== undefined && this.waitsForRoom(record, refused))) {
        this.inFlight.delete(group);
        return this.retry(group);
      }
      this.waitingForRoom.delete(group);
      return next(refused === undefined);
    });
  }

  /** The snapshot of a group that does not fit would end the process of its new node. */
  private waitsForRoom({ id, name }: GroupRecord, { node }: PlacedReplica): boolean {
    const target = this.context.directory.nodes.get(node)?.name ?? '';
    const text = `E_QUOTA: the move to ${target} waits, because the group does not fit into that node's memory. Delete data, give it more memory, or drain it.`;
    const waits = this.waitingForRoom.get(id) ?? 0;
    if (waits === 0) this.context.log('error', text, name);
    this.waitingForRoom.set(id, waits + 1);
    return waits < maxWaitsForRoom;
  }

  /**
   * Ends a move at the present voters, because the remaining ones would have no quorum, or a new one no room. The placer cannot always
   * tell: while a move is in progress, it does not know how far the group's configuration has got.
   */
  private giveUp(
    { id: group, revision }: GroupRecord,
    self: number,
    replica: Replica,
    config: Config,
    done: (error: ConsensusError | undefined) => void,
  ): void {
    const { id: configId, voters } = config;
    if (isChanging(config) || config.learners.length > 0)
      changeVoters(replica, { self, config, voters, learners: [], successor: undefined }, this.deadlineMs, done);
    else propose(this.context.directoryReplica, { do: 'moved', group, revision, configId, voters }, this.deadlineMs, done);
  }

  /** Picks at random among the best candidates, so that one which cannot take over does not block the move. */
  private successor(
    { placement }: GroupRecord,
    goal: readonly PlacedReplica[],
    config: Config,
    replica: Replica,
  ): number | undefined {
    const { directory, host } = this.context;
    // A node may be up while its replica has failed, so only a link shows that a member can take over.
    const linked = new Set(replica.status().links.map(({ peer }) => peer));
    const future = futureVoters(config);
    const able = goal.filter(({ member }) => config.voters.includes(member) && future.includes(member) && linked.has(member));
    const near = able.filter(({ node }) => directory.nodes.get(node)?.region === placement.leaderRegion);
    const best = near.length > 0 ? near : able;
    return best[Math.floor(host.random() * best.length)]?.member;
  }
}

function isSettled({ goal, replicas }: GroupRecord, config: Config): boolean {
  const members = replicas.map(({ member }) => member);
  return goal === undefined && !isChanging(config) && config.learners.length === 0 && sameMembers(config.voters, members);
}

/**
 * Returns the replicas that should be the voters. A move may have been given up after it had removed a member, which can never return.
 * If that leaves nobody, the present voters stay.
 */
function goalOf({ goal, replicas }: GroupRecord, { members, voters }: Config): readonly PlacedReplica[] {
  const possible = replicas.filter(
    ({ member, genesis }) =>
      (goal?.includes(member) ?? true) && (genesis === undefined || members.some(({ id }) => id === member)),
  );
  return possible.length > 0 ? possible : replicas.filter(({ member }) => voters.includes(member));
}

import type { Host, MemoryUse } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import type { Replica } from '@quorate/replica';
import { addUse, lowerUse, MemoryBudget, memoryGateOf, noMemory, usedShare } from '@quorate/replica/internal';
import type { MemoryLevel, MemorySource } from '@quorate/replica/internal';
import type { NodeRequests } from '../calls/node-requests.ts';
import type { DirectoryMachine } from '../directory/directory-machine.ts';
import type { ReplicaRecord } from '../directory/records.ts';
import type { GroupId, NodeId } from '../identifiers.ts';
import type { NodeNetwork } from '../network/node-network.ts';
import { MoveReservations } from './move-reservations.ts';
import type { Reservation } from './move-reservations.ts';

interface Context {
  readonly host: Host;
  readonly self: NodeId;
  readonly electionTimeoutMs: number;
  readonly network: NodeNetwork;
  readonly requests: NodeRequests;
  readonly directory: DirectoryMachine;
}

type Report = Pick<MemoryLevel, 'use' | 'limit' | 'isFullOfIds'> & { readonly reserved: MemoryUse; readonly isOnDisk?: true };

/** A node reports its use whenever that has crossed one of so many steps up to its limit. */
const steps = 32;
/** A full node exceeds its limit a little, and an equal node must be able to replace it. */
const maxShareAfterMove = 1.25;
/** A character of a space's settings may take two bytes in the directory, and as many in the parsed copy of an open space. */
const bytesPerSettingsCharacter = 4;

/**
 * Limits all replicas of a node by one budget, and exchanges its use with the other nodes, so that a leader knows when a follower's
 * node is full. The reports need no quorum of the directory. An older release refuses them, and counts as unlimited.
 */
export class NodeMemory {
  readonly budget: MemoryBudget;
  /** Called when the use has crossed a step. */
  onStep: () => void = () => {};
  /** Returns the memory of a partition's records on a node without an engine. It is set only on a node that has one. */
  private useInMemory: ((group: GroupId) => MemoryUse | undefined) | undefined;
  private readonly context: Context;
  private readonly alarm: Alarm;
  private readonly replicas = new Map<GroupId, Replica>();
  private readonly reservations: MoveReservations;
  private readonly reports = new Map<NodeId, Report>();
  /** The steps of use and reservations that each connected node was last told. */
  private readonly told = new Map<NodeId, string>();
  /** For other nodes, the use of the groups that they have in common with this one, as of this node's use `own`. */
  private common = { own: noMemory, dueMs: 0, byNode: new Map<NodeId, MemoryUse>() };
  private settingsBytes = 0;
  private pinned = noMemory;
  private step = 0;
  private isAwake = false;

  constructor(context: Context, source: MemorySource) {
    this.context = context;
    this.budget = new MemoryBudget(source, context.host);
    this.budget.onChange = this.wake;
    this.alarm = new Alarm(context.host, () => this.announce());
    context.requests.serve<Report, boolean>('memory', (report, reply, from) => {
      this.reports.set(from, report);
      this.wake();
      reply(true);
    });
    this.reservations = new MoveReservations(context.directory, this.replicas);
    context.requests.serve<Reservation, boolean>('reserve-memory', (reservation, reply) => reply(this.grant(reservation)));
    context.network.watch((node) => {
      this.told.delete(node);
      this.wake();
    });
    context.directory.watch(() => this.countSettings());
    this.countSettings();
  }

  /**
   * Returns a node that has no room for further settings of spaces, which every node stores. A new space gets more tolerance,
   * because its records go to the nodes that have room.
   */
  nodeWithoutRoomForSettings(isNewSpace: boolean): string | undefined {
    const { self, directory } = this.context;
    for (const { id, name } of directory.nodes.values()) {
      const level = id === self ? { use: this.budget.use(), limit: this.budget.limit } : this.levelOf(id);
      if (level !== undefined && usedShare(level.use, level.limit) >= (isNewSpace ? maxShareAfterMove : 1)) return name;
    }
    return undefined;
  }

  /** Tells all nodes that partitions need no memory for their records here. */
  keepRecordsOnDisk(useInMemory: (group: GroupId) => MemoryUse | undefined): void {
    this.useInMemory = useInMemory;
    this.told.clear();
    this.wake();
  }

  /** Counts a replica that has not started yet. Returns the function to call when it has ended. */
  add(group: GroupId, replica: Replica): () => void {
    memoryGateOf(replica).limitBy(this.budget, () => this.levelsOf(group));
    this.replicas.set(group, replica);
    return () => {
      this.budget.ids.users.delete(memoryGateOf(replica));
      if (this.replicas.get(group) === replica) this.replicas.delete(group);
    };
  }

  /** False if a node is known to be full with what it has reserved, or to have no room for a copy of this node's replica of `group`. */
  hasRoom(node: NodeId, group?: GroupId): boolean {
    const use = this.budget.use();
    const level = node === this.context.self ? { use, limit: this.budget.limit } : this.levelOf(node);
    const added = group === undefined ? (this.reports.get(node)?.reserved ?? noMemory) : this.useOf(group, node);
    return (
      level === undefined || usedShare(addUse(level.use, added), level.limit) < (group === undefined ? 1 : maxShareAfterMove)
    );
  }

  /**
   * Asks the nodes of a group's new replicas to set its memory aside, because other leaders see the same free room. Passes the first
   * replica that got none. A node that is down or of an older release cannot refuse, but one that is too busy to answer does.
   */
  reserve(group: GroupId, added: readonly ReplicaRecord[], done: (refused: ReplicaRecord | undefined) => void): void {
    const { host, requests, directory, electionTimeoutMs } = this.context;
    const [first, ...rest] = added;
    const tooSmall = added.find(({ node }) => !this.hasRoom(node, group));
    if (first === undefined || tooSmall !== undefined) return done(tooSmall);
    const reservation: Reservation = {
      group,
      member: first.member,
      use: this.useOf(group, first.node),
      ordinal: directory.ordinal,
    };
    const deadlineMs = host.monotonicMs() + 4 * electionTimeoutMs;
    return requests.ask<boolean>(first.node, 'reserve-memory', reservation, deadlineMs, (error, isGranted) => {
      if (isGranted === false || error?.code === 'E_TIMEOUT') done(first);
      else this.reserve(group, rest, done);
    });
  }

  /** Counts the old records that only snapshots of spaces still hold, in place of the amount of the last call. */
  setPinned(use: MemoryUse): void {
    this.pinned = use;
    this.countOther();
  }

  stop(): void {
    this.alarm.stop();
  }

  private countSettings(): void {
    const bytes = bytesPerSettingsCharacter * this.context.directory.settingsLength;
    if (bytes === this.settingsBytes) return this.wake();
    this.settingsBytes = bytes;
    return this.countOther();
  }

  private countOther(): void {
    this.budget.setOther(addUse(this.pinned, { heapBytes: this.settingsBytes, totalBytes: this.settingsBytes }));
    this.wake();
  }

  private grant(reservation: Reservation): boolean {
    if (this.isOnDisk(reservation.group, this.context.self)) return true;
    const taken = addUse(this.budget.use(), this.reservations.outstanding(reservation.member));
    if (usedShare(addUse(taken, reservation.use), this.budget.limit) >= maxShareAfterMove) return false;
    this.reservations.add(reservation);
    this.wake();
    return true;
  }

  /** Returns what a copy of this node's replica of a group needs on a node. */
  private useOf(group: GroupId, node: NodeId): MemoryUse {
    const replica = this.replicas.get(group);
    if (replica === undefined || this.isOnDisk(group, node)) return noMemory;
    return this.useInMemory?.(group) ?? memoryGateOf(replica).use;
  }

  private isOnDisk(group: GroupId, node: NodeId): boolean {
    const { self, directory } = this.context;
    const hasEngine = node === self ? this.useInMemory !== undefined : this.reports.get(node)?.isOnDisk === true;
    return hasEngine && directory.groups.get(group)?.partition !== undefined;
  }

  private readonly wake = (): void => {
    if (this.isAwake) return;
    this.isAwake = true;
    this.alarm.setIn(this.context.electionTimeoutMs / 50);
  };

  private announce(): void {
    const { host, self, electionTimeoutMs, network, requests, directory } = this.context;
    const { budget, reports, told } = this;
    for (const node of reports.keys()) if (!directory.nodes.has(node) && !network.isUp(node)) reports.delete(node);
    budget.lowestLimit = [...reports.values()].reduce((lowest, { limit }) => lowerUse(lowest, limit), budget.limit);
    const isFullOfIds = budget.ids.isFull(budget.limit, host.monotonicMs());
    const report: Report = {
      use: budget.use(),
      limit: budget.limit,
      reserved: this.reservations.outstanding(),
      ...(this.useInMemory && { isOnDisk: true }),
      ...(isFullOfIds && { isFullOfIds }),
    };
    const step = Math.floor(steps * usedShare(report.use, report.limit));
    const news = `${step}/${Math.floor(steps * usedShare(addUse(report.use, report.reserved), report.limit))}/${isFullOfIds}`;
    if (step !== this.step) this.onStep();
    this.step = step;
    this.isAwake = false;
    if (budget.isStale) this.wake();
    // A state that does not report its use is seen to shrink only after a later garbage collection. Ids expire without a command.
    else if (step >= steps || isFullOfIds) this.alarm.setIn(2 * electionTimeoutMs);
    for (const node of directory.nodes.keys()) {
      if (node === self || told.get(node) === news || !network.isUp(node)) continue;
      told.set(node, news);
      requests.ask(node, 'memory', report, host.monotonicMs() + 4 * electionTimeoutMs, (error) => {
        if (error?.code === 'E_VERSION') reports.delete(node);
        else if (error !== undefined && told.delete(node)) this.alarm.setIn(electionTimeoutMs);
      });
    }
  }

  /** A node that the group is only planned for holds nothing of it yet. */
  private levelsOf(group: GroupId): readonly MemoryLevel[] {
    const levels: MemoryLevel[] = [];
    for (const { node, genesis } of this.context.directory.groups.get(group)?.replicas ?? []) {
      const level = genesis && this.levelOf(node);
      if (level !== undefined) levels.push(level);
    }
    return levels;
  }

  /**
   * A node that lags reports too little, and one that is down could never report that it has room again. Both must still hold
   * the groups that they share with this node.
   */
  private levelOf(node: NodeId): MemoryLevel | undefined {
    const { network, directory } = this.context;
    const report = this.reports.get(node);
    if (report === undefined) return undefined;
    const { limit } = report;
    const reported = network.isUp(node) ? report.use : noMemory;
    const common = this.commonUse(node, limit);
    const use = usedShare(common, limit) > usedShare(reported, limit) ? common : reported;
    return {
      name: directory.nodes.get(node)?.name ?? '',
      use,
      limit,
      isFullOfIds: network.isUp(node) && report.isFullOfIds === true,
    };
  }

  private commonUse(node: NodeId, limit: MemoryUse): MemoryUse {
    const { host, directory, electionTimeoutMs } = this.context;
    const own = this.budget.use();
    // The sum takes a pass over all groups, which is not worth it far below the limit or after a small change.
    if (usedShare(own, limit) < 1 / 2) return noMemory;
    const change = Math.abs(usedShare(own, limit) - usedShare(this.common.own, limit));
    if (change > 1 / steps || host.monotonicMs() >= this.common.dueMs) {
      const byNode = new Map<NodeId, MemoryUse>();
      for (const group of this.replicas.keys())
        for (const replica of directory.groups.get(group)?.replicas ?? [])
          if (replica.genesis !== undefined)
            byNode.set(replica.node, addUse(byNode.get(replica.node) ?? noMemory, this.useOf(group, replica.node)));
      this.common = { own, dueMs: host.monotonicMs() + electionTimeoutMs / 4, byNode };
    }
    return this.common.byNode.get(node) ?? noMemory;
  }
}

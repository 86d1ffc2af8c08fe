import type { ConsensusError } from '@quorate/interface';
import { textOf } from '@quorate/runtime/internal';
import { joinCallbacks, partitionName } from '@quorate/groups/internal';
import type { GroupId, NodeContext, NodeId, SpaceRecord, Until } from '@quorate/groups/assembly';
import { notApplied } from '../errors.ts';
import type { Done } from '../errors.ts';
import { compareKeys, endOfKeys } from '../keys.ts';
import type { Mark } from './pin.ts';
import type { PinId, PinReply, PinRequest } from './pin-store.ts';
import { askNode } from './relay.ts';

/** A pin, and the node that holds it. */
export interface HeldPin extends PinId {
  readonly holder: NodeId;
  readonly mark: Mark;
}

/** The pins of a space that have keys, in the order of those. */
export interface PinnedSpace {
  readonly space: SpaceRecord;
  readonly pins: readonly HeldPin[];
}

/** A round has met a locked partition, or else keys that were changing or on their way to another partition. */
export interface Unrest {
  readonly locked: GroupId | undefined;
}

/** One round of a snapshot. */
export interface Round extends Until, Omit<PinRequest, 'group' | 'timeoutMs'> {
  /** The node that has last pinned each partition for this snapshot. */
  readonly holders: Map<GroupId, NodeId>;
  /** Collects every node that has been asked. */
  readonly asked: Set<NodeId>;
}

/** A replica gets so many election timeouts to answer before the next is asked, and more once all have had their turn. */
export const answerTimeouts = 2;

/** Pins all partitions of some spaces, and compares the results. */
export class Rounds {
  private readonly node: NodeContext;

  constructor(node: NodeContext) {
    this.node = node;
  }

  /** Ends once every partition has answered or failed. If the spaces are not at rest, it passes on why. */
  run(spaces: readonly SpaceRecord[], round: Round, done: Done<readonly PinnedSpace[] | Unrest>): void {
    const { directory } = this.node;
    const found = spaces.map((space) => ({ space, pins: [] as HeldPin[] }));
    const targets = new Set<GroupId>();
    let failure: ConsensusError | undefined;
    let locked: GroupId | undefined;
    const visit = (pins: HeldPin[], group: GroupId, next: () => void): void =>
      this.pin(group, round, (error, reply) => {
        failure ??= error;
        if (reply === 'locked') locked ??= group;
        if (reply === undefined || reply === 'locked') return next();
        const { mark, holder, next: neighbor } = reply;
        if (mark.start < mark.end) pins.push({ snapshot: round.snapshot, group, round: reply.round, holder, mark });
        // The target of a split is asked only once it has been given keys, because until then it may have no quorum.
        return neighbor !== undefined && targets.delete(neighbor) ? visit(pins, neighbor, next) : next();
      });
    const visits = found.flatMap(({ space, pins }) =>
      directory.partitionsOf(space.id).flatMap(({ id, partition }) => {
        if (partition.splitFrom === undefined) return (next: () => void): void => visit(pins, id, next);
        targets.add(id);
        return [];
      }),
    );
    joinCallbacks(visits, () => {
      for (const { pins } of found) pins.sort((a, b) => compareKeys(a.mark.start, b.mark.start));
      if (failure !== undefined) done(failure);
      else if (locked !== undefined) done(undefined, { locked });
      else done(undefined, found.every(({ pins }) => this.coversAll(pins)) ? found : { locked: undefined });
    });
  }

  /** True if no range of `later` has changed since `earlier`. */
  agree(earlier: readonly PinnedSpace[], later: readonly PinnedSpace[]): boolean {
    const marks = new Map(earlier.flatMap(({ pins }) => pins.map(({ group, mark }) => [group, JSON.stringify(mark)] as const)));
    return later.every(({ pins }) => pins.every(({ group, mark }) => marks.get(group) === JSON.stringify(mark)));
  }

  /** A gap also reveals a partition that this node does not know yet. */
  private coversAll(pins: readonly HeldPin[]): boolean {
    return pins.at(-1)?.mark.end === endOfKeys && pins.every(({ mark }, i) => mark.start === (pins[i - 1]?.mark.end ?? ''));
  }

  /** Tries one replica after the other. It passes on undefined if the directory has no such partition, as after a merge. */
  private pin(group: GroupId, round: Round, done: Done<PinReply & ('locked' | { readonly holder: NodeId })>, tries = 0): void {
    const { host, directory, electionTimeoutMs } = this.node;
    if (!directory.groups.has(group)) return done(undefined, undefined);
    const failed = (why: string): void => {
      const retryMs = host.monotonicMs() + electionTimeoutMs / 40;
      if (retryMs < round.deadlineMs && round.isCanceled?.() !== true)
        return void host.at(retryMs, () => this.pin(group, round, done, tries + 1));
      const text = `no replica of ${partitionName(group)} answered in time: ${why.replace(/\.$/u, '')}. See its health in ${this.node.terms.groupList}.`;
      return done(notApplied('E_UNAVAILABLE', text));
    };
    const candidates = this.candidatesFor(group, round.holders.get(group));
    const to = candidates[tries % candidates.length];
    if (to === undefined) return failed('none is on a node that can be reached');
    const turns = 1 + Math.floor(tries / candidates.length);
    const timeoutMs = Math.min(round.deadlineMs - host.monotonicMs(), turns * answerTimeouts * electionTimeoutMs);
    const { snapshot, waitsForLocks } = round;
    // The replica gives up a little earlier, so that a lock is not taken for a missing quorum.
    const body: PinRequest = { snapshot, group, round: round.round, waitsForLocks, timeoutMs: 0.9 * timeoutMs };
    round.asked.add(to);
    return askNode<PinReply>(this.node, { to, name: 'pin', body, timeoutMs }, (error, reply = 'locked') => {
      if (error !== undefined) return failed(textOf(error));
      round.holders.set(group, to);
      return done(undefined, reply === 'locked' ? reply : { ...reply, holder: to });
    });
  }

  /** This node's own replica is preferred, because its pin is read without the network, and cannot be lost with another node. */
  private candidatesFor(id: GroupId, lastHolder: NodeId | undefined): NodeId[] {
    const { directory, network, replicas, router, self } = this.node;
    const group = directory.groups.get(id);
    const isReachable = (node: NodeId | undefined): node is NodeId => node === self || (node !== undefined && network.isUp(node));
    const own = isReachable(replicas.of(id)?.leaderNode) ? self : undefined;
    const all = [lastHolder, own, group && router.nodeFor(group), ...(group?.replicas.map(({ node }) => node) ?? [])];
    return [...new Set(all.filter(isReachable))];
  }
}

import { ConsensusError } from '@quorate/interface';
import type { Command } from '../directory/commands.ts';
import { catchUp, propose } from '../directory/propose.ts';
import type { GroupRecord } from '../directory/records.ts';
import type { GroupId } from '../identifiers.ts';
import { joinCallbacks } from '../node/join-callbacks.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { Placement } from '../placement/placement.ts';
import { roomProblem, votersProblem } from '../placement/placer/voters-problem.ts';
import { describeFull, placementProblem, unknownRegionProblem } from '../placement/requirements.ts';
import { groupNamed, isUp, members, nodeNamed, nodesSeenBy, refusal } from './lookups.ts';
import type { Finished, Until, Waits } from './waits.ts';

/** The nodes between which one replica is to move, by name. */
export interface ReplicaMove {
  readonly from: string;
  readonly to: string;
}

/** The calls that create, change and drop groups, in callback form. Their arguments must be valid; `AdminCalls` describes them. */
export class GroupAdmin {
  private readonly context: ControlContext;
  private readonly waits: Waits;
  /** When this node's copy of the directory was first known to be current. */
  private currentSinceMs: number | undefined;

  constructor(context: ControlContext, waits: Waits) {
    this.context = context;
    this.waits = waits;
    context.requests.serve<number, null>('catch-up', (ordinal, reply) => {
      const { directory, host, electionTimeoutMs } = context;
      const lags = (): ConsensusError => refusal('E_TIMEOUT', 'the directory lags.');
      const until = { deadlineMs: host.monotonicMs() + 4 * electionTimeoutMs };
      waits.add(
        until,
        () => (directory.ordinal >= ordinal ? undefined : lags),
        (error) => reply(error ?? null),
      );
    });
  }

  create(group: Pick<GroupRecord, 'name' | 'machine' | 'placement'>, until: Until, done: Finished): void {
    const { directory, directoryReplica, host, electionTimeoutMs } = this.context;
    const { name, machine, placement } = group;
    const isKnown = (): boolean => directory.named(name)?.machine === machine && directory.named(name)?.replicas.length !== 0;
    const submit = (): void =>
      propose(directoryReplica, { do: 'create', name, machine, placement }, until.deadlineMs, (error, id) =>
        error === undefined ? this.awaitPlaced(id, until, done) : done(error),
      );
    // A program that creates its groups at every start must also start while the directory has no quorum.
    const deadlineMs = isKnown() ? Math.min(until.deadlineMs, host.monotonicMs() + 2 * electionTimeoutMs) : until.deadlineMs;
    catchUp(directoryReplica, deadlineMs, (error) => {
      if (isKnown()) done(undefined);
      else if (error !== undefined) done(error);
      else if (directory.named(name) === undefined) this.whenPlaceable(group, until, done, submit);
      else submit();
    });
  }

  drop(name: string, until: Until, done: Finished): void {
    const { directory, requests } = this.context;
    const awaitNodes = (): void => {
      const { ordinal } = directory;
      const lagging: string[] = [];
      const asks = members(this.context).map((node) => (next: () => void) => {
        requests.ask(node.id, 'catch-up', ordinal, until.deadlineMs, (error) => {
          if (error?.code === 'E_TIMEOUT' || error?.code === 'E_OVERLOADED') lagging.push(node.name);
          next();
        });
      });
      joinCallbacks(asks, () => {
        const text = `the group has been dropped, but ${lagging.join(', ')} may not know that yet. Check their connection to the directory's leader.`;
        done(lagging.length === 0 ? undefined : new ConsensusError('E_TIMEOUT', text, 'unknown'));
      });
    };
    this.withGroup(name, until, done, ({ id }) => this.submit({ do: 'drop', group: id }, until, done, awaitNodes));
  }

  setPlacement(name: string, placement: Placement, until: Until, done: Finished): void {
    this.withGroup(name, until, done, ({ id, machine }) =>
      this.whenMet({ machine, placement }, until, done, () =>
        this.submit({ do: 'setPlacement', group: id, placement }, until, done, () => done(undefined)),
      ),
    );
  }

  move(name: string, move: ReplicaMove, until: Until, done: Finished): void {
    const { directory } = this.context;
    const whenSettled = (id: GroupId, outcome: 'unknown' | 'not-applied', next: (group: GroupRecord) => void): void => {
      const text = `${outcome === 'unknown' ? 'the move' : 'an earlier move'} is still in progress, and continues in the background. Call listGroups to follow it.`;
      const obstacle = (): ConsensusError => new ConsensusError('E_TIMEOUT', text, outcome);
      this.waits.add(
        until,
        () => directory.groups.get(id)?.goal && obstacle,
        (error) => {
          const group = directory.groups.get(id);
          if (error === undefined && group !== undefined) next(group);
          else done(error ?? gone());
        },
      );
    };
    const begin = (group: GroupRecord): void => {
      const command = this.moveCommand(group, move);
      if (command instanceof ConsensusError) return done(command);
      const retry: Finished = (error) =>
        directory.groups.get(group.id)?.revision === group.revision || error?.code !== 'E_CHANGE_IN_PROGRESS'
          ? done(error)
          : this.move(name, move, until, done);
      return this.submit(command, until, retry, () =>
        whenSettled(group.id, 'unknown', ({ replicas }) => {
          const text = `the move was given up, because a node died or a replica failed. Call listGroups, and try again.`;
          const hasMoved = replicas.some(({ node }) => command.add.includes(node));
          done(hasMoved ? undefined : new ConsensusError('E_UNAVAILABLE', text, 'unknown'));
        }),
      );
    };
    const isReady = (): boolean =>
      [...directory.nodes.values()].some((node) => node.name === move.to && isUp(this.context, node.id)) ||
      nodeNamed(this.context, move.to) instanceof ConsensusError;
    this.withGroup(name, until, done, ({ id }) =>
      this.waits.briefly(until, isReady, done, () => whenSettled(id, 'not-applied', begin)),
    );
  }

  private moveCommand(group: GroupRecord, move: ReplicaMove): Extract<Command, { do: 'move' }> | ConsensusError {
    const { context } = this;
    const [from, to] = [nodeNamed(context, move.from), nodeNamed(context, move.to)];
    if (typeof from !== 'number') return from;
    if (typeof to !== 'number') return to;
    const kept = group.replicas.filter(({ node }) => node !== from);
    if (kept.length === group.replicas.length)
      return refusal('E_USAGE', `${move.from} has no replica of this group. Call listGroups to see which nodes have one.`);
    if (group.replicas.some(({ node }) => node === to))
      return refusal('E_USAGE', `${move.to} has a replica of this group already. Choose another node.`);
    if (!isUp(context, to)) return refusal('E_UNAVAILABLE', `${move.to} is down. Start it, or choose another node.`);
    if (context.directory.nodes.get(to)?.isFull === true)
      return forFullNodes(refusal('E_PLACEMENT', describeFull([{ name: move.to }])));
    const chosen = [...kept.map(({ node }) => node), to];
    const problem = votersProblem(group, chosen, nodesSeenBy(context), context.options.core.votersNeeded, context.terms);
    if (problem !== undefined) return refusal('E_PLACEMENT', problem);
    return {
      do: 'move',
      group: group.id,
      revision: group.revision,
      keep: kept.map(({ member }) => member),
      add: [to],
      pin: true,
    };
  }

  private withGroup(name: string, until: Until, fail: Finished, next: (group: GroupRecord) => void): void {
    catchUp(this.context.directoryReplica, until.deadlineMs, (error) => {
      const group = error ?? groupNamed(this.context, name);
      if (group instanceof ConsensusError) fail(group);
      else if (until.isCanceled?.() === true) fail(refusal('E_ABORTED', 'the caller stopped waiting.'));
      else next(group);
    });
  }

  private submit(command: Command, { deadlineMs }: Until, fail: Finished, next: () => void): void {
    propose(this.context.directoryReplica, command, deadlineMs, (error) => (error === undefined ? next() : fail(error)));
  }

  /** Calls `next` if a new group can be placed: the nodes can meet its placement, and do so without those that are full. */
  whenPlaceable(group: Pick<GroupRecord, 'machine' | 'placement'>, until: Until, fail: Finished, next: () => void): void {
    this.whenMet(group, until, fail, () => {
      const problem = this.roomProblem(group);
      if (problem === undefined) next();
      else fail(forFullNodes(refusal('E_PLACEMENT', problem)));
    });
  }

  private roomProblem(group: Pick<GroupRecord, 'machine' | 'placement'>): string | undefined {
    return roomProblem(group, nodesSeenBy(this.context), this.context.options.core.votersNeeded);
  }

  /**
   * Calls `next` if the nodes can meet a placement. Nodes that have never started are waited for: briefly if the others suffice, so that the
   * first groups are spread over all, and otherwise until the deadline.
   */
  whenMet(
    { machine, placement }: Pick<GroupRecord, 'machine' | 'placement'>,
    until: Until,
    fail: Finished,
    next: () => void,
  ): void {
    const { directory, host, options, terms, electionTimeoutMs } = this.context;
    const problemOf = (asked: Placement): string | undefined =>
      placementProblem(asked, machine, directory.nodes.values(), options.core.votersNeeded, terms) ??
      unknownRegionProblem(asked, [...directory.nodes.values()], terms);
    const briefMs = Math.min(until.deadlineMs, (this.currentSinceMs ??= host.monotonicMs()) + 2 * electionTimeoutMs);
    const obstacle = (): (() => ConsensusError) | undefined => {
      const all = members(this.context);
      const absent = all.filter(({ id }) => !directory.nodes.has(id)).map(({ name, peerUrls }) => name || peerUrls.join());
      if (absent.length === 0) return undefined;
      // The default must not fall to one replica merely because a node is late.
      const problem = problemOf({ replicas: all.length >= 3 ? 3 : 1, ...placement });
      if (problem === undefined && host.monotonicMs() >= briefMs) return undefined;
      return () =>
        refusal('E_PLACEMENT', `${absent.join(', ')} did not start in time. Start or remove them: without them, ${problem}`);
    };
    this.waits.add(until, obstacle, (error) => {
      const problem = problemOf(placement);
      if (error === undefined && problem === undefined) next();
      else fail(error ?? refusal('E_PLACEMENT', problem ?? ''));
    });
  }

  private awaitPlaced(id: GroupId, until: Until, done: Finished): void {
    const { directory } = this.context;
    const obstacle = (): ConsensusError => {
      const down = nodesSeenBy(this.context).flatMap(({ name, liveness }) => (liveness === 'up' ? [] : name));
      const group = directory.groups.get(id);
      const lacksRoom = group && this.roomProblem(group);
      const cause = lacksRoom ?? (down.length > 0 && `these nodes are down: ${down.join(', ')}.`);
      const text = `the group has been recorded but not placed yet${cause === false ? '.' : `, because ${cause}`} It will be placed as soon as possible; call dropGroup to prevent that.`;
      const error = new ConsensusError(cause === false ? 'E_TIMEOUT' : 'E_PLACEMENT', text, 'unknown');
      return lacksRoom === undefined ? error : forFullNodes(error);
    };
    this.waits.add(
      until,
      () => (directory.groups.get(id)?.replicas.length === 0 ? obstacle : undefined),
      (error) => done(error ?? (directory.groups.has(id) ? undefined : gone())),
    );
  }
}

function gone(): ConsensusError {
  return new ConsensusError('E_NO_GROUP', 'the group has been dropped or replaced meanwhile.', 'unknown');
}

function forFullNodes(error: ConsensusError): ConsensusError {
  return Object.assign(error, { reason: 'full-nodes' } as const);
}

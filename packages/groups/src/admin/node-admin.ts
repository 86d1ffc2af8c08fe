import { ConsensusError } from '@quorate/interface';
import type { Config } from '@quorate/interface';
import type { MemberRequest } from '@quorate/replica';
import { predecessorOf } from '@quorate/replica/internal';
import type { Observations } from '../controller/observations.ts';
import { propose } from '../directory/propose.ts';
import type { GroupRecord } from '../directory/records.ts';
import type { NodeId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import { canHold, describeFull, placementProblem } from '../placement/requirements.ts';
import { hasLiveQuorum, isUp, members, nodeNamed, refusal, survey } from './lookups.ts';
import type { Finished, Until, Waits } from './waits.ts';

/** The calls that add, drain and remove nodes, in callback form. Their arguments must be valid; `AdminCalls` describes them. */
export class NodeAdmin {
  private readonly context: ControlContext;
  private readonly waits: Waits;

  constructor(context: ControlContext, waits: Waits) {
    this.context = context;
    this.waits = waits;
  }

  add(node: { readonly name: string; readonly peerUrls: readonly string[] }, until: Until, done: Finished): void {
    const isAdded = (config: Config): boolean =>
      config.members.some(({ name, peerUrls }) => name === node.name && peerUrls.join() === node.peerUrls.join());
    this.change({ do: 'add', ...node, learner: true }, isAdded, until, done);
  }

  drain(name: string, until: Until, done: Finished): void {
    const { directory, directoryReplica } = this.context;
    const awaitEmpty = (node: NodeId): void => {
      const wasUndone = (): boolean => directory.nodes.get(node)?.isDraining === false;
      const obstacle = (): ConsensusError => {
        const text = `${name} still has ${this.loadOf(node)}. The drain continues in the background; ${this.context.terms.followDrain} to end it.`;
        const full = [...directory.nodes.values()].filter(({ isFull, isDraining }) => isFull === true && !isDraining);
        return new ConsensusError('E_TIMEOUT', full.length === 0 ? text : `${text} ${describeFull(full)}`, 'unknown');
      };
      this.waits.add(
        until,
        () => (wasUndone() || this.loadOf(node) === undefined ? undefined : obstacle),
        (error) =>
          done(wasUndone() ? new ConsensusError('E_ABORTED', `undrain has ended the drain of ${name}.`, 'unknown') : error),
      );
    };
    const begin = (node: NodeId): void => {
      const problem = this.drainProblem(node);
      if (problem !== undefined) return done(refusal('E_PLACEMENT', `${name} cannot be drained: ${problem}`));
      return propose(directoryReplica, { do: 'drain', node, isDraining: true }, until.deadlineMs, (error) =>
        error === undefined ? awaitEmpty(node) : done(error),
      );
    };
    const isReady = (node: NodeId): boolean =>
      members(this.context).every(({ id }) => directory.nodes.has(id)) ||
      (directory.nodes.has(node) && this.drainProblem(node) === undefined);
    this.withNode(name, until, done, (node) =>
      this.waits.briefly(
        until,
        () => isReady(node),
        done,
        () => begin(node),
      ),
    );
  }

  undrain(name: string, until: Until, done: Finished): void {
    this.withNode(name, until, done, (node) =>
      propose(this.context.directoryReplica, { do: 'drain', node, isDraining: false }, until.deadlineMs, (error) => done(error)),
    );
  }

  /** The directory's leader deletes the node's record once its member is gone, whether or not this node is still there to ask for it. */
  remove(name: string, until: Until & { readonly force?: boolean }, done: Finished): void {
    const { context } = this;
    const { directory, self } = context;
    const obstacle = (): ConsensusError =>
      new ConsensusError('E_TIMEOUT', `${name} is being removed. ${this.context.terms.listNodes} to check.`, 'unknown');
    const removeEach = ([node, ...rest]: readonly NodeId[]): void => {
      if (node === undefined) return done(undefined);
      const isGone = (config: Config): boolean => config.members.every(({ id }) => id !== node);
      const next: Finished = (error) => (error === undefined ? removeEach(rest) : done(error));
      return this.change({ do: 'remove', id: node }, isGone, until, (error) => {
        if (error !== undefined || node === self) done(error);
        else this.waits.add(until, () => directory.nodes.get(node) && obstacle, next);
      });
    };
    this.withNode(name, until, done, (node) =>
      survey(context, until.deadlineMs, (seen) => {
        const isDrained = directory.nodes.get(node)?.isDraining !== false && this.replicasOn(node) === 0;
        if (!isDrained && (isUp(context, node) || seen.isReached(node)))
          return done(
            refusal('E_USAGE', `${name} is running and has not been drained. ${this.context.terms.drainFirst}, or stop it.`),
          );
        // A node in repair has two ids, and its replicas belong to the old one.
        const old = predecessorOf(context.directoryReplica.status().config, node);
        const ids = old === undefined ? [node] : [old, node];
        const problem = until.force === true ? undefined : this.removalProblem(ids, seen);
        return problem === undefined ? removeEach(ids) : done(refusal('E_NO_QUORUM', `${name} cannot be removed: ${problem}`));
      }),
    );
  }

  /** The directory changes its own voters whenever nodes come and go, which may supersede a request. The request is then repeated. */
  private change(request: MemberRequest, isDone: (config: Config) => boolean, until: Until, done: Finished): void {
    const { directoryReplica } = this.context;
    directoryReplica.changeMembers(request, until.deadlineMs, (error) => {
      if (error?.code !== 'E_CONFIG_ID') return done(error);
      return directoryReplica.changeMembers({ do: 'list' }, until.deadlineMs, (_failed, config) => {
        if (config === undefined) done(error);
        else if (isDone(config)) done(undefined);
        else this.change(request, isDone, until, done);
      });
    });
  }

  private withNode(name: string, until: Until, fail: Finished, next: (node: NodeId) => void): void {
    this.context.directoryReplica.changeMembers({ do: 'list' }, until.deadlineMs, (error) => {
      const node = error ?? nodeNamed(this.context, name);
      if (typeof node !== 'number') fail(node);
      else if (until.isCanceled?.() === true) fail(refusal('E_ABORTED', 'the caller stopped waiting.'));
      else next(node);
    });
  }

  private replicasOn(id: NodeId): number {
    let count = 0;
    for (const { replicas } of this.context.directory.groups.values()) if (replicas.some(({ node }) => node === id)) count++;
    return count;
  }

  /** Describes what a node has yet to give up, if anything. */
  private loadOf(node: NodeId): string | undefined {
    const replicas = this.replicasOn(node);
    if (replicas > 0) return replicas === 1 ? '1 replica' : `${replicas} replicas`;
    return this.context.directoryReplica.status().config.voters.includes(node) ? 'a vote in the directory' : undefined;
  }

  /** A node that is down may only be restarting, so its removal must not cost a group its quorum for good. */
  private removalProblem(ids: readonly NodeId[], seen: Observations): string | undefined {
    const { context } = this;
    const lost = [...context.directory.groups.values()].filter((record) => {
      const group = seen.groupOf(record);
      // A group without a leader may be stuck at either end of its move.
      const ends = group.leader === undefined ? (['joining', 'leaving'] as const) : (['joining'] as const);
      const voterSets = ends.map((absent) => group.replicas.filter(({ change }) => change !== absent));
      return (
        record.seeding === undefined &&
        voterSets.some((voters) => voters.some(({ node }) => ids.includes(node)) && !hasLiveQuorum(context, voters, ids))
      );
    });
    if (lost.length === 0) return undefined;
    const names = lost
      .slice(0, 3)
      .map((group) => this.describe(group))
      .join(', ');
    const more = lost.length > 3 ? ` and ${lost.length - 3} more` : '';
    return `these groups have no running quorum without it, and might never have one again: ${names}${more}. Start the nodes that are down, and drain this one. If its data is lost, ${this.context.terms.forceRemoval}`;
  }

  /** A partition's own name does not tell an operator what it holds. */
  private describe({ name, partition }: GroupRecord): string {
    const space = partition && this.context.directory.spaces.get(partition.space);
    return (
      JSON.stringify(name) + (space === undefined ? '' : ` of the ${this.context.terms.space} ${JSON.stringify(space.name)}`)
    );
  }

  private drainProblem(id: NodeId): string | undefined {
    const { directory, options } = this.context;
    const nodes = [...directory.nodes.values()].map((node) => (node.id === id ? { ...node, isDraining: true } : node));
    if (!nodes.some((node) => canHold(node, {}, undefined))) return 'no other node could hold the directory. Add a node first.';
    const checked = new Set<string>();
    for (const group of directory.groups.values()) {
      const { machine, placement, replicas, goal } = group;
      if (!replicas.some(({ node }) => node === id)) continue;
      // A drain must not cost a group its redundancy merely because its placement leaves the number of replicas open.
      const asked = { replicas: (goal ?? replicas).length >= 3 ? 3 : 1, ...placement } as const;
      const key = JSON.stringify([machine, asked]);
      const problem = checked.has(key)
        ? undefined
        : placementProblem(asked, machine, nodes, options.core.votersNeeded, this.context.terms);
      if (problem !== undefined) return `for the group ${this.describe(group)}, ${problem}`;
      checked.add(key);
    }
    return undefined;
  }
}

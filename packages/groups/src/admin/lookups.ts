import { ConsensusError } from '@quorate/interface';
import type { ConsensusErrorCode, MemberInfo } from '@quorate/interface';
import { quorumSize } from '@quorate/runtime/internal';
import { Observations, placerNodes } from '../controller/observations.ts';
import type { Report } from '../controller/reporter.ts';
import { isPartitionName } from '../directory/partition-names.ts';
import type { GroupRecord } from '../directory/records.ts';
import { partitionOnly } from '../directory/refusals.ts';
import type { NodeId } from '../identifiers.ts';
import { joinCallbacks } from '../node/join-callbacks.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { PlacerNode, PlacerReplica } from '../placement/placer/view.ts';

/** Returns the error of a call that has changed nothing. */
export function refusal(code: ConsensusErrorCode, text: string): ConsensusError {
  return new ConsensusError(code, text, 'not-applied');
}

export function groupNamed({ directory }: ControlContext, name: string): GroupRecord | ConsensusError {
  return (
    directory.named(name) ??
    refusal('E_NO_GROUP', `there is no group ${JSON.stringify(name)}. Call listGroups to see which exist.`)
  );
}

/** Returns a group for a call that would break the transactions of a partition. */
export function plainGroupNamed(context: ControlContext, name: string): GroupRecord | ConsensusError {
  return isPartitionName(name) ? refusal(partitionOnly.code, partitionOnly.text) : groupNamed(context, name);
}

/**
 * False for a group that has no health yet: one that is being restored, or the new half of a split that waits for room. That half owns no
 * key, because the old partition serves them all until it is placed.
 */
export function isListed({ seeding, partition, replicas }: GroupRecord): boolean {
  return seeding === undefined && (partition?.splitFrom === undefined || replicas.length > 0);
}

/** Returns the members of the directory, which include the nodes that have never announced themselves. */
export function members({ directoryReplica }: ControlContext): readonly MemberInfo[] {
  return directoryReplica.status().config.members;
}

export function nodeNamed(context: ControlContext, name: string): NodeId | ConsensusError {
  const all = members(context);
  // A node that is being removed may share its name with the one that replaces it.
  const named = all.filter((member) => member.name === name);
  const found = named.find(({ becomes }) => becomes?.leaves !== true) ?? named[0];
  const names = all.map((member) => member.name).toSorted();
  return found?.id ?? refusal('E_NOT_MEMBER', `there is no node ${JSON.stringify(name)}. The nodes are ${names.join(', ')}.`);
}

export function isUp({ self, network }: ControlContext, node: NodeId): boolean {
  return node === self || network.isUp(node);
}

/** True if the voters that a survey has found running, and that are not on the nodes `without`, are a quorum. */
export function hasLiveQuorum(context: ControlContext, voters: readonly PlacerReplica[], without: readonly NodeId[]): boolean {
  const live = voters.filter(({ node, isFailed }) => isFailed === false && context.directory.nodes.has(node));
  return live.filter(({ node }) => !without.includes(node)).length >= quorumSize(context.options.core, voters.length);
}

/** Describes the nodes for the placer, as this node sees them. */
export function nodesSeenBy(context: ControlContext): PlacerNode[] {
  return placerNodes(context.directory.nodes, (node) => (isUp(context, node) ? 'up' : 'down'));
}

/** Asks every reachable node for a full report. It needs no quorum, and leaves out the nodes that do not answer in time. */
export function survey(context: ControlContext, deadlineMs: number, done: (observations: Observations) => void): void {
  const { requests, host, electionTimeoutMs } = context;
  const observations = new Observations();
  const untilMs = Math.min(deadlineMs, host.monotonicMs() + 2 * electionTimeoutMs);
  const ask = (node: NodeId, next: () => void): void =>
    requests.ask<Report>(node, 'status', null, untilMs, (_error, report) => {
      if (report !== undefined) observations.take(node, report);
      next();
    });
  joinCallbacks(
    members(context).map((member) => (next) => ask(member.id, next)),
    () => done(observations),
  );
}

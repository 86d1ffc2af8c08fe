import type { Refusal, RepairCheck } from '@quorate/replica/internal';
import { hasLiveQuorum, members, survey } from '../admin/lookups.ts';
import type { Observations } from '../controller/observations.ts';
import type { GroupRecord } from '../directory/records.ts';
import type { NodeId } from '../identifiers.ts';
import type { ControlContext } from './control-context.ts';

/** Returns what self-repair must know about the groups of a node. `contextOf` returns undefined until the node has started. */
export function repairCheck(contextOf: () => ControlContext | undefined): RepairCheck {
  const check: RepairCheck = (...given) => repairProblem(contextOf(), ...given);
  return Object.assign(check, { isHealed: () => isHealed(contextOf()) });
}

/**
 * True while a node in memory has rejoined after a restart, but groups still count on its lost replicas. Restarting the next node would then
 * cost them their quorum.
 */
export function isRejoining(context: ControlContext): boolean {
  if (context.storage.isVolatile !== true) return false;
  return (context.directoryReplica.status().repairs?.own ?? 0) > 0 && !isHealed(context);
}

function isHealed(context: ControlContext | undefined): boolean {
  if (context === undefined) return false;
  const staying = new Set(members(context).flatMap(({ id, becomes }) => (becomes?.leaves === true ? [] : id)));
  return [...context.directory.groups.values()].every(({ replicas }) => replicas.every(({ node }) => staying.has(node)));
}

/**
 * Calls `done` with the reason why a damaged node must not be replaced now, if there is one. All its replicas go with it, so each of their
 * groups must be working without it. This node's copy of the directory must be current.
 */
function repairProblem(context: ControlContext | undefined, node: NodeId, done: (refusal: Refusal | undefined) => void): void {
  if (context === undefined) return done({ code: 'E_NOT_READY', text: 'this node is starting.' });
  const { directory, host, electionTimeoutMs } = context;
  // The new id would not be draining, and would be given replicas again.
  if (directory.nodes.get(node)?.isDraining === true)
    return done({ code: 'E_PLACEMENT', text: 'the node is draining. Remove it, or end the drain.' });
  return survey(context, host.monotonicMs() + electionTimeoutMs, (seen) => {
    if (seen.isReached(node))
      return done({ code: 'E_NOT_READY', text: 'the node is still connected. If it runs twice, stop one process.' });
    const needy = [...directory.groups.values()].filter(
      (group) =>
        group.seeding === undefined &&
        group.replicas.some((one) => one.node === node) &&
        !worksWithout(context, seen, group, node),
    );
    if (needy.length === 0) return done(undefined);
    const names = needy.slice(0, 3).map(({ name }) => JSON.stringify(name));
    const more = needy.length > 3 ? ` and ${needy.length - 3} more` : '';
    const text = `these groups have no working quorum without the node: ${names.join(', ')}${more}. Start the nodes that are down. A group that has no other replica must be dropped, and restored from a backup.`;
    return done({ code: 'E_NO_QUORUM', text });
  });
}

/** A group in the middle of a move may have either set of voters, so both must have a quorum. */
function worksWithout(context: ControlContext, seen: Observations, group: GroupRecord, damaged: NodeId): boolean {
  const { leader, replicas } = seen.groupOf(group);
  const hasQuorumWithout = (change: string): boolean =>
    hasLiveQuorum(
      context,
      replicas.filter((replica) => replica.change !== change),
      [damaged],
    );
  return leader !== undefined && hasQuorumWithout('joining') && hasQuorumWithout('leaving');
}

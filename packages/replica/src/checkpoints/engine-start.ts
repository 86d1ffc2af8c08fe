import { failure, isCheckpointId, isFailure, lastOf, lostReplicaAdvice, sliceEntries } from '@quorate/interface';
import type { Failure, Identity, Index, MemberId, Recovered, StateMachine } from '@quorate/interface';
import { adviceFor } from '@quorate/runtime/internal';
import type { Audience } from '@quorate/runtime/internal';
import { upgradeAdvice } from '../apply/machine-problems.ts';
import { decodeHead } from './checkpoint-head.ts';

/** The replicas of a node have no disk id of their own, so their identity has the node's too. */
export type EngineOwner = Identity & { readonly nodeDiskId?: string | undefined };

/** What an engine is compared with at a start. */
export interface StoredLog {
  readonly identity: EngineOwner;
  readonly isOnNode: boolean;
  readonly stateMachine: Pick<StateMachine, 'name' | 'version'>;
  readonly recovered: Recovered;
  readonly sequence: number | undefined;
  /** True if the snapshot store has the marked snapshot. */
  readonly hasFile: boolean;
  readonly audience?: Audience | undefined;
}

/** The head of a checkpoint that a start continues from. */
export type StartingHead = Exclude<ReturnType<typeof decodeHead>, string>;

function pairAdvice({ audience }: StoredLog): string {
  const advice = adviceFor(audience);
  return `Use the data directory and the engine's data that were written together. For a new cluster, move the engine's data away. For a member that has lost its directory, do that too, and replace it: ${advice.replaceMember}, then ${advice.startEmpty}.`;
}

/** Returns `DurableContext.key`. */
export function engineKey(member: MemberId, isOnNode: boolean): string {
  return isOnNode ? `r${member}` : 'member';
}

/** It leaves out the cluster id, which a forced new cluster changes. */
export function ownerOf({ nodeDiskId, diskId, member }: EngineOwner): string {
  return `${nodeDiskId ?? diskId}/${member}`;
}

function lostState(code: string, fact: string, { isOnNode, audience }: StoredLog): Failure {
  const ofMember = `${adviceFor(audience).lostData} Copy or delete the engine's data together with the directory.`;
  return failure(code, { fact, advice: isOnNode ? lostReplicaAdvice : ofMember }, 65);
}

/**
 * Decides what a start does with the result of `DurableState.open`. It returns the head to continue from, undefined if the state comes from
 * the marked snapshot or the whole log, or the reason to refuse. No engine is used unless the journal continues it.
 */
export function engineStart(
  found: Uint8Array | 'empty' | 'unknown' | Failure,
  log: StoredLog,
): StartingHead | undefined | Failure {
  if (isFailure(found)) return found;
  const { recovered, identity, stateMachine } = log;
  const engine = `the engine of the state machine ${stateMachine.name}`;
  if (found === 'unknown')
    return failure(
      'E_SERVICE',
      `${engine} holds data that no member has written. ${adviceFor(log.isOnNode ? 'node' : log.audience).moveEngineData}.`,
      78,
    );
  const head = found === 'empty' ? undefined : decodeHead(found);
  if (head === 'damaged') return lostState('E_DATA_DAMAGED', `${engine} has a corrupt checkpoint.`, log);
  if (head === 'newer') return failure('E_VERSION', `${engine} was written by a newer release. Upgrade this member.`, 65);
  const refusal = head && refusalOf(head, log, engine);
  if (refusal !== undefined) return refusal;
  const marked = recovered.snapshot;
  if (head !== undefined && head.index >= (marked?.index ?? 0)) return head;
  if (marked === undefined || log.hasFile || !isCheckpointId(marked.id, identity.member)) return undefined;
  const has = head === undefined ? 'is empty' : `ends at entry ${head.index}`;
  const text = `${engine} ${has}, but the log continues after entry ${marked.index}. Check the path of the engine's data, and that its volume is mounted.`;
  // A wrong mount looks the same, so self-repair needs its opt-in. A node replaces a single replica whatever the code.
  // `E_MEMBER_WIPED` would make a repair distrust the stored identity, which keeps it from crossing into another history.
  return lostState(log.isOnNode ? 'E_DATA_DAMAGED' : 'E_DATA_OLD', text, log);
}

function refusalOf(head: StartingHead, log: StoredLog, engine: string): Failure | undefined {
  const { identity, stateMachine, recovered, sequence = Number.POSITIVE_INFINITY } = log;
  if (head.stateMachine !== stateMachine.name)
    return failure('E_SERVICE', `${engine} holds the state of ${head.stateMachine}. ${pairAdvice(log)}`, 78);
  if (head.owner !== ownerOf(identity))
    return failure('E_MEMBER_ID', `${engine} belongs to another data directory. ${pairAdvice(log)}`, 78);
  if (head.state.version > stateMachine.version)
    return failure('E_VERSION', `${engine} needs version ${head.state.version}${upgradeAdvice(stateMachine)}`, 65);
  if (head.incarnation < identity.incarnation && head.sequence <= sequence && holdsUpTo(recovered, head.index)) return undefined;
  const text = `${engine} has applied entry ${head.index}, and is newer than the data directory.`;
  return lostState('E_DATA_OLD', text, log);
}

/** True if no entry between the stored commit index and `index` is missing. */
function holdsUpTo({ commit, runs }: Recovered, index: Index): boolean {
  let held = commit;
  for (const { from, to } of runs) if (from <= held + 1) held = Math.max(held, to);
  return held >= index;
}

/**
 * Counts the entries up to a checkpoint as committed, because the stored commit index lags. They were applied, so they are committed and
 * durable here. Otherwise the core would treat applied entries as replaceable.
 */
export function committedUpTo(recovered: Recovered, index: Index): Recovered {
  if (index <= recovered.commit) return recovered;
  const tail = recovered.tail
    .filter((batch) => lastOf(batch) > index)
    .map((batch) => sliceEntries(batch, Math.max(batch.first, index + 1), lastOf(batch)));
  return { ...recovered, commit: index, tail };
}

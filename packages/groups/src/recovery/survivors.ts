import { ConsensusError, decodeConfig, isFailure, lastOf, payloadOf } from '@quorate/interface';
import type { Config, EntryBatch, Index, MemberId } from '@quorate/interface';
import { barrierRequest } from '@quorate/replica/internal';
import { nodeNamed, refusal } from '../admin/lookups.ts';
import type { GroupRecord } from '../directory/records.ts';
import type { GroupId, NodeId } from '../identifiers.ts';
import { joinCallbacks } from '../node/join-callbacks.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { HostedReplica } from '../replicas/hosted-replica.ts';

/** A running replica of a group, as it describes itself. */
export interface Survivor {
  readonly node: NodeId;
  readonly member: MemberId;
  readonly config: Config;
  /** The configuration that its core uses. It is older than `config` if only a peer has said that that one is committed. */
  readonly active: Config;
  /** The configurations in its log beyond `applied`. They may have been committed, so an election needs their quorums too. */
  readonly pending: readonly Config[];
  readonly applied: Index;
  /** The round of its last entry, and `applied` plus the number of entries that it has beyond that. */
  readonly round: number;
  readonly held: Index;
  /** True if a quorum has just confirmed a read. */
  readonly hasQuorum: boolean;
}

/** The replicas of a group that answered. */
export interface Census {
  readonly survivors: readonly Survivor[];
  /** True if a node that is up has yet to start its replica. */
  readonly isIncomplete: boolean;
}

interface Question {
  readonly group: GroupId;
  /** If false, `pending`, `round`, `held` and `hasQuorum` are not determined. */
  readonly isThorough: boolean;
}

type Answer = Survivor | 'starting' | 'gone';

const readBytes = 1024 * 1024;

/** Asks all nodes of a group about their replicas. It needs no quorum of the group or of the directory. */
export function takeCensus(
  context: ControlContext,
  group: GroupRecord,
  isThorough: boolean,
  done: (census: Census) => void,
): void {
  const { requests, host, electionTimeoutMs } = context;
  const nodes = new Set(group.replicas.flatMap(({ node, genesis }) => (genesis === undefined ? [] : node)));
  const deadlineMs = host.monotonicMs() + 4 * electionTimeoutMs;
  const survivors: Survivor[] = [];
  let isIncomplete = nodes.size === 0;
  const ask = (node: NodeId) => (next: () => void) =>
    requests.ask<Answer>(node, 'census', { group: group.id, isThorough } satisfies Question, deadlineMs, (error, answer) => {
      // A node that is merely slow must not be taken for lost.
      if (answer === 'starting' || (error !== undefined && context.network.isUp(node))) isIncomplete = true;
      else if (typeof answer === 'object') survivors.push(answer);
      next();
    });
  joinCallbacks([...nodes].map(ask), () => done({ survivors, isIncomplete }));
}

/** Returns the survivor on the node that has this name. */
export function survivorOn(context: ControlContext, { survivors }: Census, name: string): Survivor | ConsensusError {
  const node = nodeNamed(context, name);
  if (node instanceof ConsensusError) return node;
  const text = `${name} has no running replica of this group. Call listGroups to see which nodes have one.`;
  return survivors.find((survivor) => survivor.node === node) ?? refusal('E_UNAVAILABLE', text);
}

/** Answers the questions of {@link takeCensus}. */
export function serveCensus(context: ControlContext): void {
  const { requests, replicas, host, electionTimeoutMs, self } = context;
  requests.serve<Question, Answer>('census', ({ group, isThorough }, reply) => {
    const hosted = replicas.of(group);
    if (hosted?.replica === undefined) {
      const newest = replicas.wanted(group);
      return reply(newest === undefined || newest.mayStart || newest.state === 'starting' ? 'starting' : 'gone');
    }
    const { replica, member } = hosted;
    const { config, core, applied, leader, role } = replica.status();
    const known = {
      node: self,
      member,
      config,
      active: core?.config ?? config,
      pending: [],
      applied,
      round: 0,
      held: applied,
      hasQuorum: false,
    };
    if (!isThorough) return reply(known);
    const describeLog = (): void =>
      readLogAfter(hosted, applied, (tail) => {
        if (tail instanceof ConsensusError) return reply(tail.code === 'E_COMPACTED' ? 'starting' : 'gone');
        const held = tail.reduce((sum, { count }) => sum + count, applied);
        const pending = tail.flatMap((batch) => (batch.kind === 'config' && decodeConfig(payloadOf(batch, batch.first))) || []);
        return readLogAfter(hosted, Math.max(0, held - 1), (end) => {
          const last = end instanceof ConsensusError ? undefined : end.at(-1);
          reply({ ...known, pending, held, round: (last ?? role)?.epoch.round ?? 0 });
        });
      });
    if (leader === undefined) return describeLog();
    const deadlineMs = host.monotonicMs() + 2 * electionTimeoutMs;
    // The capture of a state on disk would take a checkpoint, and fails behind a backup although there is a quorum.
    if (hosted.machine?.durable !== undefined)
      return replica.query(barrierRequest, 'linearizable', deadlineMs, (error) =>
        error === undefined ? reply({ ...known, hasQuorum: true }) : describeLog(),
      );
    return replica.capture('linearizable', deadlineMs, (_error, state) => {
      state?.close();
      return state === undefined ? describeLog() : reply({ ...known, hasQuorum: true });
    });
  });
}

/** Reads all entries after an index from the journal of a running replica. They may have holes. */
export function readLogAfter(
  { storage, replica }: HostedReplica,
  index: Index,
  done: (entries: readonly EntryBatch[] | ConsensusError) => void,
): void {
  const to = replica?.status().core?.last ?? 0;
  const entries: EntryBatch[] = [];
  const readFrom = (from: Index): void => {
    if (from > to || storage === undefined) return done(entries);
    return storage.journal.read({ from, to }, readBytes, (found) => {
      if (found === 'compacted') return done(refusal('E_COMPACTED', 'the replica is still catching up. Try again.'));
      if (isFailure(found))
        return done(refusal('E_UNAVAILABLE', `the replica's log cannot be read (${found.code}). Use another one.`));
      const last = found.at(-1);
      entries.push(...found);
      return last === undefined ? done(entries) : readFrom(lastOf(last) + 1);
    });
  };
  readFrom(index + 1);
}

import { ConsensusError, isFailure } from '@quorate/interface';
import type { Config, EntryBatch, MemberId } from '@quorate/interface';
import { quorumSize } from '@quorate/runtime/internal';
import type { CapturedState, CaptureDone } from '@quorate/replica';
import { plainGroupNamed, refusal } from '../admin/lookups.ts';
import type { Until } from '../admin/waits.ts';
import { catchUp } from '../directory/propose.ts';
import type { GroupId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { Seeding } from './seeding.ts';
import { readLogAfter, survivorOn, takeCensus } from './survivors.ts';
import type { Census, Survivor } from './survivors.ts';

/** The result of `reviveGroup`. */
export interface RevivedGroup {
  /** The name of the node whose replica the group continues from. */
  readonly from: string;
  /** The number of commands that this replica had applied. */
  readonly applied: number;
  /** The number of further commands in its log. They take effect, although their callers may have got an error. */
  readonly unconfirmed: number;
  /** Says what may have been lost. The survivor's node also logs it. */
  readonly warning: string;
}

type Revived = (error: ConsensusError | undefined, result: RevivedGroup | undefined) => void;

interface Order {
  readonly group: GroupId;
  readonly member: MemberId;
  readonly timeoutMs: number;
}

const chunkBytes = 64 * 1024;

/** Replaces a group that has lost its majority with a new one, which starts from the state and the log of one survivor. */
export class Revival {
  private readonly context: ControlContext;
  private readonly seeding: Seeding;

  constructor(context: ControlContext, seeding: Seeding) {
    this.context = context;
    this.seeding = seeding;
    context.requests.serve<Order, RevivedGroup>('revive', (order, reply) => this.continueFrom(order, reply));
  }

  /** The deadline limits the wait for the directory and the survivors, but not the copying of the state. */
  revive(name: string, from: string | undefined, until: Until, done: Revived): void {
    const { context } = this;
    const { directoryReplica, requests, host, electionTimeoutMs } = context;
    catchUp(directoryReplica, until.deadlineMs, (error) => {
      const group = error === undefined ? plainGroupNamed(context, name) : withoutDirectory(error);
      if (group instanceof ConsensusError) return done(group, undefined);
      return takeCensus(context, group, true, (census) => {
        const now = host.monotonicMs();
        if (until.isCanceled?.() === true) return done(refusal('E_ABORTED', 'the caller stopped waiting.'), undefined);
        const survivor = this.choose(census, from);
        if (survivor instanceof ConsensusError) {
          const retryMs = now + electionTimeoutMs / 10;
          if (survivor.code !== 'E_NOT_READY' || retryMs >= until.deadlineMs) return done(survivor, undefined);
          return void host.at(retryMs, () => this.revive(name, from, until, done));
        }
        const timeoutMs = Math.min(Math.max(until.deadlineMs - now, electionTimeoutMs), Number.MAX_SAFE_INTEGER);
        const order: Order = { group: group.id, member: survivor.member, timeoutMs };
        return requests.ask<RevivedGroup>(survivor.node, 'revive', order, Number.POSITIVE_INFINITY, (failed, result) =>
          done(failed, result),
        );
      });
    });
  }

  private choose(census: Census, from: string | undefined): Survivor | ConsensusError {
    const { survivors } = census;
    const hasQuorum = ({ voters, next }: Config): boolean =>
      survivors.filter(({ member }) => voters.includes(member)).length >= quorumSize(this.context.options.core, voters.length) &&
      (next === undefined || hasQuorum(next));
    const [newest] = survivors.toSorted((a, b) => b.config.id - a.config.id);
    const later = survivors.flatMap(({ pending }) => pending).filter(({ id }) => id > (newest?.config.id ?? 0));
    const active = survivors
      .map((survivor) => survivor.active)
      .toSorted((a, b) => b.id - a.id)
      .slice(0, 1);
    const canElect = newest !== undefined && [newest.config, ...active, ...later].every(hasQuorum);
    if (canElect || survivors.some((survivor) => survivor.hasQuorum)) return working();
    if (census.isIncomplete)
      return refusal('E_NOT_READY', "some of the group's replicas are starting or do not answer. Try again.");
    if (from !== undefined) return survivorOn(this.context, census, from);
    if (newest === undefined)
      return refusal(
        'E_UNAVAILABLE',
        'no replica of the group is running. Start one of its nodes, or drop the group and restore a backup.',
      );
    if (!survivors.some(({ member, config }) => [...config.voters, ...(config.next?.voters ?? [])].includes(member)))
      return refusal(
        'E_NOT_CAUGHT_UP',
        'only a replica that was still joining is running, and it may lack most of the data. Restore a backup, or name its node in the option "from".',
      );
    // As in an election, the last entry of the latest round wins, but never over entries that are known to be committed.
    const committed = Math.max(...survivors.map(({ applied }) => applied));
    const complete = survivors.filter(({ held }) => held >= committed);
    return complete.toSorted((a, b) => b.round - a.round || b.held - a.held || b.applied - a.applied)[0] ?? newest;
  }

  /** Runs on the survivor's node. The old replica keeps running until the new group has replaced it, so a failure changes nothing. */
  private continueFrom({ group: id, member, timeoutMs }: Order, reply: (result: RevivedGroup | ConsensusError) => void): void {
    const { directory, replicas, host, options } = this.context;
    const [group, hosted] = [directory.groups.get(id), replicas.of(id)];
    const replica = hosted?.member === member ? hosted.replica : undefined;
    if (group === undefined || hosted === undefined || replica === undefined) return reply(replaced());
    const { name, machine, placement } = group;
    const captured: CaptureDone = (error, state) => {
      if (state === undefined) return reply(error ?? replaced());
      const { tenure: lastTenure, tokenOffset, core, leader: lastLeader } = replica.status();
      // A checkpoint arrives later than it was taken, when the replica may have applied the beginning of another tenure.
      const { version, versionInForce, ordinal, clusterMs, commandIds, tenure = lastTenure } = state;
      const finish = (result: RevivedGroup | ConsensusError): void => {
        state.close();
        reply(result);
      };
      const objection = (): ConsensusError | undefined => {
        const now = replica.status();
        if (!directory.groups.has(id)) return replaced();
        return (now.core?.commit ?? 0) > (core?.last ?? 0) || (lastLeader === undefined && now.leader !== undefined)
          ? working()
          : undefined;
      };
      return readLogAfter(hosted, state.index, (entries) => {
        if (entries instanceof ConsensusError) return finish(entries);
        const initial = {
          version,
          versionInForce,
          ordinal,
          clusterMs,
          tenure,
          tokenOffset,
          commandIds,
          entries,
          state: chunksOf(state),
        };
        const recovery = { cause: 'force', wallMs: host.wallMs() } as const;
        return this.seeding.run(
          { group: { name, machine, placement }, initial, recovery, replaces: id, timeoutMs, objection },
          (failed) => {
            if (isFailure(failed))
              return finish(
                refusal('E_UNAVAILABLE', `${options.name} could not copy its replica: ${failed.code}: ${failed.text}`),
              );
            if (failed !== undefined) return finish(failed.code === 'E_GROUP_EXISTS' ? replaced() : failed);
            const result = resultOf(options.name, ordinal, entries);
            this.context.log('warn', result.warning, name);
            return finish(result);
          },
        );
      });
    };
    // A new voter counts as joining until a quorum has confirmed it, which can no longer happen.
    return replica.capture('local', host.monotonicMs() + timeoutMs, captured, true);
  }
}

function resultOf(from: string, applied: number, entries: readonly EntryBatch[]): RevivedGroup {
  const unconfirmed = entries.reduce((sum, { kind, count }) => (kind === 'command' ? sum + count : sum), 0);
  const warning =
    `the group was revived from its replica on ${from}, with ${applied} applied and ${unconfirmed} unconfirmed commands. ` +
    'Acknowledged commands that had not reached this replica are lost, as is whatever the old majority accepts while it is cut off. ' +
    'The old replicas are deleted when their nodes return to this cluster. After forceNewCluster they cannot: empty those directories.';
  return { from, applied, unconfirmed, warning };
}

function* chunksOf(state: CapturedState): Generator<Uint8Array, void> {
  for (let chunk = state.next(chunkBytes); chunk !== undefined; chunk = state.next(chunkBytes)) yield chunk;
}

function working(): ConsensusError {
  return refusal(
    'E_USAGE',
    'the group has a quorum, so it needs no revival, which could only lose data. Lost replicas are replaced after healAfterMs, or at once after removeNode.',
  );
}

function replaced(): ConsensusError {
  return refusal(
    'E_CHANGE_IN_PROGRESS',
    'the group was dropped or revived meanwhile, or the survivor has stopped. Call listGroups to see its state.',
  );
}

function withoutDirectory(error: ConsensusError): ConsensusError {
  if (error.code !== 'E_TIMEOUT' && error.code !== 'E_NO_LEADER') return error;
  return refusal(
    error.code,
    'a revival needs a quorum of the directory. If that is lost for good, first reopen one node with the option "forceNewCluster".',
  );
}

import { ConsensusError } from '@quorate/interface';
import type { Consistency } from '@quorate/interface';
import { scaledWaitMs, textOf } from '@quorate/runtime/internal';
import type { CapturedState } from '@quorate/replica';
import { takeChunk } from '@quorate/replica/internal';
import { plainGroupNamed, refusal } from '../admin/lookups.ts';
import { catchUp } from '../directory/propose.ts';
import type { GroupRecord } from '../directory/records.ts';
import type { GroupId, NodeId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import { chunksAhead } from './chunks-ahead.ts';
import { survivorOn, takeCensus } from './survivors.ts';

/** What a backup records besides the state. */
export interface GroupBackupInfo extends Pick<CapturedState, 'version' | 'versionInForce' | 'ordinal' | 'clusterMs'> {
  /** The `name` of the state machine. */
  readonly stateMachine: string;
  readonly clusterId: string;
  readonly wallMs: number;
  /** How far fencing tokens had jumped in earlier recoveries. Absent if they had not. */
  readonly tokenOffset?: number;
  /** The size of the command ids, which precede the state machine's snapshot. Absent if no command had an id. */
  readonly idBytes?: number;
}

/** A point-in-time view of a group's state, which some node retains until `close`. */
export interface GroupBackup {
  readonly info: GroupBackupInfo;
  /** Fetches the next chunk of the ids and the state machine's snapshot, or undefined at its end. Wait for it before the next call. */
  next(done: (error: ConsensusError | undefined, chunk: Uint8Array | undefined) => void): void;
  close(): void;
}

/** Which group to back up, and from where. */
export interface BackupRequest {
  readonly name: string;
  readonly consistency: Consistency;
  /** The name of the node to read from. Default: this one if it can, and for `local` the one that has applied the most. */
  readonly from?: string | undefined;
}

type Opened = (error: ConsensusError | undefined, backup: GroupBackup | undefined) => void;

interface CaptureRequest {
  readonly group: GroupId;
  readonly consistency: Consistency;
  readonly timeoutMs: number;
  /** Absent up to Preview 8, whose nodes would take the ids for the state. */
  readonly takesIds?: true;
}

interface Session {
  readonly reader: NodeId;
  readonly state: CapturedState;
  /** The command ids that have not been read yet. */
  readonly ids: Uint8Array[];
  timer: { cancel(): void } | undefined;
}

const chunkBytes = 512 * 1024;
/** An open backup keeps a version of the state alive, so a node serves few, and ends those that nobody reads. */
const maxSessions = 16;
const idleMs = 90_000;

/** Streams the state of any group to this node, and that of this node's replicas to others. */
export class Backups {
  private readonly context: ControlContext;
  private readonly sessions = new Map<number, Session>();
  private lastId = 0;
  private isStopped = false;

  constructor(context: ControlContext) {
    const { requests, network } = context;
    this.context = context;
    requests.serve<CaptureRequest, unknown>('backup-open', (body, reply, from) => this.capture(body, from, reply));
    // The reader names the incarnation, because ids begin anew after a restart.
    const own = ([incarnation, id]: readonly [number, number]): number => (incarnation === context.incarnation ? id : 0);
    requests.serve<[number, number], null>('backup-next', (key, reply) => {
      const chunk = this.read(own(key));
      return chunk instanceof ConsensusError ? reply(chunk) : reply(null, chunk);
    });
    requests.serve<[number, number], null>('backup-close', (key, reply) => {
      this.end(own(key));
      reply(null);
    });
    network.watch((node, isUp) => {
      for (const [id, { reader }] of this.sessions) if (reader === node && !isUp) this.end(id);
    });
  }

  /** Begins a backup. It needs the directory only if this node does not know the group yet. */
  open(request: BackupRequest, deadlineMs: number, done: Opened, isConfirmed = false): void {
    const { context } = this;
    const { host, directoryReplica, electionTimeoutMs } = context;
    const group = plainGroupNamed(context, request.name);
    if (this.isStopped) return done(stopped(), undefined);
    if (group instanceof ConsensusError && isConfirmed) return done(group, undefined);
    if (group instanceof ConsensusError)
      return catchUp(directoryReplica, deadlineMs, (error) =>
        error ? done(error, undefined) : this.open(request, deadlineMs, done, true),
      );
    return this.openOnce(group, request, deadlineMs, (error, backup) => {
      const retryMs = host.monotonicMs() + electionTimeoutMs / 10;
      const isTransient = ['E_NOT_READY', 'E_STOPPED', 'E_LINK_LOST', 'E_OVERLOADED'].includes(error?.code ?? '');
      if (isTransient && retryMs < deadlineMs) host.at(retryMs, () => this.open(request, deadlineMs, done, isConfirmed));
      else done(error, backup);
    });
  }

  stop(): void {
    this.isStopped = true;
    for (const id of this.sessions.keys()) this.end(id);
  }

  private openOnce(group: GroupRecord, { consistency, from }: BackupRequest, deadlineMs: number, done: Opened): void {
    const { context } = this;
    const { requests, host, self, electionTimeoutMs } = context;
    takeCensus(context, group, false, (census) => {
      const ranked = census.survivors.toSorted(
        (a, b) => b.applied - a.applied || Number(b.node === self) - Number(a.node === self),
      );
      const own =
        consistency === 'local'
          ? undefined
          : ranked.find(({ node, member, config }) => node === self && config.voters.includes(member));
      const source = from === undefined ? (own ?? ranked[0]) : survivorOn(context, census, from);
      const isFound = source !== undefined && !(source instanceof ConsensusError);
      // A replica that is starting may be the only one, or the one with the most.
      if (census.isIncomplete && (!isFound || (consistency === 'local' && from === undefined)))
        return done(refusal('E_NOT_READY', "some of the group's replicas are starting or do not answer. Try again."), undefined);
      if (!isFound)
        return done(source ?? refusal('E_UNAVAILABLE', 'no replica of the group is running. Start one of its nodes.'), undefined);
      const body: CaptureRequest = {
        takesIds: true,
        group: group.id,
        consistency,
        timeoutMs: Math.min(deadlineMs - host.monotonicMs(), Number.MAX_SAFE_INTEGER),
      };
      type Reply = { readonly key: [number, number]; readonly info: GroupBackupInfo };
      return requests.ask<Reply>(source.node, 'backup-open', body, deadlineMs + electionTimeoutMs, (error, reply) => {
        if (reply === undefined) return done(error, undefined);
        const ask = (name: string, then: Parameters<typeof requests.ask>[4]): void =>
          this.isStopped
            ? then(stopped(), undefined, new Uint8Array(0))
            : requests.ask(source.node, name, reply.key, host.monotonicMs() + scaledWaitMs(idleMs, electionTimeoutMs), then);
        return done(undefined, {
          info: reply.info,
          next: chunksAhead(context, chunkBytes, (got) =>
            ask('backup-next', (failed, _reply, chunk) =>
              got(failed && interrupted(failed), chunk.length > 0 ? chunk : undefined),
            ),
          ),
          // If this request is lost, the session ends with its connection or its timer.
          close: () => ask('backup-close', () => undefined),
        });
      });
    });
  }

  private capture(
    { group, consistency, timeoutMs, takesIds }: CaptureRequest,
    reader: NodeId,
    reply: (result: unknown) => void,
  ): void {
    const { replicas, host, clusterId, incarnation } = this.context;
    const { replica, machine } = replicas.of(group) ?? {};
    if (replica === undefined || machine === undefined)
      return reply(refusal('E_NOT_READY', 'the replica has stopped. Try again.'));
    if (this.sessions.size >= maxSessions) return reply(overloaded());
    return replica.capture(consistency, host.monotonicMs() + timeoutMs, (error, state) => {
      if (state === undefined)
        return reply(error?.code === 'E_TIMEOUT' || error?.code === 'E_NO_LEADER' ? noQuorum(error) : error);
      if (this.isStopped || this.sessions.size >= maxSessions) {
        state.close();
        return reply(this.isStopped ? stopped() : overloaded());
      }
      const id = ++this.lastId;
      const ids = [...((takesIds && state.commandIds) ?? [])];
      this.keep(id, { reader, state, ids, timer: undefined });
      const { version, versionInForce, ordinal, clusterMs } = state;
      const { tokenOffset } = replica.status();
      const owner = { stateMachine: machine.name, clusterId: `${clusterId}/${group}`, wallMs: host.wallMs() };
      return reply({
        key: [incarnation, id],
        info: {
          ...owner,
          version,
          versionInForce,
          ordinal,
          clusterMs,
          ...(tokenOffset !== undefined && { tokenOffset }),
          ...(ids.length > 0 && { idBytes: ids.reduce((sum, { length }) => sum + length, 0) }),
        } satisfies GroupBackupInfo,
      });
    });
  }

  /** Returns the next bytes of a session, which are empty at the end. */
  private read(id: number): Uint8Array | ConsensusError {
    const session = this.sessions.get(id);
    if (session === undefined) return refusal('E_ABORTED', 'the serving node has ended it.');
    this.keep(id, session);
    const chunk = new Uint8Array(chunkBytes);
    let filled = 0;
    try {
      while (filled < chunkBytes) {
        const bytes = takeChunk(session.ids, chunkBytes - filled) ?? session.state.next(chunkBytes - filled);
        if (bytes === undefined) break;
        chunk.set(bytes, filled);
        filled += bytes.length;
      }
    } catch (error) {
      this.end(id);
      if (error instanceof ConsensusError) return error;
      throw error;
    }
    return chunk.subarray(0, filled);
  }

  private keep(id: number, session: Session): void {
    const { host, electionTimeoutMs } = this.context;
    session.timer?.cancel();
    session.timer = host.at(host.monotonicMs() + scaledWaitMs(idleMs, electionTimeoutMs), () => this.end(id));
    this.sessions.set(id, session);
  }

  private end(id: number): void {
    const session = this.sessions.get(id);
    this.sessions.delete(id);
    session?.timer?.cancel();
    session?.state.close();
  }
}

function stopped(): ConsensusError {
  return refusal('E_STOPPED', 'this node has stopped. Ask another node.');
}

function overloaded(): ConsensusError {
  return refusal('E_OVERLOADED', `a node serves at most ${maxSessions} backups at a time. Take fewer at once.`);
}

function noQuorum({ code }: ConsensusError): ConsensusError {
  return refusal(
    code,
    'no quorum of the group answered in time. If it has lost its majority, take the backup with the consistency "local".',
  );
}

function interrupted(error: ConsensusError): ConsensusError {
  return refusal(error.code, `the backup was interrupted, so take another one. The cause: ${textOf(error)}`);
}

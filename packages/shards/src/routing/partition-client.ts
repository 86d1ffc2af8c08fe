import { ConsensusError } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import { partitionName } from '@quorate/groups/internal';
import type { GroupId, NodeContext, Until } from '@quorate/groups/assembly';
import { gaveUp, stopped } from '../errors.ts';
import { encodeLogEntry } from '../format/commands.ts';
import type { Command } from '../format/commands.ts';
import type { TransactionId } from '../format/fields.ts';
import { encodeQuery } from '../format/queries.ts';
import type { Query } from '../format/queries.ts';
import { decodeReply } from '../format/replies.ts';
import type { Blocked, Reply } from '../format/replies.ts';

/** The reply of a partition, or why there is none. A group that has been dropped replies `shut`. */
export type Answer = Reply | { readonly is: 'error'; readonly error: ConsensusError };

/** The body of the request `partition-wait`, whose bytes are a query. The reply is true if the key has stalled, and its bytes are the query's reply, if any. */
export interface WaitRequest {
  readonly group: GroupId;
  /** The query must not be answered from a state before this command. */
  readonly ordinal: number;
  readonly timeoutMs: number;
}

/** So many transactions to forget travel with one command. */
const maxForgotten = 256;
const noIds: readonly TransactionId[] = [];

/** Sends commands and queries to partitions, and waits there for keys that are blocked. */
export class PartitionClient {
  /** Once this is true, nothing is repeated. */
  isStopped = false;
  private readonly node: NodeContext;
  private readonly toForget = new Map<GroupId, TransactionId[]>();
  private readonly alarm: Alarm;

  constructor(node: NodeContext) {
    this.node = node;
    this.alarm = new Alarm(node.host, () => this.flush());
  }

  /** Sends a command, which takes effect at most once. */
  submit(group: GroupId, command: Command, deadlineMs: number, done: (answer: Answer) => void): void {
    const queued = this.toForget.get(group);
    const entry = encodeLogEntry({ command, forget: queued?.splice(0, maxForgotten) ?? noIds });
    if (queued?.length === 0) this.toForget.delete(group);
    this.node.router.submit(partitionName(group), undefined, entry, deadlineMs, (error, reply) => done(answerOf(error, reply)));
  }

  /** Sends a command that may be applied more than once, and repeats it after each error until the deadline. */
  insist(group: GroupId, command: Command, deadlineMs: number, done: (answer: Answer) => void): void {
    this.submit(group, command, deadlineMs, (answer) => {
      const retryMs = this.backoffEnd();
      if (answer.is !== 'error' || this.isStopped || retryMs >= deadlineMs) done(answer);
      else this.node.host.at(retryMs, () => this.insist(group, command, deadlineMs, done));
    });
  }

  /** Reads a partition, and waits while the query is blocked. A read of several keys waits only once, and may then answer `blocked`. */
  read(group: GroupId, query: Query, until: Until, done: (answer: Answer) => void): void {
    const consistency = 'isLocal' in query && query.isLocal ? 'local' : 'linearizable';
    const take = (answer: Answer): void => {
      if (answer.is !== 'blocked') return done(answer);
      return this.wait(group, answer, query, until, (later) => {
        if (later.is === 'blocked' && (query.ask !== 'get' || query.keys.length === 1)) this.read(group, query, until, done);
        else done(later);
      });
    };
    this.node.router.query(partitionName(group), undefined, encodeQuery(query), consistency, until.deadlineMs, (error, reply) =>
      take(answerOf(error, reply)),
    );
  }

  /**
   * Lets a replica answer a query from the first state after `blocked` in which it can. If the blocked read was linearizable, so is this
   * answer. After a while it answers `blocked` again, because that replica may be cut off. `isStalled` then says that the key has
   * not been released once. It fails only if the call must end.
   */
  wait(group: GroupId, blocked: Blocked, query: Query, until: Until, done: (answer: Answer, isStalled: boolean) => void): void {
    const { host, requests, electionTimeoutMs } = this.node;
    const now = host.monotonicMs();
    const isOver = (): boolean => this.isStopped || until.isCanceled?.() === true || host.monotonicMs() + 1 >= until.deadlineMs;
    const finish = (answer: Answer, isStalled = false): void =>
      done(
        answer.is === 'blocked' && isOver()
          ? { is: 'error', error: this.isStopped ? stopped() : gaveUp(until, this.node) }
          : answer,
        isStalled,
      );
    const pause = (): void => void host.at(Math.min(this.backoffEnd(), until.deadlineMs), () => finish(blocked));
    const target = this.nodeToWaitAt(group, query);
    if (isOver()) return finish(blocked);
    if (target === undefined) return pause();
    const timeoutMs = Math.min(until.deadlineMs - now, electionTimeoutMs);
    const request: WaitRequest = { group, ordinal: blocked.ordinal, timeoutMs };
    return requests.ask<boolean>(
      target,
      'partition-wait',
      request,
      Math.min(until.deadlineMs, now + timeoutMs + electionTimeoutMs),
      (error, isStalled, bytes) => {
        const answer = error === undefined && bytes.length > 0 ? answerOf(undefined, bytes) : blocked;
        if (error === undefined) finish(answer, isStalled);
        else pause();
      },
      encodeQuery(query),
    );
  }

  /** Lets a partition forget a commit, with the next command or soon. If that is lost, the partition's leader sees to it. */
  forget(group: GroupId, id: TransactionId): void {
    const queued = this.toForget.get(group);
    if (queued === undefined) this.toForget.set(group, [id]);
    else queued.push(id);
    this.alarm.setIn(this.node.electionTimeoutMs / 4);
  }

  stop(): void {
    this.isStopped = true;
    this.alarm.stop();
  }

  private flush(): void {
    const deadlineMs = this.node.host.monotonicMs() + this.node.electionTimeoutMs;
    for (const group of this.toForget.keys())
      while (this.toForget.has(group)) this.submit(group, { do: 'nothing' }, deadlineMs, () => {});
  }

  /** A command waits at the leader, which learns first that a key is free. */
  private nodeToWaitAt(id: GroupId, query: Query): number | undefined {
    const { directory, replicas, router, self } = this.node;
    const own = replicas.of(id);
    if (query.ask !== 'probe' && own?.staysVoter === true && !router.isCutOff(own)) return self;
    const group = directory.groups.get(id);
    return group && router.nodeFor(group);
  }

  private backoffEnd(): number {
    return this.node.host.monotonicMs() + this.node.electionTimeoutMs / 40;
  }
}

function answerOf(error: ConsensusError | undefined, reply: Uint8Array | undefined): Answer {
  if (error !== undefined) return error.code === 'E_NO_GROUP' ? { is: 'shut' } : { is: 'error', error };
  try {
    return decodeReply(reply as Uint8Array);
  } catch (cause) {
    return { is: 'error', error: new ConsensusError('E_VERSION', `${(cause as Error).message}.`, 'unknown') };
  }
}

import { ConsensusError, decodeText, encodeText } from '@quorate/interface';
import { defaultReplicaLimits } from '@quorate/replica';
import type { PollHandler, Replica, ReplicaHooks } from '@quorate/replica';
import { wholeState } from '../state/plain-machine.ts';
import type { PlainEvent, PlainMachine } from '../state/plain-machine.ts';
import type { MemberChanges } from './member-changes.ts';
import { decodePoll, decodeQueryPoll, encodePollReply, isPoll, maxWaitMs, pageBytes } from './poll-messages.ts';
import type { Poll, PollReply } from './poll-messages.ts';
import type { Clock } from './waiting.ts';
import { WatchedAnswers } from './watched-answers.ts';

/** The parts of the member that a `PollServer` uses. */
interface PollParts {
  readonly replica: Replica;
  readonly hooks: ReplicaHooks;
  readonly changes: MemberChanges;
  readonly machine: PlainMachine<object>;
  readonly clock: Clock;
  /** The member's limit of that name, if it was given. */
  readonly clientBytes: number | undefined;
}

type EventPoll = Extract<Poll, { for: 'position' | 'events' }>;
type Answer = Parameters<Parameters<PollHandler['poll']>[1]>[0];

const nothing = new Uint8Array(0);
const malformed = new ConsensusError('E_USAGE', 'the poll is malformed.', 'not-applied');
const stopped = new ConsensusError('E_STOPPED', 'this member is stopping. Ask another member.', 'not-applied');
const noLeader = new ConsensusError('E_NO_LEADER', 'this member has no leader. Ask another member.', 'not-applied');

/** Serves `watch` and `events` of clients. A client that may read the whole state may use both, and any client may watch a query that it may read. */
export class PollServer implements PollHandler {
  readonly guardedAs: Uint8Array = wholeState;
  readonly isPoll: PollHandler['isPoll'] = isPoll;
  readonly #parts: PollParts;
  /** The watchers of the whole state are kept apart, so that their long pauses do not delay those of queries. */
  readonly #watched: Readonly<Record<'state' | 'query', WatchedAnswers>>;

  constructor(parts: PollParts) {
    this.#parts = parts;
    this.#watched = { state: new WatchedAnswers(parts), query: new WatchedAnswers(parts) };
  }

  queryOf(request: Uint8Array): Uint8Array | undefined {
    const poll = decodeQueryPoll(request);
    return poll && encodeText(poll.query);
  }

  poll(request: Uint8Array, done: (answer: Answer) => void, query: Uint8Array = wholeState): void {
    const poll = decodePoll(request);
    if (poll === undefined) done(malformed);
    else if (poll.for === 'position' || poll.for === 'events') void this.#hold(poll, done);
    else if (poll.withAnswer === true) void this.#read(poll, query, done);
    else void this.#watch(poll, query, done);
  }

  /** The report of an ordinary read has the index at which its reply was sent, which may be later than that of its state. */
  async #read({ waitMs }: Poll, query: Uint8Array, done: (answer: Answer) => void): Promise<void> {
    const { hooks, changes, machine, clock } = this.#parts;
    const error = await this.#catchUp(clock.monotonicMs() + Math.min(waitMs, maxWaitMs));
    const read = (): Answer => {
      try {
        return reply({ index: hooks.progress().index, log: changes.logName, answer: decodeText(machine.query(query)) ?? '' });
      } catch (thrown) {
        return new ConsensusError('E_STATE_MACHINE', `the state cannot be read: ${String(thrown)}`, 'not-applied');
      }
    };
    done(error ?? (await changes.slices.run(read)));
  }

  async #watch(poll: Exclude<Poll, EventPoll>, query: Uint8Array, done: (answer: Answer) => void): Promise<void> {
    const deadlineMs = this.#parts.clock.monotonicMs() + Math.min(poll.waitMs, maxWaitMs);
    const isChanged = await this.#watched[poll.for].differs(decodeText(query) ?? '', poll.hash, deadlineMs);
    done(isChanged ? reply({ isChanged }) : (this.#refusal() ?? reply({})));
  }

  async #hold(poll: EventPoll, done: (answer: Answer) => void): Promise<void> {
    const { clock } = this.#parts;
    const deadlineMs = clock.monotonicMs() + Math.min(poll.waitMs, maxWaitMs);
    const due = new AbortController();
    const timer = clock.at(deadlineMs, () => due.abort('due'));
    const answer = await this.#answer(poll, deadlineMs, due.signal);
    timer.cancel();
    done(answer);
  }

  async #answer(poll: EventPoll, deadlineMs: number, due: AbortSignal): Promise<Answer> {
    const { hooks, changes } = this.#parts;
    if (poll.for === 'position' || poll.after > hooks.progress().index) {
      const error = await this.#catchUp(deadlineMs);
      if (error !== undefined) return error;
      const { index } = hooks.progress();
      if (poll.for === 'position') return reply({ index, log: changes.logName });
      // The client has seen entries that the cluster does not have, so the cluster was restored from a backup.
      if (poll.after > index) return reply({ isGap: true });
    }
    const { log } = changes;
    while (poll.after >= log.floor && log.after(poll.after) === undefined) {
      if (changes.isStopped || due.aborted) return this.#refusal() ?? (() => this.#page(poll));
      await changes.emitted.wait(due);
    }
    return () => this.#page(poll);
  }

  /** A member that is stopping or cut off would never report a change, so it sends its clients to another member. */
  #refusal(): ConsensusError | undefined {
    if (this.#parts.changes.isStopped) return stopped;
    return this.#parts.hooks.progress().hasLeader ? undefined : noLeader;
  }

  /** The deadline of a poll is not its caller's, so the client must get an error after which it tries again. */
  #catchUp(deadlineMs: number): Promise<ConsensusError | undefined> {
    return new Promise((resolve) =>
      this.#parts.replica.query(nothing, 'linearizable', deadlineMs, (error) =>
        resolve(error?.code === 'E_TIMEOUT' ? noLeader : error),
      ),
    );
  }

  #page({ after, bytes: wanted = 0 }: Extract<Poll, { for: 'events' }>): Uint8Array {
    const { hooks, changes, clientBytes = defaultReplicaLimits.clientBytes } = this.#parts;
    if (after < changes.log.floor) return reply({ isGap: true })();
    const batches: string[] = [];
    let index = after;
    // A character of JSON takes up to three bytes, and a larger page must still fit into a response.
    const fits = (bytes: number, more: number): boolean =>
      bytes + more <= Math.min(bytes < pageBytes ? Infinity : wanted, clientBytes / 3);
    let batch = changes.log.after(index);
    for (let bytes = 0; batch !== undefined && (bytes === 0 || fits(bytes, batch.bytes)); batch = changes.log.after(index)) {
      index = batch.index;
      bytes += batch.bytes;
      batches.push(`[${index},[${batch.events.map((event) => (event as PlainEvent).json).join()}]]`);
    }
    const end = batch === undefined ? `"index":${hooks.progress().index}` : `"index":${index},"isFull":true`;
    return encodePollReply(`{${end},"log":"${changes.logName}","batches":[${batches.join()}]}`);
  }
}

function reply(fields: PollReply): () => Uint8Array {
  return () => encodePollReply(JSON.stringify(fields));
}

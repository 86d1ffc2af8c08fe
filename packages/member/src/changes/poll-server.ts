import { ConsensusError } from '@quorate/interface';
import type { Index } from '@quorate/interface';
import type { PollHandler, Replica, ReplicaHooks } from '@quorate/replica';
import { wholeState } from '../state/plain-machine.ts';
import type { PlainEvent, PlainMachine } from '../state/plain-machine.ts';
import type { MemberChanges } from './member-changes.ts';
import { decodePoll, encodePollReply, isPoll } from './poll-messages.ts';
import type { Poll, PollReply } from './poll-messages.ts';
import { Throttle } from './waiting.ts';
import type { Clock } from './waiting.ts';

/** The parts of the member that a `PollServer` uses. */
interface PollParts {
  readonly replica: Replica;
  readonly hooks: ReplicaHooks;
  readonly changes: MemberChanges;
  readonly machine: PlainMachine<object>;
  readonly clock: Clock;
}

type Answer = Parameters<Parameters<PollHandler['poll']>[1]>[0];

const maxWaitMs = 30_000;
/** A reply takes no further commands' events once it has this size. */
const pageBytes = 512 * 1024;
const nothing = new Uint8Array(0);
const malformed = new ConsensusError('E_USAGE', 'the poll is malformed.', 'not-applied');
const stopped = new ConsensusError('E_STOPPED', 'this member is stopping. Ask another member.', 'not-applied');
const noLeader = new ConsensusError('E_NO_LEADER', 'this member has no leader. Ask another member.', 'not-applied');

/** Serves `watch` and `events` of clients. A client that may read the whole state may use both. */
export class PollServer implements PollHandler {
  readonly guardedAs: Uint8Array = wholeState;
  readonly isPoll: PollHandler['isPoll'] = isPoll;
  readonly #parts: PollParts;
  readonly #throttle: Throttle;
  /** The hash of the state at a revision, which all clients share. It is undefined if the state is not plain data. */
  #hashed: { readonly revision: number; readonly hash: number | undefined } = { revision: -1, hash: undefined };

  constructor(parts: PollParts) {
    this.#parts = parts;
    this.#throttle = new Throttle(parts.clock);
  }

  poll(request: Uint8Array, done: (answer: Answer) => void): void {
    const poll = decodePoll(request);
    if (poll === undefined) done(malformed);
    else void this.#hold(poll, done);
  }

  async #hold(poll: Poll, done: (answer: Answer) => void): Promise<void> {
    const { clock } = this.#parts;
    const deadlineMs = clock.monotonicMs() + Math.min(poll.waitMs, maxWaitMs);
    const due = new AbortController();
    const timer = clock.at(deadlineMs, () => due.abort('due'));
    const answer = await this.#answer(poll, deadlineMs, due.signal);
    timer.cancel();
    done(answer);
  }

  async #answer(poll: Poll, deadlineMs: number, due: AbortSignal): Promise<Answer> {
    const { hooks, changes } = this.#parts;
    if (poll.for === 'state')
      return (await this.#differs(poll.hash, due)) ? reply({ isChanged: true }) : (this.#refusal() ?? reply({}));
    if (poll.for === 'position' || poll.after > hooks.progress().index) {
      const error = await this.#catchUp(deadlineMs);
      if (error !== undefined) return error;
      const { index } = hooks.progress();
      if (poll.for === 'position') return reply({ index });
      // The client has seen entries that the cluster does not have, so the cluster was restored from a backup.
      if (poll.after > index) return reply({ isGap: true });
    }
    const { log } = changes;
    while (poll.after >= log.floor && log.after(poll.after) === undefined) {
      if (changes.isStopped || due.aborted) return this.#refusal() ?? (() => this.#page(poll.after));
      await changes.emitted.wait(due);
    }
    return () => this.#page(poll.after);
  }

  /** A member that is stopping or cut off would never report a change, so it sends its clients to another member. */
  #refusal(): ConsensusError | undefined {
    if (this.#parts.changes.isStopped) return stopped;
    return this.#parts.hooks.progress().hasLeader ? undefined : noLeader;
  }

  #catchUp(deadlineMs: number): Promise<ConsensusError | undefined> {
    return new Promise((resolve) => this.#parts.replica.query(nothing, 'linearizable', deadlineMs, resolve));
  }

  /** Waits until the state's hash differs from the client's. Commands that change nothing therefore cause no transfer. */
  async #differs(hash: number, due: AbortSignal): Promise<boolean> {
    const { changes } = this.#parts;
    while (!due.aborted && !changes.isStopped) {
      if (this.#hashed.revision !== changes.revision) await this.#throttle.ready(due);
      if (due.aborted) break;
      if (this.#currentHash() !== hash) return true;
      await changes.changed.wait(due);
    }
    return false;
  }

  #currentHash(): number | undefined {
    const { changes, machine } = this.#parts;
    const { revision } = changes;
    if (this.#hashed.revision === revision) return this.#hashed.hash;
    try {
      this.#hashed = { revision, hash: this.#throttle.run(() => machine.stateHash?.()) };
    } catch {
      // The client then reads the state, and gets the error from that read.
      this.#hashed = { revision, hash: undefined };
    }
    return this.#hashed.hash;
  }

  #page(after: Index): Uint8Array {
    const { hooks, changes } = this.#parts;
    if (after < changes.log.floor) return reply({ isGap: true })();
    const batches: string[] = [];
    let index = after;
    for (let bytes = 0; bytes < pageBytes;) {
      const batch = changes.log.after(index);
      index = batch?.index ?? hooks.progress().index;
      if (batch === undefined) break;
      bytes += batch.bytes;
      batches.push(`[${index},[${batch.events.map((event) => (event as PlainEvent).json).join()}]]`);
    }
    return encodePollReply(`{"index":${index},"batches":[${batches.join()}]}`);
  }
}

function reply(fields: PollReply): () => Uint8Array {
  return () => encodePollReply(JSON.stringify(fields));
}

import { crc32, encodeText } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import type { MemberChanges } from './member-changes.ts';
import type { Clock } from './waiting.ts';

/** One request, with the hash of its answer at a revision. The hash is undefined if the request has failed. */
interface Watched {
  revision: number;
  hash: number | undefined;
  readonly polls: Set<{ readonly hash: number; readonly end: (isChanged: boolean) => void }>;
}

interface WatchParts {
  readonly changes: MemberChanges;
  readonly machine: Pick<StateMachine, 'query'>;
  readonly clock: Clock;
}

/** What a watcher that is told of a change costs in messages: the reply, its read and its next poll. */
const notificationMs = 0.5;
/** What a round costs in timers and promises. */
const roundMs = 0.2;
/** The pause after a round, as a multiple of its cost. Beyond `longMs`, the lower factor keeps watchers from waiting too long. */
const pauses = { factor: 9, longMs: 1000, longFactor: 4 } as const;
/** After so many commands between two rounds, watchers skip values anyway, and the pause is at least this long. */
const busy = { commands: 16, pauseMs: 100 } as const;
/** Up to this many requests of up to this length keep their hash between two polls, so that an idle state is not read again. */
const remembered = { requests: 1024, characters: 1024 } as const;

/**
 * Holds polls until the answer to their request differs from the one that they have. It answers each distinct request once per round,
 * and pauses between rounds, so that watchers leave most of the time to commands, however many they are.
 */
export class WatchedAnswers {
  readonly #parts: WatchParts;
  readonly #watched = new Map<string, Watched>();
  #polls = 0;
  /** The revision at the last round. */
  #revision: number | undefined;
  #notBeforeMs = Number.NEGATIVE_INFINITY;
  /** Interrupts the wait of the loop. It is undefined while no loop runs. */
  #wake: AbortController | undefined;
  #isPausing = false;

  constructor(parts: WatchParts) {
    this.#parts = parts;
  }

  /** Resolves with true once the CRC-32 of the answer is not `hash`, and with false at the deadline or when the member stops. */
  differs(request: string, hash: number, deadlineMs: number): Promise<boolean> {
    const watched: Watched = this.#watched.get(request) ?? { revision: -1, hash: undefined, polls: new Set() };
    this.#watched.set(request, watched);
    return new Promise((resolve) => {
      const end = (isChanged: boolean): void => {
        timer.cancel();
        watched.polls.delete(poll);
        const isKept = this.#watched.size <= remembered.requests && request.length <= remembered.characters;
        if (watched.polls.size === 0 && !isKept) this.#watched.delete(request);
        if (--this.#polls === 0) this.#wake?.abort('idle');
        resolve(isChanged);
      };
      const poll = { hash, end };
      const timer = this.#parts.clock.at(deadlineMs, () => end(false));
      watched.polls.add(poll);
      this.#polls += 1;
      const isCurrent = watched.revision === this.#parts.changes.revision && watched.hash === hash;
      if (this.#wake === undefined) void this.#loop();
      else if (!isCurrent && !this.#isPausing) this.#wake.abort('new');
    });
  }

  async #loop(): Promise<void> {
    const { changes, clock } = this.#parts;
    while (this.#polls > 0 && !changes.isStopped) {
      const wake = (this.#wake = new AbortController());
      const { revision } = changes;
      this.#isPausing = clock.monotonicMs() < this.#notBeforeMs;
      if (this.#isPausing) {
        const timer = clock.at(this.#notBeforeMs, () => wake.abort('due'));
        await changes.ended.wait(wake.signal);
        timer.cancel();
        continue;
      }
      await this.#round();
      if (revision === changes.revision && !changes.isStopped) await changes.changed.wait(wake.signal);
    }
    this.#wake = undefined;
    if (changes.isStopped) for (const { polls } of this.#watched.values()) for (const { end } of polls) end(false);
  }

  async #round(): Promise<void> {
    const { revision } = this.#parts.changes;
    const minPauseMs = revision - (this.#revision ?? revision) >= busy.commands ? busy.pauseMs : 0;
    this.#revision = revision;
    let costMs = roundMs;
    for (const request of Array.from(this.#watched.keys()))
      costMs += await this.#parts.changes.slices.run(() => this.#check(request));
    const pauseMs = Math.min(pauses.factor * costMs, Math.max(pauses.longMs, pauses.longFactor * costMs));
    this.#notBeforeMs = this.#parts.clock.monotonicMs() + Math.max(pauseMs, minPauseMs);
  }

  /** Ends the polls of a request whose answer differs. Returns the cost, including that of the reads which will follow. */
  #check(request: string): number {
    const { changes, clock, machine } = this.#parts;
    const watched = this.#watched.get(request);
    if (watched === undefined || changes.isStopped) return 0;
    const startMs = clock.monotonicMs();
    // An answer may depend on the time. A watcher that has read a newer answer would otherwise be told of a change in every round.
    if (watched.revision !== changes.revision || [...watched.polls].some(({ hash }) => hash !== watched.hash)) {
      watched.revision = changes.revision;
      if (watched.polls.size === 0) this.#watched.delete(request);
      else watched.hash = hashOf(machine, request);
    }
    const durationMs = clock.monotonicMs() - startMs;
    const outdated = [...watched.polls].filter(({ hash }) => hash !== watched.hash);
    for (const { end } of outdated) end(true);
    // Reads of the whole state share their work.
    const reads = request === 'state' ? Math.min(outdated.length, 1) : outdated.length;
    return (1 + reads) * durationMs + outdated.length * notificationMs;
  }
}

function hashOf(machine: WatchParts['machine'], request: string): number | undefined {
  try {
    return crc32(machine.query(encodeText(request)), 0);
  } catch {
    // The watcher then reads, and gets the error from that read.
    return undefined;
  }
}

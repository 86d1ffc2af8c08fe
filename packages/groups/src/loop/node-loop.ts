import type { Host } from '@quorate/interface';
import { CoarseTimers } from './coarse-timers.ts';

/** How long the loop runs replicas before it lets the event loop handle input. */
const sliceMs = 10;
/** While replicas are left waiting, the slice is as long as the input since the last one took, up to this. */
const maxSliceMs = 50;
/** The maximum number of flushes in one turn. It ends the turn if the clock stands still, as in the simulator. */
const maxFlushes = 4;

/** What a turn ends with. Both are called in every turn, so they must be cheap if nothing is queued. */
export interface Flushes {
  network(): void;
  journal(): void;
}

/**
 * Gives all replicas of a node one turn. It runs those that asked, in the order in which they asked, then flushes the network, and
 * then writes and syncs once for all. Sending comes before the sync, so that followers write in parallel with their leader.
 */
export class NodeLoop {
  /** The host for everything that runs on the node. Its `endOfTurn` joins this loop, and its distant timers are coarse. */
  readonly host: Host;
  readonly #outer: Host;
  readonly #flush: Flushes;
  /** The callbacks that wait for a turn. Those before `#next` have run. */
  #ready: (() => void)[] = [];
  #next = 0;
  /** True from the request for a turn until its end. */
  #isActive = false;
  #needsFlush = false;
  /** When the last slice ran out. Infinity if it did not. */
  #leftAtMs = Number.POSITIVE_INFINITY;

  constructor(host: Host, flush: Flushes) {
    const timers = new CoarseTimers(host);
    this.#outer = host;
    this.#flush = flush;
    this.host = {
      monotonicMs: () => host.monotonicMs(),
      wallMs: () => host.wallMs(),
      random: () => host.random(),
      endOfTurn: (run) => {
        this.#ready.push(run);
        this.#schedule();
      },
      at: (deadlineMs, run) => timers.at(deadlineMs, run),
      crc32: host.crc32,
      ...(host.cpuMs && { cpuMs: host.cpuMs.bind(host) }),
    };
    // The optional abilities of a host have symbols as keys.
    for (const key of Object.getOwnPropertySymbols(host)) Reflect.set(this.host, key, Reflect.get(host, key));
  }

  /** Asks for a turn that ends with both flushes. Within a turn, that is the current one. */
  request(): void {
    this.#needsFlush = true;
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isActive) return;
    this.#isActive = true;
    this.#outer.endOfTurn(this.#run);
  }

  readonly #run = (): void => {
    try {
      this.#turn();
    } finally {
      // An error must reach the process, but the remaining callbacks still have to run.
      this.#ready = this.#ready.slice(this.#next);
      this.#next = 0;
      this.#isActive = false;
      if (this.#needsFlush || this.#ready.length > 0) this.#schedule();
    }
  };

  #turn(): void {
    const now = this.#outer.monotonicMs();
    // A flood of input must not starve the replicas, which alone can complete what it asks for.
    const untilMs = now + Math.min(Math.max(now - this.#leftAtMs, sliceMs), maxSliceMs);
    this.#leftAtMs = Number.POSITIVE_INFINITY;
    let hasTime = this.#runReady(untilMs);
    for (let flushes = 1; ; flushes++) {
      const waiting = this.#ready.length;
      this.#needsFlush = false;
      this.#flush.network();
      this.#flush.journal();
      if (!hasTime || flushes === maxFlushes || (this.#ready.length === waiting && !this.#needsFlush)) return;
      // The sync completed inline. The replicas that waited for it send their acknowledgements in this turn. Those that asked again
      // before the sync wait for the next one, so that input comes first.
      const later = this.#ready.splice(this.#next, waiting - this.#next);
      try {
        hasTime = this.#runReady(untilMs);
      } finally {
        if (later.length > 0) {
          this.#ready = later.concat(this.#ready.slice(this.#next));
          this.#next = 0;
        }
      }
    }
  }

  /** Runs the callbacks that are waiting now, and at least one. Returns false if the time ran out. */
  #runReady(untilMs: number): boolean {
    const ready = this.#ready;
    for (const end = ready.length; this.#next < end;) {
      (ready[this.#next++] as () => void)();
      const now = this.#outer.monotonicMs();
      if (now < untilMs) continue;
      if (this.#next < end) this.#leftAtMs = now;
      return false;
    }
    return true;
  }
}

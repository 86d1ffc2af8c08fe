import type { Crc32, Transport } from '@quorate/interface';
import { createRandomSource } from './random-source.ts';
import type { RandomSource } from './random-source.ts';
import { Ledger } from './recording/ledger.ts';
import type { ReadCosts } from './recording/recording-machine.ts';
import { MemberClock } from './member-clock.ts';
import { SimNetwork } from './network/sim-network.ts';
import type { NetworkSetup } from './network/sim-network.ts';
import { SimProcess } from './process.ts';
import type { EventLoopModel } from './process.ts';
import { VirtualTime } from './scheduler.ts';

/** The settings of a `World`. The same settings give the same run, event by event. */
export interface WorldSetup {
  readonly seed: number;
  readonly crc32: Crc32;
  readonly loop: EventLoopModel;
  readonly network: Omit<NetworkSetup, 'scheduler' | 'chance' | 'crc32'>;
}

/** The process of a client, with its transport. */
export interface SimClientProcess {
  readonly process: SimProcess;
  readonly transport: Transport;
  readonly machine: number;
}

/**
 * A run with more events than this at a single instant is in a livelock, typically because a deadline is due but never handled.
 */
const maxEventsPerInstant = 20_000;

/** Machine numbers of clients are above those of all members. */
const firstClientMachine = 1000;

/** The environment of one simulation: virtual time, the random source, the network and the ledger. */
export class World {
  readonly time: VirtualTime = new VirtualTime();
  readonly chance: RandomSource;
  readonly network: SimNetwork;
  readonly ledger: Ledger;
  readonly crc32: Crc32;
  private readonly setup: WorldSetup;
  /** The simulated cost of reads. It is set only during a `large-reads` fault. */
  readCosts: ReadCosts | undefined;
  private processes = 0;
  private clients = 0;

  constructor(setup: WorldSetup) {
    this.setup = setup;
    this.chance = createRandomSource(setup.seed);
    this.ledger = new Ledger(() => this.time.nowMs);
    const { crc32 } = setup;
    this.crc32 = crc32;
    this.network = new SimNetwork({ crc32, scheduler: this.time, chance: this.chance, ...setup.network });
  }

  process(clock: MemberClock, crashed: (error: unknown) => void): SimProcess {
    const { loop: shape, crc32 } = this.setup;
    this.processes += 1;
    return new SimProcess({ scheduler: this.time, chance: this.chance, ordinal: this.processes, clock, shape, crc32, crashed });
  }

  /** Creates a client on a machine of its own. An exception there is a violation, because clients must not throw. */
  client(): SimClientProcess {
    this.clients += 1;
    const machine = firstClientMachine + this.clients;
    const clock = new MemberClock(this.time.nowMs, machine, 1_700_000_000_000);
    const process = this.process(clock, (error) => {
      const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
      this.ledger.violate('errors-answered', `client ${this.clients} threw: ${text}`);
    });
    return { process, machine, transport: this.network.transport(process, machine, undefined) };
  }

  /** Runs the simulation until `limitMs`. Stops early and returns false if an invariant is violated. */
  runUntil(limitMs: number): boolean {
    const { ledger, time } = this;
    let sinceMs = -1;
    let events = 0;
    while (ledger.violations.length === 0 && time.step(limitMs)) {
      if (time.nowMs !== sinceMs) {
        sinceMs = time.nowMs;
        events = 0;
      } else if (++events > maxEventsPerInstant)
        ledger.violate('progress', `livelock: more than ${maxEventsPerInstant} events ran without virtual time advancing`);
    }
    return ledger.violations.length === 0;
  }
}

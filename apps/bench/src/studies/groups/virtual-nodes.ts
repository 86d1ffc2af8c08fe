import { setImmediate } from 'node:timers/promises';
import { crc32 } from '@quorate/interface';
import type { CoreKind } from '@quorate/interface';
import { openNode } from '@quorate/shards';
import type { NodeOptions, ShardNode } from '@quorate/shards';
import { createMachines } from '@quorate/simulator';
import type { Distances, SimMachines } from '@quorate/simulator';
import { memorySharedStorage } from '@quorate/storage-memory';
import { Interrupted } from '../../measure/child-processes.ts';
import { records } from '../shards/accounts.ts';
import { counter } from './subjects.ts';

const machines: { readonly counter: typeof counter } = { counter };

/** A node of the study. */
export type VirtualNode = ShardNode<typeof records, typeof machines>;

/** What the nodes of one trial share. */
export interface VirtualSetup {
  readonly core: CoreKind<never>;
  readonly seed: number;
  readonly isInterrupted: () => boolean;
}

/** The virtual time after which a step counts as failed. */
const limitMs = 600_000;
const founders = { n1: 'sim://n1', n2: 'sim://n2', n3: 'sim://n3' };

/** Nodes on simulated machines, whose disks and code take no time. Time passes only within `run`. */
export class VirtualNodes {
  readonly #setup: VirtualSetup;
  readonly #world: SimMachines;
  readonly #thrown: unknown[] = [];

  constructor(setup: VirtualSetup, distancesMs: Distances = []) {
    this.#setup = setup;
    this.#world = createMachines(setup.seed, crc32, { distancesMs });
  }

  get nowMs(): number {
    return this.#world.time.nowMs;
  }

  /** Opens the node with this number. The first three found the cluster, and any other joins it. */
  open(number: number, own: Pick<NodeOptions<typeof records>, 'region' | 'partitionBytes'> = {}): Promise<VirtualNode> {
    const boot = this.#world.boot(number, (error) => this.#thrown.push(error));
    const { host } = boot;
    const [name, url] = [`n${number}`, `sim://n${number}`];
    const joining = { members: { [name]: url }, join: Object.values(founders), joinTransport: boot.transport() };
    return openNode({
      name,
      ...(name in founders ? { members: founders } : joining),
      ...own,
      machines,
      records,
      core: this.#setup.core,
      host,
      transport: boot.transport(url),
      storage: memorySharedStorage({ host }),
      allowJoin: true,
    });
  }

  /** Drops all traffic from and to a node, without closing its connections. */
  silence(number: number): void {
    this.#world.partition((from, to) => from === number || to === number);
  }

  pause(ms: number): Promise<void> {
    return new Promise((resolve) => void this.#world.time.at(this.nowMs + ms, resolve));
  }

  /** Moves time until `task` has ended. Its promises continue at most `stepMs` after the event that settles them. */
  async run<T>(task: () => Promise<T>): Promise<T> {
    const { time } = this.#world;
    const promise = task();
    const state = { isSettled: false };
    const settle = (): void => void (state.isSettled = true);
    promise.then(settle, settle);
    const endMs = time.nowMs + limitMs;
    for (await setImmediate(); !state.isSettled; await setImmediate()) {
      if (this.#setup.isInterrupted()) throw new Interrupted('the command was interrupted');
      if (!time.step(endMs)) throw new Error(`the nodes did not finish within ${limitMs / 1000} s of virtual time`);
      time.runUntil(time.nowMs + stepMs);
      if (this.#thrown.length > 0) throw this.#thrown[0];
    }
    return promise;
  }
}

/** The resolution of all times that are measured. */
const stepMs = 0.5;

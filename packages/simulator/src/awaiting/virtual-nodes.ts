import { crc32 } from '@quorate/interface';
import type { Host, Transport } from '@quorate/interface';
import type { CallCosts } from '../call-costs.ts';
import { createMachines } from '../machines.ts';
import type { SimBoot, SimMachines } from '../machines.ts';
import type { Distances } from '../network/sim-network.ts';
import type { VirtualTime } from '../scheduler.ts';
import { nextInstant, TimeDriver } from './time-driver.ts';
import type { Stepping } from './time-driver.ts';

/** The options of `openNode` that connect a node to the others. */
export interface NetworkOptions {
  readonly name: string;
  readonly members: Readonly<Record<string, string>>;
  readonly join?: readonly string[];
  readonly joinTransport?: Transport;
  readonly allowJoin: true;
  readonly host: Host;
  readonly transport: Transport;
}

/** The setup of {@link VirtualNodes}. */
export interface NodesSetup<Node, Own> extends Stepping {
  readonly seed: number;
  /** The nodes that found the cluster. Any other one joins through them. */
  readonly founders: readonly string[];
  readonly distancesMs?: Distances;
  readonly callMs?: CallCosts | undefined;
  /** Opens a node on a machine that has just booted. */
  readonly open: (options: NetworkOptions, boot: SimBoot, own: Own) => Promise<Node>;
  /** Receives what a callback of a node throws. Default: `run`, `until` and `advance` reject with it. */
  readonly crashed?: (error: unknown, name: string) => void;
}

export const nodeUrl = (name: string): string => `sim://${name}`;

/** Nodes on simulated machines, and the driver of their time. The simulator lies below the nodes, so it is told how to open one. */
export class VirtualNodes<Node, Own = void> extends TimeDriver {
  readonly machines: SimMachines;
  readonly running: Map<string, Node> = new Map();
  readonly #setup: Required<Pick<NodesSetup<Node, Own>, 'founders' | 'open' | 'crashed'>>;
  readonly #boots: Map<string, SimBoot | undefined>;

  constructor(setup: NodesSetup<Node, Own>) {
    const machines = createMachines(setup.seed, crc32, setup);
    const thrown: unknown[] = [];
    const step = (time: VirtualTime, endMs: number): boolean => {
      const hasMoved = (setup.step ?? nextInstant)(time, endMs);
      if (thrown.length > 0) throw thrown[0];
      return hasMoved;
    };
    super(machines.time, { ...setup, step });
    this.machines = machines;
    this.#setup = { crashed: (error) => void thrown.push(error), ...setup };
    this.#boots = new Map(setup.founders.map((name) => [name, undefined]));
  }

  get nowMs(): number {
    return this.machines.time.nowMs;
  }

  /** The number of a node's machine. The founders come first. */
  numberOf(name: string): number {
    if (!this.#boots.has(name)) throw new Error(`there is no node ${name}`);
    return [...this.#boots.keys()].indexOf(name) + 1;
  }

  /** Boots a node's machine, which must be off or new, and opens the node. It does not move time. */
  async open(name: string, own: Own): Promise<Node> {
    const { founders, open, crashed } = this.#setup;
    this.#boots.set(name, undefined);
    const boot = this.machines.boot(this.numberOf(name), (error) => crashed(error, name));
    this.#boots.set(name, boot);
    const peers = founders.includes(name)
      ? { members: Object.fromEntries(founders.map((each) => [each, nodeUrl(each)])) }
      : { members: { [name]: nodeUrl(name) }, join: founders.map(nodeUrl), joinTransport: boot.transport() };
    const node = await open(
      { name, ...peers, allowJoin: true, host: boot.host, transport: boot.transport(nodeUrl(name)) },
      boot,
      own,
    );
    this.running.set(name, node);
    return node;
  }

  /** Cuts the power. Peers notice only the silence. */
  crash(name: string): void {
    this.#boots.get(name)?.powerOff();
    this.running.delete(name);
  }

  /** Cuts these nodes off from all others, without closing their connections. Without names, it ends the partition. */
  isolate(...names: string[]): void {
    const side = new Set(names.map((name) => this.numberOf(name)));
    this.machines.partition(names.length === 0 ? undefined : (from, to) => side.has(from) !== side.has(to));
  }
}

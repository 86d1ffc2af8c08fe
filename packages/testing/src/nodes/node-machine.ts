import { hostsWithFaults } from '@quorate/member/internal';
import type { SimBoot } from '@quorate/simulator';
import type { NetworkOptions, VirtualNodes } from '@quorate/simulator/internal';
import { fileSharedStorage } from '@quorate/storage-file';
import type { Machine } from '../cluster/cluster-controls.ts';
import { usage } from '../cluster/options.ts';
import { forwarded, RunningProgram, segmentBytes } from '../cluster/running-program.ts';
import type { Program } from '../cluster/running-program.ts';
import type { RealEngines } from '../engines/real-engines.ts';
import type { TestNodeParts } from './node-types.ts';

/** What the machine of a node is made from. */
export interface NodeSetup extends Pick<TestNodeParts, 'name' | 'region' | 'core'> {
  readonly nodes: VirtualNodes<Program>;
  readonly engines: RealEngines;
  readonly open: (parts: TestNodeParts) => Promise<Program>;
  /** Receives the failures that the test does not expect. */
  readonly failed: (error: unknown) => void;
}

/** The machine of one node, which outlives the node's crashes. */
export class NodeMachine implements Machine {
  readonly name: string;
  readonly number: number;
  #setup: NodeSetup;
  #running: RunningProgram | undefined;
  #isOpen = false;

  constructor(setup: NodeSetup) {
    this.name = setup.name;
    this.number = setup.nodes.numberOf(setup.name);
    this.#setup = setup;
  }

  get isUp(): boolean {
    return this.#isOpen && this.#running?.isUp === true;
  }

  describe(): string {
    return this.#running?.isUp === true ? 'up' : 'down';
  }

  /** Returns an object whose calls go to the node that was opened last. The first start must have succeeded. */
  handle(): Program {
    const current = (): Program => this.#setup.nodes.running.get(this.name) as Program;
    return forwarded(current(), (method, given) => (current()[method] as (...given: unknown[]) => unknown)(...given));
  }

  stop(reason: string): void {
    this.#running?.end(reason);
  }

  pause(ms: number): void {
    this.#running?.pause(ms);
  }

  crash(): void {
    this.stop(`${this.name} has crashed. Call cluster.restart('${this.name}'), and get its groups and spaces again.`);
  }

  /** Crashes the node if it is up, and starts it. Later starts use `open` too. */
  async restart(open: NodeSetup['open'] = this.#setup.open): Promise<void> {
    this.crash();
    this.#setup = { ...this.#setup, open };
    await this.start();
  }

  async start(): Promise<void> {
    this.#isOpen = false;
    await this.#setup.nodes.open(this.name);
    this.#isOpen = true;
  }

  /** Opens the node on a machine that has just booted. */
  async open({ members, host, transport }: NetworkOptions, boot: SimBoot): Promise<Program> {
    const { name, region, core, nodes, engines, open, failed } = this.#setup;
    const running = (this.#running = new RunningProgram(boot, nodes, {
      onEnd: () => engines.crash(name, nodes.machines.time),
      pace: (pending) => engines.pace(pending),
    }));
    hostsWithFaults.add(host);
    const storage = fileSharedStorage({ directory: name, disk: boot.disk, host, reserve: false, segmentBytes });
    const onFailure: TestNodeParts['onFailure'] = ({ code, text }) => {
      const reason = `${name} has stopped with ${code}: ${text}`;
      // Calls that the node fails by itself should get its error first.
      nodes.machines.time.at(nodes.nowMs, () => running.end(reason));
      if (code !== 'E_REMOVED') failed(Object.assign(new Error(reason), { code }));
    };
    try {
      const track: TestNodeParts['track'] = (machine) => engines.track(name, machine);
      const parts = { name, members, region, core, host, transport, storage, onFailure, track };
      const node = await running.start(
        Promise.resolve(open(Object.defineProperty(parts, 'track', { enumerable: false }))),
        nodes.machines.time,
      );
      if (typeof node?.close !== 'function') throw usage('the option "open" must return the result of openNode.');
      return running.drive(node);
    } catch (error) {
      running.end(`${name} could not start: ${String(error)}`);
      throw error;
    }
  }
}

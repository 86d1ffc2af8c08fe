import { crc32 } from 'node:zlib';
import { at, payloadBytes } from '@quorate/interface';
import type { CoreKind } from '@quorate/interface';
import { openMember } from '@quorate/member';
import { createMachinesWithVolumes, TimeDriver } from '@quorate/simulator/internal';
import { fileSharedStorage, fileStorage } from '@quorate/storage-file';
import { expect } from 'vitest';
import { openNode } from '../../src/index.ts';

const tally = { name: 'tally', initial: { count: 0 }, apply: (state: { count: number }, _text: string) => ++state.count };

/** The numbers of the machines. */
export const machines: readonly number[] = [0, 1, 2];

/** Three members, or three nodes with some groups, on simulated disks whose throughput can be limited. */
export class ThrottledCluster {
  /** The machine of each new leader, in order. */
  readonly elected: number[] = [];
  /** For each machine, the most bytes that its cores have had waiting for the disk. */
  readonly peakBytes: number[] = [0, 0, 0];
  readonly log: string[] = [];
  /** While this is true, the cores ignore transfers. */
  ignoresTransfers = false;
  private readonly waitingBytes = [0, 0, 0];
  private readonly world = createMachinesWithVolumes(1, crc32, {});
  private readonly media = machines.map(() => this.world.newMedium(() => true));
  private writers: ((text: string) => Promise<unknown>)[][] = [];
  readonly driver: TimeDriver = new TimeDriver(this.world.time, {
    step: (time, endMs) => time.nowMs < endMs && (time.runUntil(time.nowMs + 100), true),
  });

  /** Starts members, of which the first is the preferred leader. */
  async startMembers(core: CoreKind<never>, options: object = {}): Promise<void> {
    const opening = machines.map((machine) => {
      const { files, ...parts } = this.boot(machine, core);
      return openMember({ ...parts, state: tally, storage: fileStorage(files), preferredLeader: 'n0', ...options });
    });
    this.writers = (await this.driver.run(Promise.all(opening))).map((member) => [(text) => member.execute(text)]);
    await this.settle();
  }

  async startNodes(core: CoreKind<never>, groups: number, options: object = {}): Promise<void> {
    const opening = machines.map((machine) => {
      const { files, ...parts } = this.boot(machine, core);
      return openNode({ ...parts, machines: { tally }, storage: fileSharedStorage(files), ...options });
    });
    const nodes = await this.driver.run(Promise.all(opening));
    const names = Array.from({ length: groups }, (_, i) => `g${i}`);
    for (const name of names) await this.driver.run(at(nodes, 0).createGroup(name, { machine: 'tally' }));
    this.writers = nodes.map((node) => names.map((name) => (text) => node.group(name, { machine: 'tally' }).execute(text)));
    await this.settle();
  }

  throttle(machine: number, bytesPerMs: number): void {
    at(this.media, machine).faults.bytesPerMs = bytesPerMs;
  }

  /** Writes to all groups through one machine, without waiting for replies. Returns the share of the writes that have succeeded. */
  async write(machine: number, load: { readonly bytesPerMs: number; readonly forMs: number }): Promise<number> {
    const writers = at(this.writers, machine);
    const text = 'x'.repeat((100 * load.bytesPerMs) / writers.length);
    let [sent, done] = [0, 0];
    const count = (): void => void (done += 1);
    for (let ms = 0; ms < load.forMs; ms += 100) {
      for (const write of writers) write(text).then(count, () => undefined);
      sent += writers.length;
      await this.driver.advance(100);
    }
    return done / sent;
  }

  private async settle(): Promise<void> {
    await this.driver.advance(8000);
    this.elected.length = 0;
  }

  private boot(machine: number, core: CoreKind<never>) {
    const boot = this.world.bootWith(
      at(this.media, machine),
      machine + 1,
      (error) => expect.unreachable(String(error)),
      () => undefined,
    );
    return {
      name: `n${machine}`,
      members: Object.fromEntries(machines.map((one) => [`n${one}`, `sim://n${one}`])),
      core: this.observed(machine, core),
      host: boot.host,
      transport: boot.transport(`sim://n${machine}`),
      onEvent: (event: { type: string; text?: string }) => event.type === 'log' && this.log.push(`n${machine}: ${event.text}`),
      files: { directory: 'data', disk: boot.disk, host: boot.host, reserve: false },
    };
  }

  private observed(machine: number, kind: CoreKind<never>): CoreKind<never> {
    const add = (bytes: number): void => {
      this.waitingBytes[machine] = at(this.waitingBytes, machine) + bytes;
      this.peakBytes[machine] = Math.max(at(this.peakBytes, machine), at(this.waitingBytes, machine));
    };
    const create: typeof kind.create = (setup) => {
      const core = kind.create(setup);
      const [step, drain] = [core.step.bind(core), core.drain.bind(core)];
      const sizes: number[] = [];
      let [durable, leads] = [0, false];
      core.step = (input, now) => {
        if (input.type === 'persisted') for (; durable < input.write; durable++) add(-at(sizes, durable));
        if (input.type !== 'transfer' || !this.ignoresTransfers) step(input, now);
      };
      core.drain = (now) => {
        const effects = drain(now);
        const bytes = effects.write?.entries.reduce((sum, batch) => sum + payloadBytes(batch), 0);
        if (bytes !== undefined) sizes.push(bytes);
        add(bytes ?? 0);
        if (effects.role?.role === 'leader' && !leads) this.elected.push(machine);
        if (effects.role !== undefined) leads = effects.role.role === 'leader';
        return effects;
      };
      return core;
    };
    return { ...kind, create };
  }
}

import { crc32 } from 'node:zlib';
import { openNode } from '@quorate/groups';
import { defineState, openMember } from '@quorate/member';
import { createMachinesWithVolumes, TimeDriver } from '@quorate/simulator/internal';
import { fileSharedStorage, fileStorage } from '@quorate/storage-file';
import { expect } from 'vitest';

const tally = defineState({
  name: 'tally',
  initial: { count: 0, text: '' },
  mutations: {
    add: (state: { count: number }) => ++state.count,
    fill: (state: { count: number; text: string }) => void (state.text = String(++state.count).padEnd(8000)),
  },
});

export type Fault = 'throttled' | 'blocked' | 'late' | 'flapping' | `disk of ${number} ms`;

/** Members or nodes n0, n1 and so on, whose machines can be made slow in virtual time. */
export class SlowMachines {
  readonly names: string[];
  /** The warnings, each after the name of its member. */
  readonly log: string[] = [];
  /** The machine of each new leader of the cluster, or of a group. */
  readonly elected: { machine: number; group: string | undefined }[] = [];
  readonly distancesMs: number[][];
  readonly clockOffsetsMs: number[];
  readonly boots = [];
  readonly driver: TimeDriver;
  readonly world;
  private readonly media;
  private readonly faults = new Map<number, Fault>();
  private readonly core;
  private placesMs: readonly number[] = [];

  constructor(core, size = 3, worldOptions = {}) {
    this.core = core;
    this.names = Array.from({ length: size }, (_, i) => `n${i}`);
    this.distancesMs = this.names.map(() => this.names.map(() => 0));
    this.clockOffsetsMs = this.names.map(() => 0);
    this.world = createMachinesWithVolumes(Number(process.env['SEED'] ?? 1), crc32, {
      distancesMs: this.distancesMs,
      ...worldOptions,
    });
    this.media = this.names.map(() => this.world.newMedium(() => true));
    this.driver = new TimeDriver(this.world.time, {
      step: (time, endMs) => time.nowMs < endMs && (time.runUntil(time.nowMs + 50), true),
    });
  }

  /** Opens members, of which n0 leads. */
  async members(optionsOf: (parts) => object = () => ({}), placesLeader = true) {
    const opening = this.names.map((_, machine) => {
      const { files, ...parts } = this.boot(machine);
      return openMember({ ...parts, state: tally, storage: fileStorage(files), ...optionsOf(parts) });
    });
    const members = await this.driver.run(Promise.all(opening));
    await this.driver.run(members[0].execute({ type: 'add' }, { timeoutMs: 30_000 }));
    if (placesLeader) await this.driver.run(members[0].transferLeadership('n0', { timeoutMs: 30_000 }));
    await this.settle(2000);
    return members;
  }

  async nodes(groups: readonly string[], optionsOf: (machine: number) => object = () => ({}), placement = {}) {
    const opening = this.names.map((_, machine) => {
      const { files, ...parts } = this.boot(machine);
      return openNode({ ...parts, machines: { tally }, storage: fileSharedStorage(files), ...optionsOf(machine) });
    });
    const nodes = await this.driver.run(Promise.all(opening));
    for (const name of groups) await this.driver.run(nodes[0].createGroup(name, { machine: 'tally', placement }));
    await this.settle(10_000);
    return nodes;
  }

  get moves(): number[] {
    return this.elected.map(({ machine }) => machine);
  }

  /** Gives a machine a fault, or without one makes it healthy. */
  slow(machine: number, fault?: Fault): void {
    if (this.faults.get(machine) === fault) return;
    if (this.faults.get(machine) === 'late' || fault === 'late') this.distance(machine, fault === 'late' ? 100 : 0);
    this.faults.set(machine, fault);
    this.media[machine].faults.sync = { ms: Number(/\d+/u.exec(fault ?? '')?.[0] ?? 1), spreadMs: 1 };
    const lasts = () => this.faults.get(machine) === fault;
    if (fault === 'throttled') this.every(100, () => this.boots[machine].pause(90), lasts);
    if (fault === 'blocked') this.every(250, () => this.boots[machine].pause(200), lasts);
    if (fault !== 'flapping') return;
    let turns = 0;
    const cut = (from: number, to: number) => from === machine + 1 || to === machine + 1;
    this.every(700, () => this.world.partition(++turns % 2 === 1 ? cut : undefined), lasts);
  }

  /** Puts the machines on a line. The one-way delay between two is the difference of their places. */
  place(placesMs: readonly number[]): void {
    this.placesMs = placesMs;
    for (const machine of this.names.keys()) this.distance(machine, 0);
  }

  /** Sets the one-way delay between a machine and all others, on top of that of their places. */
  distance(machine: number, ms: number): void {
    for (const other of this.names.keys())
      if (other !== machine)
        this.distancesMs[machine][other] = this.distancesMs[other][machine] =
          ms + Math.abs((this.placesMs[machine] ?? 0) - (this.placesMs[other] ?? 0));
  }

  /** Lets time pass event by event, so that a promise is seen at the time at which it settles. */
  async passExactly(ms: number): Promise<void> {
    const { time } = this.world;
    for (const endMs = time.nowMs + ms; time.step(endMs);) await new Promise((resolve) => process.nextTick(resolve));
  }

  every(ms: number, run: () => void, lasts = () => true): void {
    const { time } = this.world;
    if (!lasts()) return;
    run();
    time.at(time.nowMs + ms, () => this.every(ms, run, lasts));
  }

  /** Writes to each target at an interval. Returns a function that lets time pass, and returns the share of quick writes in that time. */
  write(targets, everyMs = 130): (forMs: number) => Promise<number> {
    let [sent, quick] = [0, 0];
    const { time } = this.world;
    this.every(everyMs, () => {
      for (const target of targets) {
        const beganMs = time.nowMs;
        sent += 1;
        // A result is seen only at the end of the driver's step.
        target.execute({ type: 'add' }).then(
          () => (quick += Number(time.nowMs - beganMs <= 70)),
          () => undefined,
        );
      }
    });
    return async (forMs) => {
      sent = quick = 0;
      await this.driver.advance(forMs);
      return quick / sent;
    };
  }

  private async settle(ms: number): Promise<void> {
    await this.driver.advance(ms);
    this.elected.length = this.log.length = 0;
  }

  private boot(machine: number) {
    const crashed = (error: unknown) => expect.unreachable(String(error));
    const boot = (this.boots[machine] = this.world.bootWith(this.media[machine], machine + 1, crashed, () => undefined));
    const leading = new Set();
    return {
      name: `n${machine}`,
      members: Object.fromEntries(this.names.map((name) => [name, `sim://${name}`])),
      core: this.core(),
      host: { ...boot.host, wallMs: () => boot.host.wallMs() + this.clockOffsetsMs[machine] },
      transport: boot.transport(`sim://n${machine}`),
      files: { directory: 'data', disk: boot.disk, host: boot.host, reserve: false, segmentBytes: 262_144 },
      onEvent: ({ type, text, role, group, lateMs }) => {
        if (type === 'log' && lateMs === undefined) this.log.push(`n${machine}: ${text}`);
        if (type !== 'role') return;
        if (role.role !== 'leader') leading.delete(group);
        else if (!leading.has(group)) this.elected.push({ machine, group });
        if (role.role === 'leader') leading.add(group);
      },
    };
  }
}

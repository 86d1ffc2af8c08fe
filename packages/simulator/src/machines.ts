import type { Crc32, Disk, Host, Transport } from '@quorate/interface';
import { type CallCosts, GivenCosts, sendAfterCalls } from './call-costs.ts';
import { routedDisk } from './cluster/routed-disk.ts';
import { healthyDisk } from './disk/disk-faults.ts';
import { SimMedium } from './disk/sim-medium.ts';
import { MemberClock } from './member-clock.ts';
import { calmNetwork } from './network/network-faults.ts';
import type { BandwidthLimit, NetworkCounters } from './network/network-faults.ts';
import type { Distances } from './network/sim-network.ts';
import { drawKinds } from './random-source.ts';
import type { VirtualTime } from './scheduler.ts';
import { World } from './world.ts';

/** What a program gets from the simulated machine that it runs on. */
export interface SimBoot {
  readonly host: Host;
  /** The machine's disk, which keeps synced data from one boot to the next. */
  readonly disk: Disk;
  /** Creates a transport that listens at `url`. Without a URL, it only dials. */
  transport(url?: string): Transport;
  /** Runs no callback for `ms`, as after SIGSTOP. Frames and timers wait meanwhile, and the clocks go on. */
  pause(ms: number): void;
  /** Cuts the power: no callback runs any more, a random part of the unsynced data is lost, and peers notice only a timeout. */
  powerOff(): void;
}

/** Machines on a healthy network, for programs that choose their faults themselves instead of following a plan. */
export interface SimMachines {
  /** Nothing happens until the caller advances it. */
  readonly time: VirtualTime;
  /** Starts a machine that is off. `machine` is a number from 1 to 4095. `crashed` receives what a callback throws. */
  boot(machine: number, crashed: (error: unknown) => void): SimBoot;
  /** Blocks the traffic for which `isBlocked` returns true, in place of the earlier rule. Undefined ends the partition. */
  partition(isBlocked: ((from: number, to: number) => boolean) | undefined): void;
  /** Limits the bandwidth, in place of an earlier limit with the same `from`, `to` and `shared`. Infinity lifts that limit. */
  throttle(limit: BandwidthLimit): void;
}

/** The options of {@link createMachines}. */
interface MachineOptions {
  /** Adds a one-way delay between each pair of machines, starting with machine 1. Default: none. */
  readonly distancesMs?: Distances;
  /** Default: calls take no time. */
  readonly callMs?: CallCosts | undefined;
}

/**
 * Creates simulated machines. The same seed and the same calls give the same run.
 */
export function createMachines(seed: number, crc32: Crc32, options: MachineOptions = {}): SimMachines {
  return createMachinesWithVolumes(seed, crc32, options);
}

/** A boot whose process can also end while the machine stays on. */
export interface BootWithVolume extends SimBoot {
  kill(): void;
}

/** Machines whose disks the caller owns, so that it can damage and exchange them. */
export interface MachinesWithVolumes extends SimMachines {
  readonly counters: NetworkCounters;
  callMsProblem(): string | undefined;
  delayFrom(machine: number, ms: number): void;
  newMedium(sparesTail: (path: string) => boolean): SimMedium;
  bootWith(medium: SimMedium, machine: number, crashed: (error: unknown) => void, beforeChange: () => void): BootWithVolume;
}

/** Implements {@link createMachines}. */
export function createMachinesWithVolumes(
  seed: number,
  crc32: Crc32,
  { distancesMs, callMs, idleMs = 5000 }: MachineOptions & { readonly idleMs?: number },
): MachinesWithVolumes {
  const faults = { ...calmNetwork(), jitterMs: 0.1 };
  const world = new World({
    seed,
    crc32,
    loop: { inputsPerTurn: 64, turnMs: 0, lookMs: 0 },
    network: {
      faults,
      delivery: 'fifo',
      numbered: false,
      idleMs,
      queueBytes: 64 * 1024 * 1024,
      ...(distancesMs && { distancesMs }),
    },
  });
  const { time, chance, network } = world;
  const costs = callMs === undefined ? undefined : new GivenCosts(callMs);
  const media = new Map<number, SimMedium>();
  const newMedium = (member: number, sparesTail: (path: string) => boolean): SimMedium =>
    new SimMedium({
      scheduler: time,
      chance,
      member,
      crc32,
      faults: { ...healthyDisk(), sync: { ms: 1, spreadMs: 1 } },
      sparesTail,
    });
  let [boots, volumes] = [0, 0];
  const bootWith: MachinesWithVolumes['bootWith'] = (medium, machine, crashed, beforeChange) => {
    // Monotonic clocks have nothing in common, while wall clocks agree.
    const startMs = chance.draw(drawKinds.host, machine, ++boots, 1) * 5000;
    const process = world.process(new MemberClock(time.nowMs, startMs, 1_700_000_000_000 + time.nowMs), crashed);
    const end = (how: 'kill' | 'powerLoss'): void => {
      if (!process.alive) return;
      process.kill();
      medium[how]();
      network.processEnded(machine, how === 'powerLoss');
    };
    costs?.charge(process);
    return {
      host: process.host,
      disk: routedDisk(medium.disk(process), process, { beforeChange }),
      transport(url) {
        const transport = network.transport(process, machine, url);
        return callMs === undefined ? transport : sendAfterCalls(transport, process, time);
      },
      pause: (ms) => process.hold(time.nowMs + ms),
      powerOff: () => end('powerLoss'),
      kill: () => end('kill'),
    };
  };
  return {
    time,
    counters: network.counters,
    callMsProblem: () => costs?.problem(),
    newMedium: (sparesTail) => newMedium(++volumes, sparesTail),
    bootWith,
    delayFrom: (machine, ms) => network.delayFrom(machine, ms),
    boot(machine, crashed) {
      // Recovery cannot tell a corrupt last batch from a torn write, so that case is excluded.
      const medium = media.get(machine) ?? newMedium(machine, () => true);
      media.set(machine, medium);
      return bootWith(medium, machine, crashed, () => undefined);
    },
    partition: (isBlocked) => network.block('partition', isBlocked),
    throttle: (limit) => network.throttle(`${limit.from} ${limit.to} ${limit.shared === true}`, limit),
  };
}

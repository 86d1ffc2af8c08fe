import type { Crc32, Disk, Host, Transport } from '@quorate/interface';
import { routedDisk } from './cluster/routed-disk.ts';
import { healthyDisk } from './disk/disk-faults.ts';
import { SimMedium } from './disk/sim-medium.ts';
import { MemberClock } from './member-clock.ts';
import { calmNetwork } from './network/network-faults.ts';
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
}

/**
 * Creates simulated machines. The same seed and the same calls give the same run. `distancesMs` adds a one-way delay between each
 * pair of machines, starting with machine 1. Default: none.
 */
export function createMachines(
  seed: number,
  crc32: Crc32,
  { distancesMs }: { readonly distancesMs?: Distances } = {},
): SimMachines {
  const faults = { ...calmNetwork(), jitterMs: 0.1 };
  const world = new World({
    seed,
    crc32,
    loop: { inputsPerTurn: 64, turnMs: 0, lookMs: 0 },
    network: {
      faults,
      delivery: 'fifo',
      numbered: false,
      idleMs: 5000,
      queueBytes: 64 * 1024 * 1024,
      ...(distancesMs && { distancesMs }),
    },
  });
  const { time, chance, network } = world;
  const media = new Map<number, SimMedium>();
  const newMedium = (member: number): SimMedium =>
    new SimMedium({
      scheduler: time,
      chance,
      member,
      crc32,
      faults: { ...healthyDisk(), sync: { ms: 1, spreadMs: 1 } },
      // Recovery cannot tell a corrupt last batch from a torn write, so that case is excluded.
      sparesTail: () => true,
    });
  let boots = 0;
  return {
    time,
    boot(machine, crashed) {
      const medium = media.get(machine) ?? newMedium(machine);
      media.set(machine, medium);
      // Monotonic clocks have nothing in common, while wall clocks agree.
      const startMs = chance.draw(drawKinds.host, machine, ++boots, 1) * 5000;
      const process = world.process(new MemberClock(time.nowMs, startMs, 1_700_000_000_000 + time.nowMs), crashed);
      return {
        host: process.host,
        disk: routedDisk(medium.disk(process), process, { beforeChange: () => undefined }),
        transport: (url) => network.transport(process, machine, url),
        pause: (ms) => process.hold(time.nowMs + ms),
        powerOff() {
          if (!process.alive) return;
          process.kill();
          medium.powerLoss();
          network.processEnded(machine, true);
        },
      };
    },
    partition: (isBlocked) => network.block('partition', isBlocked),
  };
}

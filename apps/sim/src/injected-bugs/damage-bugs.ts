import { invariant, isFailure } from '@quorate/interface';
import type { Disk } from '@quorate/interface';
import type { Action, Assembly, SimMedium } from '@quorate/simulator';
import { simulationSetup } from '@quorate/testing/internal';
import { kvUnderTest } from '../services.ts';
import { baselinePlan } from './baseline-plan.ts';
import type { KnownBug } from './injected-bug.ts';

const flips = (atMs: number): Action => ({ atMs, kind: 'bit-rot', member: 1, peer: 1, forMs: 50, amount: 4 });

/** Returns a disk on which a segment seems to end at its first damaged byte, so that recovery takes the rest for a torn write. */
function endingAtDamage(disk: Disk, medium: SimMedium): Disk {
  const paths = new Map<number, string>();
  return {
    ...disk,
    open: (path, mode, done) =>
      disk.open(path, mode, (file) => {
        if (!isFailure(file)) paths.set(file, path);
        done(file);
      }),
    read: (file, offset, bytes, done) =>
      disk.read(file, offset, bytes, (data) => {
        const path = paths.get(file) ?? '';
        if (isFailure(data) || !path.endsWith('.seg') || !medium.damaged(path, 0, offset + data.length)) return done(data);
        let intact = 0;
        while (!medium.damaged(path, 0, offset + intact + 1)) intact++;
        return done(data.slice().fill(0, intact));
      }),
  };
}

/** Bugs in the handling of a damaged disk. */
export const damageBugs: readonly KnownBug[] = [
  {
    name: 'damage-as-torn',
    text: 'recovery takes a damaged batch for a torn write, and discards it with all later ones',
    service: {
      ...kvUnderTest,
      workload(scene, protocol) {
        invariant(protocol !== undefined, 'the disk is wrapped for a protocol');
        const plain = simulationSetup(protocol, scene.plan, kvUnderTest).assembly;
        const assembly: Assembly = (context) =>
          plain({ ...context, disk: endingAtDamage(context.disk, scene.cluster.member(context.member).medium) });
        return Object.assign(kvUnderTest.workload(scene, protocol), { assembly });
      },
    },
    plants: () => ({}),
    seconds: 1,
    change: (plan) => baselinePlan(plan, { atlas: [1], actions: [flips(800), { ...flips(810), kind: 'kill' }] }),
  },
  {
    name: 'delete-before-durable',
    text: 'a repair deletes the old snapshot before its replacement is durable',
    plants: () => ({
      storage(storage) {
        const scrub = storage.scrub?.bind(storage);
        invariant(scrub !== undefined, 'the simulated storage has a scrub');
        storage.scrub = (intervalMs, report) =>
          scrub(intervalMs, (event) => {
            if (event.type === 'found') storage.snapshots.removeAllBut([]);
            report(event);
          });
        return storage;
      },
    }),
    seconds: 2,
    change: (plan) =>
      baselinePlan(plan, {
        atlas: [1],
        segmentBytes: 4096,
        snapshotCount: 10,
        scrubIntervalMs: 20,
        workload: { clients: 2, operationsPerSecond: 30, keys: 30 },
        actions: Array.from({ length: 4 }, (_, i) => flips(1000 + 200 * i)),
      }),
  },
];

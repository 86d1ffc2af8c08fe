import { expect, test } from 'vitest';
import { protocolNames } from '../../src/protocols.ts';
import { runRepairSeed } from '../fixtures/repair/repair-seed.ts';
import { RepairWorkload } from '../fixtures/repair/repair-workload.ts';

const kinds = ['members', 'nodes'] as const;
const seeds = Array.from({ length: 40 }, (_, i) => 100 + i);

test.each(protocolNames.flatMap((protocol) => kinds.map((kind) => ({ kind, protocol }))))(
  '$kind of $protocol repair themselves under the faults of 40 seeds',
  async (setup) => {
    let repairs = 0;
    for (const seed of seeds)
      repairs += await runRepairSeed({ ...setup, seed }).catch((error: unknown) => expect.fail(`seed ${seed}: ${String(error)}`));
    expect(repairs).toBeGreaterThan(seeds.length / 2);
  },
  600_000,
);

test.each(kinds)(
  '%s finish a repair after a power failure before any change of the disk',
  async (kind) => {
    for (let changes = 0, hasCrashed = true; hasCrashed; changes++) {
      const cluster = await RepairWorkload.started({ kind, protocol: protocolNames[changes % 3] ?? '', seed: changes });
      const victim = cluster.at(2);
      const { id } = victim;
      await cluster.damage(victim, 'lives');
      victim.changesLeft = changes;
      cluster.start(victim);
      await cluster.driver.until(() => victim.program !== undefined);
      hasCrashed = victim.changesLeft < 0;
      victim.changesLeft = Infinity;
      await cluster.verify();
      expect(victim.id, `after ${changes} changes`).not.toBe(id);
    }
  },
  600_000,
);

import { describe, expect, test } from 'vitest';
import { described, protocols, RepairScene } from '../fixtures/repair-scene.ts';

/** Starts one member with enough data to have a closed segment, and damages the oldest file in a folder while it runs. */
async function withDamage(scene: RepairScene, folder: 'snapshots' | 'journal'): Promise<void> {
  const n1 = scene.member(1);
  for (let i = 0; i < 8; i++) await scene.driver.run(n1.execute('x'.repeat(20_000)));
  if (folder === 'snapshots') await scene.driver.run(n1.snapshot());
  await scene.driver.run(scene.open(1));
  await scene.serves(1);
  await scene.flipBit(1, `data/${folder}/${(await scene.list(1, `data/${folder}`))[0]}`, 30_000);
  await scene.driver.run(scene.member(1).addMember(described(2)));
  await scene.driver.run(scene.open(2));
}

describe.each(protocols)('%s', (protocol) => {
  test.each(['snapshots', 'journal'] as const)(
    'damage in %s that is found for a peer is counted and repaired',
    async (folder) => {
      const scene = await RepairScene.started(protocol, { size: 1 });
      await withDamage(scene, folder);
      await scene.serves(2);
      await scene.within(() => scene.member(1).status().counters.damageRepaired === 1);
      expect(scene.member(1).status().counters).toMatchObject({ damageFound: 1, damageRepaired: 1, scrubPasses: 0 });
      await scene.driver.run(scene.open(1, { selfRepair: false, joinTransport: undefined }));
      await scene.serves(1);
    },
  );
});

test('a damaged snapshot is replaced for a peer even if the scrub is off', async () => {
  const scene = await RepairScene.started('raft', { size: 1, options: { scrubIntervalMs: 0 } });
  await withDamage(scene, 'snapshots');
  await scene.serves(2);
  expect(scene.log(1)).toContain('E_SNAP_DAMAGED');
});

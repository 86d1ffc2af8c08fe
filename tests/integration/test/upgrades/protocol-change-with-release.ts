import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { zab } from '@quorate/zab';
import { expect } from 'vitest';
import { RepairScene } from '../fixtures/repair-scene.ts';

/** A member of a release blocks a change of protocol. After the change, the release neither opens the data nor repairs it, nor joins. */
export async function changeProtocolWithRelease(releaseRoot: string): Promise<void> {
  const load = (name: string) => import(pathToFileURL(join(releaseRoot, `packages/${name}/dist/index.js`)).href);
  const [old, { fileStorage: olderStorage }] = [await load('member'), await load('storage-file')];
  const openOld = (options: object) =>
    old.openMember(Object.fromEntries(Object.entries(options).filter(([name]) => name !== 'protocols')));
  const openers: Record<number, unknown> = { 3: openOld, 4: openOld };
  const scene = await RepairScene.started('raft', { openers: openers as never, olderStorage, options: { protocols: [zab()] } });
  const { driver } = scene;
  const reopen = (n: number, opener?: unknown) => {
    openers[n] = opener;
    return driver.run(scene.open(n));
  };
  await expect(driver.run(scene.member(1).changeProtocol('zab'))).rejects.toThrow(/E_VERSION.* n3\b/u);
  // The refusal has stored nothing, so a rollback still works.
  await reopen(2, openOld);
  await scene.serves(2);

  for (const n of [2, 3]) await reopen(n).then(() => scene.serves(n));
  await driver.advance(10_000);
  await driver.run(scene.member(1).changeProtocol('zab'));
  await scene.serves(3);
  await driver.run(scene.member(3).snapshot());
  await reopen(3, openOld);
  expect([scene.isOpen(3), scene.log(3).split('\n').at(-1)]).toEqual([false, expect.stringMatching(/^E_VERSION/u)]);
  await reopen(3).then(() => scene.serves(3));
  await scene.addLearner(4);
  expect(scene.log(4)).toMatch(/E_PROTOCOL: the cluster runs zab/u);
  const { zab: oldZab } = await load('zab');
  await driver.run(scene.open(4, { core: oldZab() }));
  await scene.within(() => scene.log(4).endsWith('E_VERSION'));
  expect(scene.log(4)).toContain("cannot follow the cluster's change of protocol");
}

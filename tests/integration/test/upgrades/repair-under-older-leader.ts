import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { openMember } from '@quorate/member';
import { expect } from 'vitest';
import { described, RepairScene } from '../fixtures/repair-scene.ts';
import type { Protocol } from '../fixtures/repair-scene.ts';

/** Repairs a member while one that never started is pending, and a member of a release leads. */
export async function repairUnderOlderLeader(releaseRoot: string, protocol: Protocol): Promise<void> {
  const old = (await import(pathToFileURL(join(releaseRoot, 'packages/member/dist/index.js')).href)) as {
    openMember: typeof openMember;
  };
  const scene = await RepairScene.started(protocol, { openers: { 1: old.openMember } });
  await scene.driver.run(scene.member(2).transferLeadership('n1'));
  await scene.driver.run(scene.member(2).addMember(described(4)));
  await scene.restartDamaged(3);
  await scene.serves(3);
  await scene.within(() => scene.roles(2).learners === 'n4');
  expect([scene.member(1).status().ready, scene.roles(2)]).toEqual([true, { voters: 'n1 n2 n3', learners: 'n4' }]);
}

import { expect, test } from 'vitest';
import { HeldMember, textOf } from './held-member.ts';

test('the list that a reconfig waits for is written again where an older one came first', () => {
  const member = new HeldMember();
  const client = member.connect();
  const applied: number[] = [];
  for (const id of [2, 3]) member.desk.memberList.catchUp({ ...member.status.config, id }, () => applied.push(id));
  member.settle();
  expect(applied).toEqual([2, 3]);
  expect(textOf(client.send({ op: 'getData', path: '/zookeeper/config' }).data)).toMatch(/version=3$/u);
});

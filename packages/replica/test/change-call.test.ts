import { expect, test, vi } from 'vitest';
import { ChangeCall } from '../src/membership/change-call.ts';

const config = (id: number) => ({ id, voters: [1], learners: [], members: [{ id: 1, name: 'n1', peerUrls: ['a'], diskId: '' }] });

test.each([
  [2, 'not-applied'],
  [4, 'unknown'],
])('a change asked of configuration 1 that configuration %i does not show is %s', (id, outcome) => {
  const done = vi.fn<(...result: unknown[]) => void>();
  const call = new ChangeCall({ do: 'reconfigure', voters: [1, { peerUrls: ['b'] }], expectedConfigId: 1 }, Infinity, done);
  call.isCurrent = true;
  expect(call.advance(config(1), () => 2)).toMatchObject({ id: 1, learners: [2] });
  call.open.add(1);
  call.advance(config(id), () => 3);
  expect(done.mock.calls).toMatchObject([[{ code: 'E_CONFIG_ID', outcome }, undefined]]);
});

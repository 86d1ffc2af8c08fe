import { expect, test } from 'vitest';
import { LinkCauses } from '../../src/peers/link-causes.ts';

test('keeps no cause for an id that a stranger has claimed', () => {
  const members = [{ id: 1, name: 'n1', peerUrls: [] }];
  const roster = { config: { members }, info: (id: number) => members.find((one) => one.id === id) };
  const causes = new LinkCauses({ roster, options: { self: 1, transport: {} } } as never, () => undefined);
  causes.warned(2, 'a stranger was refused');
  members.push({ id: 2, name: 'n2', peerUrls: [] });
  expect(causes.describe()).not.toContain('stranger');
  causes.warned(2, 'a member was refused');
  expect(causes.describe()).toContain('a member was refused');
});

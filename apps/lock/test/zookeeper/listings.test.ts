import { expect, onTestFinished, test, vi } from 'vitest';
import { JuteReader } from '../../src/jute/jute-reader.ts';
import { JuteWriter } from '../../src/jute/jute-writer.ts';
import { ZnodeStore } from '../../src/machine/znodes/packed/znode-store.ts';
import { ManualMember } from './manual-member.ts';

test('a long listing is encoded once for each set of children', () => {
  const member = new ManualMember();
  const client = member.connect();
  const run = (...operations) => client.send({ op: 'multi', operations });
  const list = (path) => {
    const writer = new JuteWriter();
    member.machine.tree.get(path).writeChildren(writer);
    const reader = new JuteReader(writer.take());
    return reader.list(() => reader.text());
  };
  const create = (path) => ({ op: 'create', path });
  const names = (prefix) => Array.from({ length: 300 }, (_, i) => `${prefix}${i}`);
  const tree = (top, prefix) => [create(top), ...names(prefix).map((name) => create(`${top}/${name}`))];
  run(...tree('/a', 'x'), ...tree('/b', 'y'));
  const written = vi.spyOn(ZnodeStore.prototype, 'writeName');
  onTestFinished(() => written.mockRestore());

  expect([list('/a'), list('/a')]).toEqual([names('x'), names('x')]);
  expect(written).toHaveBeenCalledTimes(300);
  // One command has made both, so they differ in nothing but their rows.
  expect(list('/b')).toEqual(names('y'));
  run({ op: 'delete', path: '/b/y0' }, create('/b/z'));
  expect(list('/b')).toEqual([...names('y').slice(1), 'z']);
  run(create('/b/undone'), create('/b/z'));
  expect(list('/b')).toEqual([...names('y').slice(1), 'z']);
});

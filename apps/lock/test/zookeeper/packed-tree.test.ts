import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { lockStateMachine } from '../../src/machine/index.ts';
import { TextMap } from '../../src/machine/znodes/text-map.ts';
import { bytes, ManualMember, restore, textOf } from './manual-member.ts';

const many = (count, make) => Array.from({ length: count }, (_, i) => make(i));
const contentOf = ({ tree }) => new Map(Array.from(tree.nodes(), ({ path, data }) => [path, textOf(data)]));

test('znodes keep their content while records move and rows are used again, also in snapshots that are open meanwhile', async () => {
  const change = fc.record({ name: fc.nat(150), size: fc.oneof(fc.nat(200), fc.nat(3000)), deletes: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(change, { minLength: 500, maxLength: 500 }), (changes) => {
      const member = new ManualMember();
      const client = member.connect();
      client.send({ op: 'create', path: '/größe' });
      const model = contentOf(member.machine);
      const open = [];
      for (const [step, { name, size, deletes }] of changes.entries()) {
        const [path, text] = [`/größe/${name % 3 === 0 ? '名' : 'n'}${name}`, String(step).repeat(size)];
        client.send({ op: deletes ? 'delete' : model.has(path) ? 'setData' : 'create', path, data: bytes(text) });
        if (deletes) model.delete(path);
        else model.set(path, text);
        if (step % 150 === 149) open.push({ reader: member.machine.snapshot(), chunks: [], expected: new Map(model) });
        for (const { reader, chunks } of open) chunks.push(reader.next(100) ?? new Uint8Array(0));
      }
      for (const { reader, chunks, expected } of open) {
        const snapshot = new Uint8Array(Buffer.concat([...chunks, member.snapshot(reader)]));
        expect(contentOf(restore(lockStateMachine(), snapshot))).toEqual(expected);
      }
      expect([...contentOf(member.machine)]).toEqual([...model]);
    }),
    { numRuns: 4 },
  );
});

test('the memory of deleted znodes is released, after the snapshot that needs them', () => {
  const member = new ManualMember();
  const client = member.connect();
  const { store } = member.machine.tree;
  const all = (op, keep = () => true) =>
    client.send(...many(1000, (i) => ({ op, path: `/n${i}`, data: new Uint8Array(500) })).filter(keep));
  all('create');
  const [full, rows] = [store.arena.heldBytes, store.rows.end];
  const reader = member.machine.snapshot();
  all('delete', (_, i) => i % 10 > 0);
  expect(store.rows.end).toBeLessThan(rows + 2);
  reader.close();
  client.send({ op: 'setData', path: '/' });
  expect(store.arena.heldBytes).toBeLessThan(full / 2);
  all('create');
  expect(store.rows.end).toBeLessThan(rows + 30);
});

test('the znode of an event stays readable after its deletion, when another has its row', () => {
  const member = new ManualMember();
  const client = member.connect();
  const nodes = [];
  const { tree } = member.machine;
  const emit = tree.emit.bind(tree);
  tree.emit = (event) => (nodes.push(event.node), emit(event));
  client.send({ op: 'create', path: '/a', data: bytes('first'), flags: 1 }, { op: 'delete', path: '/a' });
  client.send({ op: 'create', path: '/b', data: bytes('second') });
  expect(nodes[0].row).toBe(nodes[2].row);
  expect(nodes.map(({ path, data, owner, parent }) => [path, textOf(data), owner > 0, parent.path])).toEqual([
    ['/a', 'first', true, '/'],
    ['/a', 'first', true, '/'],
    ['/b', 'second', false, '/'],
  ]);
});

test('a text that is no valid path finds no znode', () => {
  const member = new ManualMember();
  member.connect().send({ op: 'create', path: '/a' });
  expect(['', 'a', '//', '//a', '/a/', '/a//', '/\u0161'].filter((path) => member.machine.tree.get(path))).toEqual([]);
});

test('a map of texts keeps long and short keys in the order of their insertion', async () => {
  const key = fc.tuple(fc.nat(3), fc.constantFrom(1, 16_383, 16_384)).map(([n, length]) => String(n).padStart(length, 'x'));
  await fc.assert(
    fc.property(fc.array(fc.tuple(key, fc.option(fc.nat()))), (steps) => {
      const [map, model] = [new TextMap(), new Map()];
      for (const [text, value] of steps) {
        expect(map.get(text)).toBe(model.get(text));
        for (const one of [map, model]) void (value === null ? one.delete(text) : one.set(text, value));
      }
      expect([...map]).toEqual([...model]);
    }),
    { numRuns: 30 },
  );
});

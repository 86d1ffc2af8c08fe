import { describe, expect, test } from 'vitest';
import { endOfKeys } from '../src/keys.ts';
import { RangeKeeper } from '../src/splits/range-keeper.ts';
import { splitKey, topSlice } from '../src/splits/split-keys.ts';
import { bytesIn, idOf, look, put, restored, TestPartition, wholeSpace } from './support/machine.ts';
import { ScriptedSpace, unknown } from './support/scripted-space.ts';

/** Returns a function that lets the leader of a partition work for a second. */
function keeperOf(space, group: number) {
  const keeper = new RangeKeeper(space, { isLeader: true, description: { group } }, space.partitions[group].machine);
  return () => {
    keeper.wake();
    space.node.advance(1000);
  };
}

const keysIn = ({ machine }) => machine.state.records.keysArray().join('');

describe("a partition's leader", () => {
  /** Partition 1 is to hand the keys from `m` on to partition 2, two records at a time. */
  function splitting() {
    const space = new ScriptedSpace(['']);
    const [source, target] = [space.partitions[1], space.add(2)];
    space.options.partitionBytes = 1600;
    for (const key of 'almnyz') source.run(put(key, 'old'));
    space.node.apply({ do: 'split', space: 1, group: 1, start: 'm' });
    const isOver = () => space.node.directory.groups.get(2).partition.splitFrom === undefined;
    return { space, source, target, work: keeperOf(space, 1), progress: () => [keysIn(source), keysIn(target), isOver()] };
  }

  test.each(['status 2', 'close 1', 'adopt 2', 'release 1'])(
    'completes a split if the reply to %s is lost, or it comes again',
    (message) => {
      const { space, work, progress, target } = splitting();
      let again;
      space.on(message, (deliver) => (again = deliver)() && unknown());
      work();
      target.run(put('z', 'new'));
      again();
      expect([progress(), space.get('l', 'm', 'z')]).toEqual([
        ['al', 'mnyz', true],
        ['old', 'old', 'new'],
      ]);
    },
  );

  test.each([unknown(), { is: 'shut' }, { is: 'status', start: endOfKeys, bytes: 0, records: 0, kindVersion: 1 }])(
    'deletes nothing that the new partition has not confirmed: %j',
    (answer) => {
      const { space, work, progress } = splitting();
      space.on('adopt 2', () => answer, Infinity);
      work();
      expect([progress(), space.sent.includes('release 1')]).toEqual([['almnyz', '', false], false]);
    },
  );

  test('sends a late slice again only once a later command has been answered', () => {
    const { space, work, progress } = splitting();
    space.on('adopt 2', () => undefined);
    space.on('nothing 2', () => undefined);
    work();
    space.node.advance(6000);
    expect(space.sent.slice(-2)).toEqual(['adopt 2', 'nothing 2']);
    space.node.advance(2000);
    expect(progress()).toEqual(['al', 'mnyz', true]);
  });

  test("releases only what the new partition has, if an earlier leader's smaller slice came first", () => {
    const { space, source, target, work, progress } = splitting();
    space.on('adopt 2', (deliver) => target.apply({ do: 'adopt', ...topSlice(source.machine, 'm', 1) }) && deliver());
    work();
    expect(progress()).toEqual(['al', 'mnyz', true]);
  });

  test.each([put('y', 'new'), look('y')])(
    'hands a slice over only once its lowest key is unlocked, with what was written meanwhile',
    (step) => {
      const { source, target, work, progress } = splitting();
      source.prepare(idOf(1), step);
      source.prepare(idOf(2), put('l', 'x'));
      work();
      expect([progress(), source.run(put('zz', 'new')).is]).toEqual([['almnyz', '', false], 'done']);
      source.apply({ do: 'commit', id: idOf(1) });
      work();
      expect([progress(), target.get('y')]).toEqual([['al', 'mnyzzz', true], step.command ? 'new' : 'old']);
    },
  );

  test.each([
    ['has no leader', ({ space }) => space.on('status 2', () => unknown(), Infinity)],
    ['lacks the active version', ({ source }) => source.machine.versionActivated(2)],
  ])('closes no slice while the new partition %s', (_case, arrange) => {
    const parts = splitting();
    arrange(parts);
    parts.work();
    expect(parts.source.get('z')).toBe('old');
  });

  test('opens only the first partition of a space by itself, and splits none that is still filling', () => {
    const { space, target, source } = splitting();
    const work = keeperOf(space, 2);
    work();
    expect(target.get('z')).toBe('blocked');
    space.options.partitionBytes = 100;
    target.apply({ do: 'adopt', ...topSlice(source.machine, 'n', 1e6) });
    work();
    expect(space.node.proposed).toEqual([]);
  });

  test('drops its partition only once that is shut, and remembers not even a commit', () => {
    const space = new ScriptedSpace();
    const [partition, work] = [space.partitions[1], keeperOf(space, 1)];
    const existsAfter = (step: string) => (
      partition.apply({ do: step, id: idOf(1) }),
      work(),
      space.node.directory.groups.has(1)
    );
    space.on('shut 1', (deliver) => partition.prepare(idOf(1), put('a', 'x')) && deliver());
    space.node.apply({ do: 'dropSpace', space: 1, force: false });
    work();
    expect(['nothing', 'commit', 'forget'].map(existsAfter)).toEqual([true, true, false]);
  });
});

describe('a partition', () => {
  const slice = (start: string, end: string, more) => ({ do: 'adopt', ...wholeSpace, start, end, ...more });
  /** Owns the keys from `c` to `x`, and with `isClosing` hands those from `m` on to partition 9. */
  function middle(isClosing = false) {
    const partition = new TestPartition({ isOpen: false });
    partition.apply(slice('c', 'x'));
    partition.run(put('c', '1'), put('m', '2'));
    if (isClosing) partition.apply({ do: 'close', start: 'm', end: 'x', to: 9 });
    return partition;
  }

  test.each([
    [1, 4, 3],
    [7, 8, 7],
  ])("keeps the higher of its own versions and a slice's %i", (theirs, version, lastDeletion) => {
    const partition = middle();
    for (const text of ['x', '']) partition.run(put('d', text));
    partition.apply(slice('a', 'c', { lastVersion: theirs, lastDeletion: theirs }));
    partition.run(put('d', 'again'), put('e', ''));
    expect(partition.query({ ask: 'get', keys: ['d'] })).toMatchObject({ results: [{ version }], lastDeletion });
  });

  test.each([
    [false, { do: 'close', start: 'b', end: 'x', to: 9 }],
    [false, { do: 'close', start: 'x', end: 'x', to: 9 }],
    [false, { do: 'close', start: 'm', end: 'w', to: 9 }],
    [false, { do: 'close', start: 'm', end: 'y', to: 9 }],
    [false, { do: 'release', start: 'm', to: 9 }],
    [false, slice('a', 'b')],
    [false, slice('a', 'd')],
    [false, slice('a', 'c', { kindVersion: 2 })],
    [true, { do: 'close', start: 'p', end: 'x', to: 9 }],
    [true, { do: 'release', start: 'm', to: 8 }],
    [true, { do: 'release', start: 'l', to: 9 }],
    [true, { do: 'release', start: 'x', to: 9 }],
    [true, { do: 'commit', id: idOf(1) }],
    [true, { do: 'forget', id: idOf(1) }],
  ])('that is closing (%s) ignores %j', (isClosing, command) => {
    const [partition, twin] = [middle(isClosing), middle(isClosing)];
    partition.apply(command);
    twin.apply({ do: 'nothing' });
    expect(partition.machine.stateHash()).toBe(twin.machine.stateHash());
  });

  test('serves exactly the keys from its start up to a closed slice, also after a snapshot', () => {
    const partition = restored(bytesIn(middle(true).machine.snapshot()));
    const page = (start: string, end: string, more) => {
      const { is, next } = partition.query({ ask: 'page', start, end, maxEntries: 9, maxBytes: 99, ...more });
      return next ?? is;
    };
    expect(['b', 'c', 'l', 'm', 'x'].map((key) => partition.run(look(key)).is).join()).toBe('blocked,done,done,blocked,blocked');
    expect([page('c', 'z'), page('m', 'z'), page('b', 'z'), page('m', 'z', { isLocal: true })]).toEqual([
      'm',
      'blocked',
      'blocked',
      'x',
    ]);
    expect(['m', 'm\0', 'c'].map((end) => page('', end, { isReverse: true }))).toEqual(['c', 'blocked', 'blocked']);
  });

  test('stops a scan at a write lock behind a read lock, or for a deletion', () => {
    const partition = middle();
    partition.prepare(idOf(1), look('c'), put('m', ''));
    expect(partition.query({ ask: 'page', start: 'c', end: 'x', maxEntries: 9, maxBytes: 99 }).next).toBe('m');
  });

  test('names the owner of each key that it has handed over, before any key that is only locked', () => {
    const partition = middle(true);
    partition.apply({ do: 'release', start: 'm', to: 9 });
    partition.apply({ do: 'close', start: 'f', end: 'm', to: 10 });
    partition.apply({ do: 'release', start: 'f', to: 10 });
    partition.prepare(idOf(1), look('c'));
    expect(['f', 'l', 'm'].map((key) => partition.run(look('c'), look(key)).to)).toEqual([10, 10, 9]);
  });

  test('that is shut takes nothing new for good, but ends its transactions', () => {
    const partition = middle();
    partition.prepare(idOf(1), put('c', 'x'));
    for (const step of ['shut', 'nothing']) partition.apply({ do: step });
    const replies = [partition.run(put('d', 'x')), partition.prepare(idOf(2), put('d', 'x')), partition.apply(slice('a', 'c'))];
    partition.apply({ do: 'commit', id: idOf(1) });
    expect([...replies, partition.apply({ do: 'ask', id: idOf(1) })].map(({ is }) => is).join()).toBe('shut,shut,shut,committed');
  });

  test('applies a repeated commit once, and leaves the next lock alone', () => {
    const partition = middle();
    partition.prepare(idOf(1), put('c', 'first'));
    partition.apply({ do: 'commit', id: idOf(1) });
    partition.run(put('c', 'second'));
    partition.prepare(idOf(2), put('c', 'third'));
    partition.apply({ do: 'commit', id: idOf(1) });
    expect([partition.get('c'), partition.get('c', true)]).toEqual(['blocked', 'second']);
  });

  test('demands the exact version, also for a step that only reads', () => {
    const partition = middle();
    partition.run(put('c', 'x'));
    expect([0, 1, 2, 3].map((ifVersion) => partition.run({ ...look('c'), ifVersion }).is).join()).toBe(
      'failed,failed,done,failed',
    );
  });

  test('is split between two records, however large the first is', () => {
    const partition = middle();
    partition.run(put('c', 'x'.repeat(5000)));
    expect(splitKey(partition.machine.state, 4096)).toBe('m');
    partition.run(put('m', ''));
    expect([splitKey(partition.machine.state, 4096), partition.machine.state.bytes]).toEqual([undefined, 5201]);
  });

  test('is split in the middle, or so that the upper part need not be split again', () => {
    const partition = new ScriptedSpace(['']).partitions[1];
    for (const key of 'abcdefghijklmnopqrst') partition.run(put(key, 'x'.repeat(799)));
    expect([19_000, 10_000, 8000, 1024].map((limit) => splitKey(partition.machine.state, limit)).join('')).toBe('kkot');
  });

  test('writes snapshots in the active version, so that an older program can read them', () => {
    expect(middle().machine.snapshot().version).toBe(1);
  });

  test.each([
    ['write only keys that it owns', (state) => state.write([{ key: 'x', record: null }])],
    ['must not be written', (state) => state.write([{ key: 'm', record: null }])],
    ['lock only keys that it owns', (state) => state.hold({ id: idOf(2), results: [], writes: [{ key: 'b' }] })],
    ['one transaction at a time', (state) => state.hold({ id: idOf(2), results: [], writes: [{ key: 'm' }] })],
    ['the next version', (state) => state.put('c', { version: 2, bytes: Uint8Array.of(1) })],
    ['without locks', (state) => state.release(state.closing, 'm')],
  ])('asserts its rule: %s', (text, breakRule) => {
    const partition = middle();
    partition.prepare(idOf(1), look('m'));
    partition.apply({ do: 'close', start: 'm', end: 'x', to: 9 });
    expect(() => breakRule(partition.machine.state)).toThrow(text);
  });
});

import { encodeText, failure } from '@quorate/interface';
import type { DurableState, SnapshotSink } from '@quorate/interface';
import { expect, test } from 'vitest';
import { durableSuite } from '../src/durable/index.ts';
import { plan } from '../src/index.ts';
import { stateMachineSuite } from '../src/state-machine/index.ts';
import { DurableShelf, durableShelfSubject, emptyImage } from './fixtures/durable-shelf.ts';
import type { Disk } from './fixtures/durable-shelf.ts';
import { readerOf, shelfSubject } from './fixtures/shelf.ts';

type Spoil = (shelf: DurableShelf, sound: DurableState) => unknown;

const opening =
  (change: (head: Parameters<Parameters<DurableState['open']>[1]>[0]) => typeof head): Spoil =>
  ({ durable }, sound) =>
    (durable.open = (context, done) => sound.open(context, (head) => done(change(head))));
const exporting =
  (pin: (shelf: DurableShelf) => () => ReturnType<typeof readerOf>): Spoil =>
  (shelf) =>
    (shelf.durable.export = (done) => done({ snapshot: pin(shelf), close() {} }));
const restoring =
  (change: (shelf: DurableShelf, sink: SnapshotSink) => Partial<SnapshotSink>): Spoil =>
  (shelf) => {
    const restore = shelf.restore.bind(shelf);
    shelf.restore = () => {
      const sink = restore();
      return { ...sink, ...change(shelf, sink) };
    };
  };
const finishing = (after: (shelf: DurableShelf, old: DurableShelf['books']) => unknown): Spoil =>
  restoring((shelf, sink) => ({
    finish() {
      const old = shelf.books;
      sink.finish();
      after(shelf, old);
    },
  }));
const clearing =
  (matches: (key: string, given: string) => boolean): Spoil =>
  ({ durable, disk }) =>
    (durable.clear = (given, done) => {
      for (const key of disk.data.keys()) if (matches(key, given)) disk.data.delete(key);
      done();
    });
/** Stores one half of a checkpoint, and the other one in the step that `later` runs. */
const apart =
  (first: 'head' | 'image', later: (disk: Disk, step: () => void) => unknown): Spoil =>
  (shelf) =>
    (shelf.durable.checkpoint = (head, done) => {
      const { disk, context } = shelf;
      const whole = { head, image: shelf.image() };
      disk.due.push(() => {
        const old = disk.data.get(context.key);
        if (old !== undefined) disk.data.set(context.key, { ...old, [first]: whole[first] });
        later(disk, () => {
          disk.data.set(context.key, whole);
          done({ bytes: whole.image.length + 10 });
        });
      });
    });
const inNextStep = (disk: Disk, step: () => void): unknown => disk.due.push(step);
const together = 'a head is committed together with its state';

/** What is wrong with an engine, the beginning of the name of the case that notices, the rule that it cites, and the defect. */
const broken: readonly (readonly [string, string, string, Spoil])[] = [
  ['invents a head', 'is empty until', 'without a checkpoint', opening((head) => (head === 'empty' ? encodeText('') : head))],
  ['adopts unknown data', 'reports data', 'expected "unknown"', opening((head) => (head === 'unknown' ? 'empty' : head))],
  [
    'cuts a large head',
    'returns the last',
    'has 65536 bytes',
    opening((h) => (h instanceof Uint8Array ? h.slice(0, 65_536) : h)),
  ],
  ['cannot be opened', 'is empty until', 'open succeeds (E_IO', opening(() => failure('E_IO', 'no disk', 74))],
  ['touches its data when it is created', 'is not disturbed', 'the head of the last', ({ disk }) => disk.data.clear()],
  [
    'saves when it closes',
    'discards',
    'the state after open',
    (shelf) =>
      (shelf.durable.close = (done) => {
        shelf.overwrite(shelf.image());
        done();
      }),
  ],
  [
    'takes the state after the call of checkpoint',
    'leaves commands',
    'the state after open',
    ({ durable, disk }, sound) => (durable.checkpoint = (head, done) => void disk.due.push(() => sound.checkpoint(head, done))),
  ],
  [
    'replies with a count that it does not store',
    'gives the same replies',
    'a replay has the same results',
    (shelf) => {
      const apply = shelf.apply.bind(shelf);
      let count = 0;
      shelf.apply = (command, stamp, out) =>
        apply(command, stamp, { awaited: true, emit() {}, reply: () => out.reply(encodeText(`${++count}`)) });
    },
  ],
  ['never has pressure', 'has less pressure', 'raise the pressure', ({ durable }) => (durable.pressure = () => 0)],
  ['always has pressure', 'has less pressure', 'below 1 after a checkpoint', ({ durable }) => (durable.pressure = () => 1)],
  ['clears nothing', 'is empty after clear', 'expected "empty"', clearing(() => false)],
  ['clears by prefix', 'keeps keys apart', 'the head of the last', clearing((key, given) => key.startsWith(given))],
  [
    'cannot clear twice',
    'is empty after clear',
    'clear succeeds',
    ({ durable, disk }) => (durable.clear = (key, done) => done(disk.data.delete(key) ? undefined : failure('E_IO', 'gone', 74))),
  ],
  [
    'estimates its size',
    'gives the exact size',
    'the size that its checkpoint gave',
    ({ durable }, sound) => (durable.checkpoint = (head, done) => sound.checkpoint(head, () => done({ bytes: 34 }))),
  ],
  [
    'shares one reader',
    'exports the same bytes to',
    'in chunks of 1',
    exporting((shelf) => {
      const reader = readerOf(shelf.stored());
      return () => reader;
    }),
  ],
  ['exports its live state', 'keeps an export', 'that it pinned', exporting((shelf) => () => readerOf(shelf.image()))],
  ['pins nothing', 'keeps an export', 'that it pinned', exporting((shelf) => () => readerOf(shelf.stored()))],
  [
    'reorders its data when it closes',
    'exports the same bytes after',
    'the same bytes after a restart',
    (shelf) =>
      (shelf.durable.close = (done) => {
        const { refused, books } = JSON.parse(shelf.stored()) as Record<string, unknown>;
        shelf.overwrite(JSON.stringify({ books, refused }));
        done();
      }),
  ],
  [
    'merges a restore into its state',
    'restores an export',
    'a restored state is',
    finishing((shelf, old) => (shelf.books = new Map([...old, ...shelf.books]))),
  ],
  ['stores a restore at once', 'keeps the stored', 'the state after open', finishing((shelf) => shelf.overwrite(shelf.image()))],
  [
    'deletes its data when a restore begins',
    'keeps the stored',
    'the state after open',
    restoring((shelf, sink) => {
      shelf.overwrite(emptyImage);
      return sink;
    }),
  ],
  [
    'continues a superseded restore',
    'keeps nothing',
    'damaged',
    (shelf) => {
      const restore = shelf.restore.bind(shelf);
      let sink: SnapshotSink | undefined;
      shelf.restore = () => {
        const current = (sink ??= restore());
        return {
          write: (chunk) => current.write(chunk),
          finish() {
            sink = undefined;
            current.finish();
          },
        };
      };
    },
  ],
  ['commits its head before its data', 'has the head and', together, apart('head', inNextStep)],
  ['commits its data before its head', 'has the head and', together, apart('image', inNextStep)],
  ['commits twice without yielding', 'has the head and', together, apart('head', (disk, step) => [disk.onWrite?.(), step()])],
  ['switches to a restored state before its head', 'has the old or', together, apart('image', inNextStep)],
  ['never syncs', 'has a checkpoint after', 'the head of the last', ({ disk }) => (disk.synced ??= structuredClone(disk.data))],
  [
    'reports a checkpoint before it has written it',
    'has a checkpoint after',
    'the head of the last',
    (shelf, sound) =>
      (shelf.durable.checkpoint = (head, done) => {
        sound.checkpoint(head, () => {});
        done({ bytes: shelf.image().length + 10 });
      }),
  ],
  [
    'does not sync a deletion',
    'is empty after a crash',
    'expected "empty"',
    ({ durable, disk }, sound) =>
      (durable.clear = (key, done) => {
        disk.synced = structuredClone(disk.data);
        sound.clear(key, done);
      }),
  ],
  ['holds a whole restore', 'lowers', 'below 2 during a restore', (shelf) => (shelf.flush = () => {})],
  ['does not call onPressure', 'lowers', 'onPressure is called', (shelf) => (shelf.flush = () => void (shelf.unsaved = 0))],
  [
    'calls back twice',
    'discards',
    'close calls back once',
    ({ durable }) => (durable.close = (done) => [done, done].forEach((call) => call())),
  ],
  [
    'fails in the background',
    'lowers',
    'onFailure is not called (bad sector)',
    finishing(({ context }) => context.onFailure(failure('E_IO', 'bad sector', 74))),
  ],
];

for (const { title, run } of plan(durableSuite(durableShelfSubject()), { keys: true, pressure: true, unknownData: true }))
  test(`a sound engine ${title}`, () => expect(run()).resolves.toBeUndefined());

test.each(broken)('the suite fails an engine that %s', async (_defect, name, rule, spoil) => {
  const found = durableSuite(durableShelfSubject(spoil)).find((each) => each.name.startsWith(name));
  await expect(found?.run()).rejects.toThrow(rule);
});

test('every case fails for some engine', () => {
  const cases = durableSuite(durableShelfSubject());
  expect(cases.filter(({ name }) => !broken.some(([, start]) => name.startsWith(start)))).toEqual([]);
});

test('a subject without crash skips the cases about crashes, and passes them if it runs them all the same', async () => {
  const { commands, queries, open } = durableShelfSubject();
  const cases = plan(durableSuite({ commands, queries, open }), { keys: true, pressure: true, unknownData: true });
  const skipped = cases.filter((one) => one.skipped);
  expect(skipped.map(({ title }) => title.endsWith('(the subject has no crash)'))).toEqual([true, true, true, true]);
  for (const { run } of skipped) await expect(run()).resolves.toBeUndefined();
});

test('the suite for states in memory points to this one', async () => {
  for (const { run } of stateMachineSuite(shelfSubject(() => new DurableShelf({ data: new Map(), due: [] }))))
    await expect(run()).rejects.toThrow('durableSuite from @quorate/conformance/durable');
});

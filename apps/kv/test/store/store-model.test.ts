import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { KvEvent } from '../../src/store/index.ts';
import { NaiveModel, type ModelAnswer, type ModelOp, type ModelTxn } from '../fixtures/naive-model.ts';
import { StoreDriver } from '../fixtures/store-driver.ts';
import { scaled } from '../../../../tests/support/test-size.ts';

// Only a few keys, so that operations often affect the same ones; some of them would break a careless map.
const key = fc.constantFrom('a', 'ab', 'b', 'ba', 'c', '\0', '\0\0', '\xff', '\xff\xff', '__proto__', 'constructor', 'toString');
const rangeEnd = fc.oneof(
  { weight: 2, arbitrary: fc.constant('') },
  { weight: 1, arbitrary: fc.constant('\0') },
  { weight: 3, arbitrary: key },
);
const value = fc.constantFrom('', '0', '1', '10', '\0', 'x'.repeat(200));
const smallRevision = fc.integer({ min: -1, max: 60 });

const leaseId = fc.constantFrom(1n, 2n ** 63n - 1n, -5n);
const lease = fc.oneof(
  { weight: 6, arbitrary: fc.constant(0n) },
  { weight: 3, arbitrary: leaseId },
  fc.constant('keep' as const),
);
const put = fc.record({
  key,
  value,
  lease,
  prevKv: fc.boolean(),
  ignoreValue: fc.integer({ min: 0, max: 5 }).map((n) => n === 0),
});
const remove = fc.record({ key, rangeEnd, prevKv: fc.boolean() });
const filter = fc.oneof({ weight: 9, arbitrary: fc.constant(0) }, { weight: 1, arbitrary: fc.integer({ min: 1, max: 40 }) });
const range = fc.record({
  key,
  rangeEnd,
  limit: fc.integer({ min: -1, max: 4 }),
  revision: fc.oneof({ weight: 2, arbitrary: fc.constant(0) }, { weight: 1, arbitrary: smallRevision }),
  sortOrder: fc.constantFrom(0, 0, 1, 2),
  sortTarget: fc.constantFrom(0, 0, 0, 1, 2, 3, 4),
  keysOnly: fc.boolean(),
  countOnly: fc.integer({ min: 0, max: 4 }).map((n) => n === 0),
  minMod: filter,
  maxMod: filter,
  minCreate: filter,
  maxCreate: filter,
});
const compare = fc.record({
  key,
  rangeEnd,
  target: fc.constantFrom('version', 'create', 'mod', 'value' as const),
  result: fc.integer({ min: 0, max: 3 }),
  number: fc.integer({ min: -1, max: 12 }),
  text: value,
});
const txn: fc.Arbitrary<ModelTxn> = fc.letrec<{ txn: ModelTxn; op: ModelOp }>((tie) => ({
  txn: fc.record({
    compare: fc.array(compare, { maxLength: 2 }),
    success: fc.array(tie('op'), { maxLength: 4 }),
    failure: fc.array(tie('op'), { maxLength: 4 }),
  }),
  op: fc.oneof(
    { maxDepth: 2 },
    range.map((inner) => ({ range: inner })),
    put.map((inner) => ({ put: inner })),
    remove.map((inner) => ({ remove: inner })),
    tie('txn').map((inner) => ({ txn: inner })),
  ),
})).txn;

interface Subject {
  range(request: typeof range extends fc.Arbitrary<infer T> ? T : never): ModelAnswer;
  put(request: typeof put extends fc.Arbitrary<infer T> ? T : never): ModelAnswer;
  remove(request: typeof remove extends fc.Arbitrary<infer T> ? T : never): ModelAnswer;
  txn(request: ModelTxn): ModelAnswer;
  compact(revision: number): ModelAnswer;
  grant(id: bigint): ModelAnswer;
  revoke(id: bigint): ModelAnswer;
}

type Step = { readonly run: (subject: Subject) => ModelAnswer; toString(): string } | { readonly restart: number };

function step<T>(
  arbitrary: fc.Arbitrary<T>,
  name: string,
  run: (subject: Subject, request: T) => ModelAnswer,
): fc.Arbitrary<Step> {
  return arbitrary.map((request) => ({
    run: (subject) => run(subject, request),
    toString: () => `${name} ${fc.stringify(request)}`,
  }));
}

const leaseSteps = [
  { weight: 3, arbitrary: step(leaseId, 'grant', (subject, id) => subject.grant(id)) },
  { weight: 1, arbitrary: step(leaseId, 'revoke', (subject, id) => subject.revoke(id)) },
];

const stepsOf = (version: number): fc.Arbitrary<Step[]> =>
  fc.array(
    fc.oneof(
      ...(version > 1 ? leaseSteps : []),
      { weight: 5, arbitrary: step(put, 'put', (subject, request) => subject.put(request)) },
      { weight: 2, arbitrary: step(remove, 'remove', (subject, request) => subject.remove(request)) },
      { weight: 4, arbitrary: step(range, 'range', (subject, request) => subject.range(request)) },
      { weight: 4, arbitrary: step(txn, 'txn', (subject, request) => subject.txn(request)) },
      { weight: 1, arbitrary: step(smallRevision, 'compact', (subject, revision) => subject.compact(revision)) },
      { weight: 1, arbitrary: fc.integer({ min: 1, max: 100 }).map((restart) => ({ restart })) },
    ),
    // Without this size fast-check generates arrays of about ten items.
    { maxLength: 80, size: 'max' },
  );

/** Like `toEqual`, which is too slow to call for every step, and so only runs to report a difference. */
function expectEqual(actual: unknown, expected: unknown, during: { toString(): string }): void {
  if (!isDeepStrictEqual(actual, expected)) expect(actual, during.toString()).toEqual(expected);
}

function textOf(event: KvEvent): string {
  return [event.modRevision, event.sub, event.createRevision, event.version, event.lease, event.key, event.value].join(' ');
}

describe.each([1, 2])('version %i of the store against a naive model', (version) => {
  const steps = stepsOf(version);

  test('gives the same replies for any commands, across snapshots and restores', async () => {
    await fc.assert(
      fc.property(steps, (all) => {
        const store = new StoreDriver(undefined, version);
        const twin = new StoreDriver(undefined, version);
        const model = new NaiveModel(version);
        for (const each of all) {
          if ('restart' in each) store.restart(each.restart);
          else {
            expectEqual(each.run(store), each.run(model), each);
            each.run(twin);
          }
        }
        // From version 2 on, a compaction keeps the changes of its own revision.
        const kept = twin.events.filter(({ modRevision }) => modRevision >= model.compacted + (version > 1 ? 0 : 1));
        for (const one of [store, twin]) expect(one.watchable().map(textOf)).toEqual(kept.map(textOf));
        // A restored member and one that was not restored must have the same state.
        expect(store.machine.stateHash()).toBe(twin.machine.stateHash());
      }),
      { numRuns: scaled(150) },
    );
  });

  test('gives the same replies if work spans many turns, and no reader sees half a command', async () => {
    let reads = 0;
    const stepSize = fc.record({ keys: fc.integer({ min: 1, max: 3 }), bytes: fc.constantFrom(1, 60, 300) });
    await fc.assert(
      fc.property(stepSize, steps, (slow, all) => {
        const store = new StoreDriver(slow, version);
        // The first command of a version changes the format of snapshots, and so the hash, as it begins.
        store.remove({ key: 'nothing', rangeEnd: '', prevKv: false });
        const model = new NaiveModel(version);
        const everything = { ...emptyRange, key: '\0', rangeEnd: '\0' };
        for (const each of all) {
          if ('restart' in each) store.restart(each.restart);
          else {
            const { machine } = store;
            const before = { hash: machine.stateHash(), contents: model.range(everything) };
            const checkUnchanged = (): void => {
              store.between = undefined;
              expectEqual({ hash: machine.stateHash(), contents: store.range(everything) }, before, each);
              store.between = checkUnchanged;
              reads++;
            };
            store.between = checkUnchanged;
            const answer = each.run(store);
            store.between = undefined;
            expectEqual(answer, each.run(model), each);
          }
        }
      }),
      { numRuns: scaled(150) },
    );
    expect(reads).toBeGreaterThan(scaled(1000));
  });

  test('shows a large range within a txn as it was before the later operations', () => {
    const [store, model] = [new StoreDriver(undefined, version), new NaiveModel(version)];
    const all = { ...emptyRange, key: '\0', rangeEnd: '\0' };
    const write = { key: 'k5', value: 'new', prevKv: false, ignoreValue: false };
    const success = [
      { put: { ...write, key: 'k1' } },
      { range: all },
      { range: { ...all, limit: 7 } },
      { put: write },
      { put: { ...write, key: 'k77' } },
      { remove: { key: 'k2', rangeEnd: 'k5', prevKv: false } },
      { range: all },
    ];
    const answers = [store, model].map((subject) => {
      for (let i = 0; i < 10; i++) subject.put({ ...write, key: `k${i}`, value: String(i).repeat(80_000) });
      return subject.txn({ compare: [], success, failure: [] });
    });
    expect(answers[0]).toEqual(answers[1]);
  });

  test('emits one event per changed key, in order, and replaying them gives the newest contents', async () => {
    await fc.assert(
      fc.property(steps, (all) => {
        const store = new StoreDriver(undefined, version);
        const replayed = new Map<string, string>();
        let before = { revision: 0, sub: 0 };
        for (const each of all) if (!('restart' in each)) each.run(store);
        for (const event of store.events) {
          const name = String.fromCharCode(...event.key);
          const { modRevision: revision, sub } = event;
          expect(revision > before.revision ? sub === 0 : revision === before.revision && sub === before.sub + 1).toBe(true);
          before = { revision, sub };
          if (event.type === 'delete') replayed.delete(name);
          else replayed.set(name, String.fromCharCode(...event.value));
        }
        const everything = { ...emptyRange, key: '\0', rangeEnd: '\0' };
        const answer = store.range(everything);
        const kvs = 'kvs' in answer ? answer.kvs : [];
        expect(new Map(kvs.map((kv) => [kv.key, kv.value]))).toEqual(replayed);
      }),
      { numRuns: scaled(60) },
    );
  });
});

const emptyRange = {
  key: '',
  rangeEnd: '',
  limit: 0,
  revision: 0,
  sortOrder: 0,
  sortTarget: 0,
  keysOnly: false,
  countOnly: false,
  minMod: 0,
  maxMod: 0,
  minCreate: 0,
  maxCreate: 0,
};

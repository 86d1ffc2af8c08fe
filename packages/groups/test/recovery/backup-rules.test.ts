import { failure } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { Backups } from '../../src/recovery/backups.ts';
import { Seeding } from '../../src/recovery/seeding.ts';
import { configOf, notApplied, ScriptedNode, unknown } from '../support/scripted-node.ts';

const counters = { version: 1, versionInForce: 2, ordinal: 7, clusterMs: 70 };

/** `applied` has, for each node, how far its replica is or what it answers instead. */
function start(applied = [5, 5, 5], bytes = Buffer.of(1, 2, 3), config = configOf(1, [1, 2, 3])) {
  const node = new ScriptedNode().withGroup();
  const captures = [];
  const capture = (consistency, _deadlineMs, done) => {
    let offset = 0;
    const next = (max) => (offset < bytes.length ? bytes.subarray(offset, (offset += Math.min(max, 200_000))) : undefined);
    const state = { ...counters, consistency, next, close: () => (state.isClosed = true) };
    captures.push(state);
    done(undefined, state);
  };
  node.replicas = { of: () => ({ machine: { name: 'm' }, replica: { capture, status: () => ({ tokenOffset: 900 }) } }) };
  node.answer = (id, name) => {
    if (name !== 'census') return undefined;
    const given = applied[id - 1];
    return typeof given === 'number' ? { node: id, member: id, applied: given, config } : given;
  };
  const backups = new Backups(node);
  const open = (more) =>
    node.call((done) => backups.open({ name: 'g', consistency: 'linearizable', ...more }, node.nowMs + 250, done), 250);
  return { node, backups, captures, open };
}

describe('a backup', () => {
  test.each([
    ['local', [5, 6, 4], undefined, 2],
    ['local', [5, 5, 5], undefined, 1],
    ['local', [5, 6, 4], 'n3', 3],
    ['local', [5, 'starting', 4], undefined, 'E_NOT_READY'],
    ['local', [5, unknown(), 4], undefined, 'E_NOT_READY'],
    ['local', [5, 'starting', 4], 'n3', 3],
    ['local', [5, 'gone', 4], 'n2', 'E_UNAVAILABLE'],
    ['linearizable', [5, 6, 'starting'], undefined, 1],
    ['linearizable', ['gone', 'gone', 'starting'], undefined, 'E_NOT_READY'],
    ['linearizable', ['gone', 'gone', 'gone'], undefined, 'E_UNAVAILABLE'],
  ])('that is %s, with replicas at %j and from %s, gives %s', (consistency, applied, from, expected) => {
    const { node, open, captures } = start(applied);
    const { error } = open({ consistency, from });
    expect(error?.code ?? node.asked.at(-1).node).toBe(expected);
    expect(captures).toMatchObject(error === undefined ? [{ consistency }] : []);
  });

  test('is refused for a partition, and asks the directory for a group that is unknown here', () => {
    const { node, open } = start();
    node.apply({ do: 'createSpace', name: 's', kind: 'm', placement: {}, settings: '', exclusive: true });
    expect([open({ name: 'partition/2' }).error.code, open({ name: 'h' }).error.code]).toEqual(['E_USAGE', 'E_NO_GROUP']);
    node.onCatchUp = unknown;
    expect([open({ name: 'h' }).error.code, open().error]).toEqual(['E_TIMEOUT', undefined]);
  });

  test.each([0, 1, 2 ** 19, 2 ** 19 + 1])('of %i bytes arrives whole, however slowly it is read', (length) => {
    const bytes = Buffer.alloc(length, 'seventy');
    const { node, open } = start(undefined, bytes);
    const backup = open().result;
    const reads = [1, 2, 3].map(() => node.call(backup.next, 80_000));
    expect(reads.at(-1)).toEqual({ error: undefined, result: undefined });
    expect(Buffer.concat(reads.flatMap(({ result }) => result ?? [])).equals(bytes)).toBe(true);
    expect(backup.info).toMatchObject({ ...counters, tokenOffset: 900, stateMachine: 'm', clusterId: 'c/1' });
  });

  const lose = () => {
    throw notApplied('E_STOPPED');
  };
  test.each([
    ['its source has restarted', ({ node }) => (node.incarnation += 1)],
    ['its session has expired', ({ node }) => node.advance(90_000)],
    ['its connection was lost', ({ node }) => [false, true].map((isUp) => node.setUp(1, isUp))],
    ['its state cannot be read', ({ captures }) => (captures[0].next = lose)],
    ['its node stops', ({ backups }) => backups.stop()],
  ])('fails instead of ending early if %s', (_case, fault) => {
    const parts = start();
    const backup = parts.open().result;
    fault(parts);
    expect(parts.node.call(backup.next).error.message).toContain('interrupted');
  });

  test('has a session of its own, of which a node keeps 16', () => {
    const { node, open, captures } = start();
    const [first, second] = Array.from({ length: 16 }, () => open().result);
    expect(open().error.code).toBe('E_OVERLOADED');
    first.close();
    node.setUp(2, false);
    expect([captures[0].isClosed, open().error, node.call(second.next).result]).toEqual([
      true,
      undefined,
      Uint8Array.of(1, 2, 3),
    ]);
  });
});

describe('a seeded group', () => {
  function writing(node = new ScriptedNode().withGroup()) {
    const seed = { group: { name: 'g', machine: 'm', placement: {} }, initial: { state: [] }, replaces: 1, objection() {} };
    const parts = { node, seed, seeding: new Seeding(node) };
    node.answer = () => null;
    node.replicas = { seed: (_record, _write, done) => (parts.written = done) };
    return Object.assign(parts, { outcome: node.call((done) => parts.seeding.run(seed, done), 5000) });
  }

  test('gets its name only once its state is written, and then all nodes learn of it', () => {
    const { node, written, outcome } = writing();
    expect([node.directory.named('g').id, 'error' in outcome]).toEqual([1, false]);
    written();
    node.advance(5000);
    expect([node.directory.named('g').id, outcome]).toStrictEqual([2, { error: undefined, result: undefined }]);
    expect(node.asked).toEqual([1, 2, 3, 4].map((id) => ({ node: id, name: 'catch-up', body: node.directory.ordinal })));
  });

  test.each([
    ['the write fails', () => failure('E_CORRUPT', 'bad', 74), 'E_CORRUPT'],
    ['the old group recovers at the last moment', ({ seed }) => void (seed.objection = () => notApplied('E_USAGE')), 'E_USAGE'],
    ['the old group is dropped', ({ node }) => void node.apply({ do: 'drop', group: 1 }), 'E_NO_GROUP'],
  ])('is abandoned if %s', (_case, fault, code) => {
    const parts = writing();
    parts.written(fault(parts));
    parts.node.advance(5000);
    expect([parts.outcome.error.code, parts.node.directory.groups.has(2)]).toEqual([code, false]);
  });

  test('is not abandoned while the reply to its reservation is on its way', () => {
    const node = new ScriptedNode().withGroup();
    const { submit } = node.directoryReplica;
    node.directoryReplica.submit = (entry, deadlineMs, done) =>
      submit(entry, deadlineMs, (...reply) => node.host.at(node.nowMs + 2500, () => done(...reply)));
    const { written, outcome } = writing(node);
    expect(outcome).toEqual({});
    written();
    node.advance(5000);
    expect([node.directory.named('g').id, outcome.error]).toEqual([2, undefined]);
  });

  test("of another node is left alone, and a node's stop waits for its own", () => {
    const { node, seeding, written, outcome } = writing();
    node.apply({ do: 'reserve', name: 'h', machine: 'm', placement: {}, node: 2, incarnation: 1 });
    node.advance(5000);
    const stop = node.call((done) => seeding.stop(done));
    expect([node.directory.groups.size, 'error' in stop]).toEqual([3, false]);
    written();
    expect([outcome.error.code, 'error' in stop]).toEqual(['E_STOPPED', true]);
  });
});

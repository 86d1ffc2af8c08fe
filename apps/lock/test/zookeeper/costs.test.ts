import { describe, expect, test } from 'vitest';
import { lockCommands } from '../../src/machine/index.ts';
import { lockQueries } from '../../src/machine/lock-commands.ts';
import { ZnodeRows } from '../../src/machine/znodes/packed/znode-rows.ts';
import { WatchedPath } from '../../src/zookeeper/watches/watch-table.ts';
import { LockDriver } from '../fixtures/lock-driver.ts';
import { ManualMember } from './manual-member.ts';

const many = (count, make) => Array.from({ length: count }, (_, i) => make(i));
const create = (path, fields) => ({ op: 'create', path, ...fields });
const multi = (operations) => ({ op: 'multi', operations });
const chain = (depth, top = '') => many(depth, (i) => create(top + '/a'.repeat(i + 1)));
const quota = (path) => ['', '/zookeeper_limits', '/zookeeper_stats'].map((name) => create(`/zookeeper/quota${path}${name}`));

let work = 0;

/** Runs `run` while each call of a method adds to the work. A spy would record all calls. */
function counting(target, name, weigh, run) {
  const original = target[name];
  target[name] = function (...values) {
    work += weigh(...values);
    return original.apply(this, values);
  };
  try {
    run();
  } finally {
    target[name] = original;
  }
}

/** Makes each read of a field add to the work. */
function countReads(items, field) {
  for (const item of items) {
    const value = item[field];
    Object.defineProperty(item, field, { get: () => (work++, value) });
  }
}

const one = () => 1;
const keyLength = (key) => (typeof key === 'string' ? key.length : 1);

/** The work for four times the input, divided by that for the input: 4 is linear, 16 quadratic. Rows, map keys and watchers count. */
function growth(prepare) {
  const [small, large] = [40, 160].map((size) => {
    const member = new ManualMember();
    const run = prepare(size, member.connect(), member);
    work = 0;
    const withMaps = () => counting(Map.prototype, 'get', keyLength, () => counting(WatchedPath.prototype, 'kindsOf', one, run));
    counting(ZnodeRows.prototype, 'int', one, withMaps);
    return work;
  });
  return large / small;
}

describe('the work grows no faster than the input', () => {
  test.each(
    Object.entries({
      'for a deep path with a quota and a recursive watch on each level': (n, { send }) => {
        const watches = chain(n).map(({ path }) => ({ op: 'addWatch', path, mode: 1 }));
        send(...chain(n), ...chain(n, '/zookeeper/quota'), ...quota('/a'), ...watches);
        return () => send(create(`${'/a'.repeat(n)}/b`));
      },
      'for counting the descendants of a large subtree': (n, { send }) => {
        send(...many(n, (i) => create(`/n${i}`)));
        return () => send(...many(n, () => ({ op: 'getAllChildrenNumber', path: '/' })));
      },
      'for a multi that sets a quota on a large subtree again and again': (n, { send }) => {
        const path = '/zookeeper/quota/q/zookeeper_stats';
        send(create('/q'), ...many(n, (i) => create(`/q/n${i}`)), ...quota('/q').slice(0, 2));
        return () => send(multi(many(n, (i) => (i % 2 === 0 ? create(path) : { op: 'delete', path }))));
      },
      'for a large multi under a long ACL': (n, { send }, { machine }) => {
        const acl = many(20 * n, (i) => ({ permissions: 31, scheme: 'sasl', id: `u${i}` }));
        send(create('/p', { acl: [...acl, { permissions: 31, scheme: 'world', id: 'anyone' }] }));
        for (const field of ['permissions', 'id']) countReads(machine.tree.get('/p').acl, field);
        return () => send(multi([...many(n, (i) => create(`/p/n${i}`)), { op: 'check', path: '/none' }]));
      },
      'for a wide multi on a znode with many watchers of its children': (n, { send }, member) => {
        for (let i = 0; i < n; i++) member.connect().send({ op: 'getChildren', path: '/', watch: true });
        return () => send(multi(many(n, () => ({ op: 'setData', path: '/' }))));
      },
      'for a forced release of many readers before many writers': (n) => {
        const driver = new LockDriver();
        for (let i = 0; i < 2 * n; i++) driver.acquire(driver.open(), 'l', { mode: i < n ? 'shared' : 'exclusive' });
        const { holds, waits } = driver.machine.state.table.get('l');
        countReads([...holds, ...waits], 'session');
        return () => driver.run(lockCommands.forceRelease({ by: '', reason: '', lock: 'l' }));
      },
      'for the wait graph of a session that holds and waits for many permits': (n) => {
        const driver = new LockDriver();
        const session = driver.open();
        for (let i = 0; i < 2 * n; i++) driver.acquire(session, 's', { mode: 'permit', permits: n });
        countReads(driver.machine.state.table.get('s').holds, 'session');
        return () => driver.query(lockQueries.waitGraph());
      },
    }),
  )('%s', (_name, prepare) => {
    expect(growth(prepare)).toBeLessThan(5);
  });
});

test('no text that V8 would hash by its length alone becomes a key of a map or a set', () => {
  const client = new ManualMember().connect();
  const name = 'x'.repeat(16_384);
  const path = `/${name}`;
  const isLong = (key) => Number(keyLength(key) > 16_383);
  const run = () =>
    client.send(
      { op: 'exists', path, watch: true },
      { op: 'addWatch', path, mode: 1 },
      create(path, { acl: ['anyone', name].map((id, i) => ({ permissions: 31, scheme: i === 0 ? 'world' : 'sasl', id })) }),
      create(`${path}/a`),
    );
  work = 0;
  counting(Map.prototype, 'set', isLong, () => counting(Set.prototype, 'add', isLong, run));
  expect([work, client.received.filter((received) => 'type' in received).map((event) => event.path)]).toEqual([
    0,
    [path, `${path}/a`],
  ]);
});

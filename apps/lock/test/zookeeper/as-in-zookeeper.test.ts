import { describe, expect, test } from 'vitest';
import { treeCommands } from '../../src/machine/znodes/tree-commands.ts';
import { createFlags, errorCodes, eventTypes, permissions } from '../../src/jute/codes.ts';
import { bytes, ManualMember } from './manual-member.ts';

// The values are ZooKeeper 3.9.6's. tests/interop/test/zookeeper-oracle compares with a running one.

const create = (path, more = {}) => ({ op: 'create', path, ...more });
const multi = (...operations) => ({ op: 'multi', operations });
const connect = () => new ManualMember().connect();

/** Returns a client, after creating the znode `/q` with four bytes under a hard quota. */
function underQuota(limits) {
  const client = connect();
  client.send(create('/q', { data: bytes('1234') }), create('/zookeeper/quota/q'));
  client.send(create('/zookeeper/quota/q/zookeeper_limits', { data: bytes(`count=-1,bytes=-1=;${limits}`) }));
  client.send(create('/zookeeper/quota/q/zookeeper_stats'));
  return client;
}

describe('as in ZooKeeper', () => {
  test.each([
    ['createContainer with the flags of a persistent znode', { op: 'createContainer', path: '/a', flags: 0 }, true],
    ['createContainer with those of an ephemeral one', { op: 'createContainer', path: '/a', flags: 1 }, true],
    ['create with those of a container', create('/a', { flags: createFlags.container }), false],
    ['the same in a multi', multi(create('/a', { flags: createFlags.container })), true],
  ])('%s decides on a container', (_name, operation, isContainer) => {
    const member = new ManualMember();
    const client = member.connect();
    client.send(operation, create('/a/b'), { op: 'delete', path: '/a/b' });
    expect(client.received.map(({ error }) => error)).toEqual([0, 0, 0]);
    member.apply({ command: treeCommands.reap() });
    expect(client.send({ op: 'exists', path: '/a' }).error).toBe(isContainer ? errorCodes.noNode : errorCodes.ok);
  });

  test.each([-1, createFlags.ttl, 7])('a create with the flags %i makes its whole multi malformed', (flags) => {
    expect(connect().send(multi(create('/a', { flags })))).toEqual({ error: errorCodes.marshalling });
  });

  test('in a multi, createTTL with the flags of a persistent znode is a plain create', () => {
    const { results } = connect().send(multi({ op: 'createTtl', path: '/a', flags: 0, ttlMs: 5 }));
    expect(results).toEqual([{ error: errorCodes.ok, path: '/a' }]);
  });

  test('a multiRead sets no watch', () => {
    const client = connect();
    const { results } = client.send({ op: 'multiRead', operations: [{ op: 'getData', path: '/', watch: true }] });
    expect(results).toMatchObject([{ error: errorCodes.ok }]);
    expect(client.send({ op: 'checkWatches', path: '/', mode: 3 }).error).toBe(errorCodes.noWatcher);
  });

  test('addWatch accepts an invalid path', () => {
    expect(connect().send({ op: 'addWatch', path: '/a//b', mode: 0 }).error).toBe(errorCodes.ok);
  });

  test('getEphemerals takes a slash between spaces for the root', () => {
    const { names } = connect().send(create('/a', { flags: createFlags.ephemeral }), { op: 'getEphemerals', path: ' / ' });
    expect(names).toEqual(['/a']);
  });

  test('a client that closes its session gets the deletion events of its znodes before the reply', () => {
    const member = new ManualMember();
    const client = member.connect();
    client.send(create('/a', { flags: createFlags.ephemeral }), { op: 'exists', path: '/a', watch: true });
    client.send({ op: 'addWatch', path: '/b', mode: 0 }, { op: 'closeSession' });
    expect(client.received.slice(3)).toMatchObject([{ type: eventTypes.deleted, path: '/a' }, { error: errorCodes.ok }]);
    expect(member.server.load().watches).toBe(0);
  });

  test('a hard quota is checked before the version', () => {
    const client = underQuota('byteHardLimit=5');
    const errorOf = (text) => client.send({ op: 'setData', path: '/q', data: bytes(text), version: 7 }).error;
    expect([errorOf('123456'), errorOf('12345')]).toEqual([errorCodes.quotaExceeded, errorCodes.badVersion]);
  });

  test.each([
    ['', errorCodes.ok],
    ['ann/host@REALM', errorCodes.ok],
    ['a@b@c', errorCodes.invalidAcl],
    ['a/b/c@REALM', errorCodes.invalidAcl],
  ])('the name "%s" in the scheme sasl gets %i', (id, error) => {
    expect(connect().send(create('/a', { acl: [{ permissions: permissions.all, scheme: 'sasl', id }] })).error).toBe(error);
  });

  test('the refusal of an unknown request has the zxid -1', () => {
    const { socket, send } = connect();
    expect(send({ op: 'check', path: '/' }).error).toBe(errorCodes.unimplemented);
    expect(socket.output.readBigInt64BE(8)).toBe(-1n);
  });
});

describe('unlike in ZooKeeper', () => {
  test('a hard quota holds within a multi', () => {
    const { results } = underQuota('countHardLimit=2').send(multi(create('/q/a'), create('/q/b')));
    expect(results).toEqual([{ error: errorCodes.ok }, { error: errorCodes.quotaExceeded }]);
  });

  test('data beyond a hard quota may shrink', () => {
    expect(underQuota('byteHardLimit=1').send({ op: 'setData', path: '/q', data: bytes('123') }).error).toBe(errorCodes.ok);
  });

  test('a new ACL applies to a write that is pipelined right after it', () => {
    const acl = [{ permissions: permissions.read, scheme: 'world', id: 'anyone' }];
    const { error } = connect().send(create('/a'), { op: 'setAcl', path: '/a', acl }, { op: 'setData', path: '/a' });
    expect(error).toBe(errorCodes.noAuth);
  });

  test('createTTL without a time to live is refused', () => {
    expect(connect().send({ op: 'createTtl', path: '/a', flags: 0, ttlMs: -1 }).error).toBe(errorCodes.badArguments);
  });
});

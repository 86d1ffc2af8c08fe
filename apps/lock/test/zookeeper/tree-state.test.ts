import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeLockReply, lockCommands, lockStateMachine } from '../../src/machine/index.ts';
import { treeCommands } from '../../src/machine/znodes/tree-commands.ts';
import { createFlags, errorCodes } from '../../src/jute/codes.ts';
import { bytes, ManualMember, restore } from './manual-member.ts';

const path = fc.constantFrom('/a', '/a/b', '/a/c', '/a/b/d', '/e');
const data = fc.option(fc.uint8Array({ maxLength: 2 }), { nil: undefined });
const acl = fc.constantFrom(
  [{ permissions: 31, scheme: 'world', id: 'anyone' }],
  [{ permissions: 31, scheme: 'ip', id: '10.0.0.0/8' }],
);
const write = fc.oneof(
  { weight: 3, arbitrary: fc.record({ op: fc.constant('create'), path, data, acl, flags: fc.constantFrom(0, 0, 0, 1, 2, 4) }) },
  fc.record({ op: fc.constant('setData'), path, data }),
  fc.record({ op: fc.constant('delete'), path }),
);
const operations = fc.array(
  fc.oneof(
    { weight: 4, arbitrary: write },
    fc.record({ op: fc.constant('setAcl'), path, acl }),
    fc.record({ op: fc.constant('multi'), operations: fc.array(write, { maxLength: 3 }) }),
  ),
  { maxLength: 25, size: 'max' },
);
const runs = { numRuns: 40 };

describe('the tree', () => {
  test('is in a snapshot as it was when that began, and a member restored from it stays equal', async () => {
    await fc.assert(
      fc.property(operations, operations, (before, after) => {
        const member = new ManualMember();
        const client = member.connect();
        client.send(...before);
        const [reader, expected] = [member.machine.snapshot(), member.snapshot()];
        const copy = new ManualMember();
        restore(copy.machine, expected);
        copy.ordinal = member.ordinal;
        const apply = member.apply.bind(member);
        member.apply = (one) => (copy.apply({ command: one.command }), apply(one));
        client.send(...after);
        expect(copy.machine.tree.bytes).toBe(member.machine.tree.bytes);
        client.send({ op: 'closeSession' });
        expect(member.snapshot(reader)).toEqual(expected);
        expect(copy.snapshot()).toEqual(member.snapshot());
      }),
      runs,
    );
  });

  test('keeps nothing of a multi that fails', async () => {
    await fc.assert(
      fc.property(operations, fc.array(write, { maxLength: 6 }), (before, writes) => {
        const member = new ManualMember();
        const client = member.connect();
        client.send(...before, { op: 'addWatch', path: '/', mode: 1 });
        const records = () => Array.from(member.machine.tree.nodes(), (node) => JSON.stringify(node.record())).toSorted();
        const [nodes, size, received] = [records(), member.machine.tree.bytes, client.received.length];
        client.send({ op: 'multi', operations: [...writes, { op: 'check', path: '/none' }] });
        expect([records(), member.machine.tree.bytes, client.received.length]).toEqual([nodes, size, received + 1]);
      }),
      runs,
    );
  });

  test('takes any bytes as a request or a command', async () => {
    const member = new ManualMember();
    const field = fc.oneof(
      fc.constantFrom([0, 0, 0, 2, 47, 97], [255, 255, 255, 255], [0, 0, 0, 1], [127, 255, 255, 255]),
      fc.array(fc.nat(255), { maxLength: 5 }),
    );
    const type = fc.oneof(fc.integer({ min: 1, max: 22 }), fc.integer({ min: 100, max: 107 }));
    await fc.assert(
      fc.property(type, fc.array(field, { maxLength: 8 }), (number, fields) => {
        const { socket, conversation } = member.connect();
        conversation.ended();
        const body = fields.flat();
        socket.listener.received(Uint8Array.from([0, 0, 0, 8 + body.length, 0, 0, 0, 1, 0, 0, 0, number, ...body]));
        member.apply({ command: Uint8Array.from([7, number % 5, ...body]) });
        member.settle();
        socket.listener.closed();
      }),
      { numRuns: 300 },
    );
    expect(restore(lockStateMachine(), member.snapshot()).stateHash()).toBe(member.machine.stateHash());
  });

  test('is unchanged, and left out of snapshots, while version 1 is active', () => {
    const member = new ManualMember();
    member.status.machine.versionInForce = 1;
    member.apply({
      command: treeCommands.connect({ session: 0, timeoutMs: 5000, lastZxid: 0, fingerprint: bytes('x'), name: '' }),
    });
    expect([member.machine.snapshot().version, member.machine.stateHash()]).toEqual([1, lockStateMachine().stateHash()]);
  });

  test('deletes emptied containers and expired znodes by cluster time', () => {
    const member = new ManualMember();
    const client = member.connect();
    client.send(
      ...['/used', '/full', '/unused'].map((name) => ({ op: 'createContainer', path: name })),
      ...['/used/a', '/full/a'].map((name) => ({ op: 'create', path: name })),
      { op: 'delete', path: '/used/a' },
      { op: 'createTtl', path: '/ttl', ttlMs: 1000 },
    );
    const leftAfter = (ms) => {
      member.nowMs += ms;
      member.apply({ command: treeCommands.reap() });
      return client.send({ op: 'getChildren', path: '/' }).names.join();
    };
    expect(leftAfter(900)).toBe('zookeeper,full,unused,ttl');
    client.send({ op: 'setData', path: '/ttl' });
    expect(leftAfter(900)).toBe('zookeeper,full,unused,ttl');
    expect(leftAfter(200)).toBe('zookeeper,full,unused');
    expect(leftAfter(300_000)).toBe('zookeeper,full');
  });

  test('takes no more once it is full, until something is deleted', () => {
    const member = new ManualMember();
    const client = member.connect();
    const create = { op: 'create', path: '/a', flags: createFlags.sequential };
    member.machine.tree.bytes = 2 ** 31 - 1;
    client.send(create, create, { op: 'delete', path: '/a0000000000' }, create);
    expect(client.received.map(({ error }) => error)).toEqual([0, errorCodes.quotaExceeded, 0, 0]);
  });
});

test.each([1, 2])('the first session of a new cluster is 2 and its first token 3, under version %i', (version) => {
  const member = new ManualMember();
  member.status.machine.versionInForce = version;
  // The beginning of a tenure, and the change of the version.
  member.ordinal = version;
  const run = (command) => decodeLockReply(member.apply({ command, done: () => {} }));
  expect(run(lockCommands.openSession(1000))).toMatchObject({ session: 2 });
  expect(run(lockCommands.acquire({ session: 2, lock: 'a', request: 1 }))).toMatchObject({ token: 3 });
});

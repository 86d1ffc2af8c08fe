import { consensusErrorCodes, encodeText } from '@quorate/interface';
import type { ApplySink, TransportHandlers } from '@quorate/interface';
import type { Hello } from '@quorate/runtime';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { EnvelopeReader } from '../src/apply/envelope.ts';
import { Cluster, kinds, type Answer, type Node } from './fixtures/cluster.ts';
import { ManualClient } from './fixtures/manual-client.ts';
import { runtimeCodec } from './fixtures/json-codec.ts';
import { Register } from './fixtures/machines/register.ts';
import { slotKind } from './fixtures/cores/slot-core.ts';

// Each test provokes an error, follows the advice in its message, and then succeeds.

const requests: readonly [string, (cluster: Cluster, node: Node) => Answer][] = [
  ['a command', (cluster, node) => cluster.submit(node, 'set a 1')],
  ['a read', (cluster, node) => cluster.query(node, 'a')],
];

describe.each(kinds)('advice over %s', (_name, kind) => {
  describe.each(requests)('for %s', (_what, ask) => {
    test('E_NO_LEADER: try again, once a majority runs', () => {
      const cluster = new Cluster(kind).start(1);
      expect(cluster.wait(ask(cluster, cluster.node(1))).error?.message).toMatch(/^E_NO_LEADER: .*Try again/u);
      cluster.start(2).elected();
      expect(cluster.wait(ask(cluster, cluster.node(1))).error).toBeUndefined();
    });

    test('E_NOT_READY and E_STOPPED: ask another member', () => {
      const cluster = new Cluster(kind).start(1, 2);
      const three = cluster.node(3);
      expect(cluster.wait(ask(cluster, three)).error?.message).toMatch(/^E_NOT_READY: .*Ask another member/u);
      expect(cluster.wait(ask(cluster, cluster.node(1))).error).toBeUndefined();
      cluster.start(3);
      three.replica.stop({ deadlineMs: cluster.world.nowMs + 1000, handOver: false }, () => {});
      expect(cluster.wait(ask(cluster, three)).error?.message).toMatch(/^E_STOPPED: .*Ask another member/u);
      expect(cluster.wait(ask(cluster, cluster.node(1))).error).toBeUndefined();
    });

    test('E_OVERLOADED: try again later', () => {
      const cluster = new Cluster(kind, { limits: { inFlightCommands: 16, pendingReads: 16 } }).start();
      const leader = cluster.elected();
      const answers = Array.from({ length: 17 }, () => ask(cluster, leader)).map((answer) => cluster.wait(answer));
      expect(answers.at(-1)?.error?.message).toMatch(/^E_OVERLOADED: .*Try again later/u);
      expect(cluster.wait(ask(cluster, leader)).error).toBeUndefined();
    });
  });

  test('E_TOO_LARGE: split the command', () => {
    const cluster = new Cluster(kind, { limits: { commandBytes: 1024 } }).start();
    const node = cluster.follower();
    const half = 'x'.repeat(1024 - 'append a '.length);
    const append = (text: string) => cluster.wait(cluster.submit(node, `append a ${text}`));
    expect(append(half + half).error?.message).toMatch(/^E_TOO_LARGE: .*the limit is 1024\. Split it/u);
    append(half);
    append(half);
    expect(cluster.wait(cluster.query(node, 'a')).text).toBe(half + half);
  });
});

test('E_USAGE: another replica for a second start', () => {
  const cluster = new Cluster(slotKind).start();
  expect(() => cluster.start(1)).toThrow(/^E_USAGE: .*Create a new one/u);
  cluster.restart(1);
  expect(cluster.wait(cluster.submit(cluster.node(1), 'set a 1')).error).toBeUndefined();
});

test('E_USAGE: a copy of bytes whose buffer can be resized, or is transferred', () => {
  const cluster = new Cluster(slotKind).start();
  const { replica, machine } = cluster.elected();
  const submit = (bytes: Uint8Array) => replica.submit(bytes, cluster.world.nowMs + 5000, () => {});
  // Use a Buffer, whose `slice` does not copy.
  const resizable = Buffer.from(new ArrayBuffer(10, { maxByteLength: 20 }));
  resizable.set(encodeText('append a x'));
  expect(() => submit(resizable)).toThrow(/Pass a copy: new Uint8Array\(command\)/u);
  submit(new Uint8Array(resizable));
  const transferred = new Uint8Array(resizable);
  const copy = transferred.slice();
  structuredClone(transferred, { transfer: [transferred.buffer] });
  expect(() => submit(transferred)).toThrow(/Copy the bytes before you transfer the buffer/u);
  submit(copy);
  cluster.world.until(() => machine.values.get('a') === 'xx', 'both commands');
});

test('a state machine is fixed: it calls goOn once, and replies within apply', () => {
  let calls = 2;
  let kept: ApplySink | undefined;
  const apply: Register['apply'] = (_command, _stamp, out) => {
    kept = out;
    out.reply(encodeText('done'));
    for (let i = 0; i < calls; i++) out.goOn?.(() => true);
  };
  const cluster = new Cluster(slotKind, { members: 1, stateMachine: () => Object.assign(new Register(), { apply }) }).start();
  const node = cluster.elected();
  cluster.wait(cluster.submit(node, 'first'));
  expect(node.failures[0]?.text).toMatch(/Call it only once.*Fix the state machine, then restart the members/su);
  calls = 1;
  cluster.restart(1);
  expect(cluster.wait(cluster.submit(node, 'second')).text).toBe('done');
  expect(() => kept?.reply(encodeText('late'))).toThrow(/Call it within apply/u);
});

test('E_OVERLOADED: a client uses another member', () => {
  const cluster = new Cluster(slotKind, { limits: { clientLinks: 1 } }).start();
  new ManualClient(cluster, 1, 'first').open();
  expect(() => new ManualClient(cluster, 1)).toThrow(/a link to the client listener/u);
  expect(cluster.network.refusals.at(-1)).toMatch(/^E_OVERLOADED: .*Use another member/u);
  expect(new ManualClient(cluster, 2).open().session).not.toBe(0);
});

test('E_PROTOCOL: a member is admitted at the other address', () => {
  const cluster = new Cluster(slotKind).start();
  const at = (url: string) => cluster.network.nodes.get(url)?.handlers as TransportHandlers;
  expect(JSON.stringify(at('c1').admit(at('m2').hello, undefined))).toMatch(/E_PROTOCOL: .*Use the other address/u);
  expect(at('m1').admit(at('m2').hello, undefined)).toMatchObject({ peer: 2 });
});

test('E_VERSION: the older side is upgraded, and catches up', () => {
  const cluster = new Cluster(slotKind).start(3);
  const handlers = cluster.network.nodes.get('m3')?.handlers as TransportHandlers;
  const hello = runtimeCodec.decode(handlers.hello) as Hello;
  Object.assign(handlers, { hello: runtimeCodec.encode({ ...hello, minVersion: 0, maxVersion: 0 }) });
  cluster.start(1, 2).wait(cluster.submit(cluster.node(1), 'set a 1'));
  expect(cluster.network.refusals.at(-1)).toMatch(/^E_VERSION: .*Upgrade the older side/u);
  cluster.restart(3);
  expect(cluster.wait(cluster.query(cluster.node(3), 'a')).text).toBe('1');
});

test('E_VERSION: the program that can read an entry finds it in the journal', () => {
  const cluster = new Cluster(slotKind, { members: 1 }).start();
  const node = cluster.elected();
  const older = vi.spyOn(EnvelopeReader.prototype, 'read').mockReturnValue('version');
  onTestFinished(() => older.mockRestore());
  cluster.wait(cluster.submit(node, 'append a x'));
  expect(node.failures[0]?.text).toMatch(/newer release .*Upgrade this member and start it again\. The data was not changed/u);
  older.mockRestore();
  cluster.restart(1);
  expect(cluster.wait(cluster.query(node, 'a')).text).toBe('x');
});

test('E_DECODE: the member that cannot read the frames is upgraded, and catches up', () => {
  const cluster = new Cluster(slotKind).start();
  const [leader, older] = [cluster.elected(), cluster.follower()];
  const handlers = cluster.network.nodes.get(`m${older.id}`)?.handlers as TransportHandlers;
  const frame = handlers.frame.bind(handlers);
  handlers.frame = (link) => frame(link, Uint8Array.of(0xff));
  cluster.wait(cluster.submit(leader, 'set a 1'));
  cluster.world.until(() => older.replica.status().counters.malformed > 0, 'a frame that cannot be read');
  expect(JSON.stringify(older.events)).toContain('E_DECODE: a malformed frame. Upgrade the older member');
  cluster.restart(older.id);
  expect(cluster.wait(cluster.query(older, 'a')).text).toBe('1');
});

test('E_OUT_OF_SEQUENCE: the missing commands are sent again', () => {
  const cluster = new Cluster(slotKind).start();
  const client = new ManualClient(cluster, cluster.elected().id).open();
  client.commands(2, ['append a y'], client.session, 1);
  expect(client.next(1)).toMatchObject([{ code: consensusErrorCodes.indexOf('E_OUT_OF_SEQUENCE') + 1 }]);
  client.commands(1, ['append a x', 'append a y']);
  expect(client.next(2)).toMatchObject([{ code: 0 }, { code: 0 }]);
  expect(cluster.wait(cluster.query(cluster.elected(), 'a')).text).toBe('xy');
});

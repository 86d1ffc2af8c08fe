import { decodeText, encodeText } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { counter, protocols, TestCluster } from '../support/cluster.ts';

/** Replies to a command with the number of commands so far, and to a query with as many bytes as it asks for. */
function sized(): StateMachine {
  let count = 0;
  return {
    name: 'sized',
    version: 1,
    apply: (_command, _stamp, out) => out.reply(encodeText(String(++count))),
    query: (request) => new Uint8Array(Number(decodeText(request))).fill(7),
    snapshot() {
      const chunks = [encodeText(String(count))];
      return { next: () => chunks.shift(), close() {} };
    },
    restore: () => ({ write: (chunk) => void (count = Number(decodeText(chunk))), finish() {} }),
  };
}

const machines = { counter, sized };
// The group lives in eu, so that us has no replica.
const nodes = { n1: { region: 'eu' }, n2: { region: 'eu' }, n3: { region: 'eu' }, far: { region: 'us' } };
const placement = { regions: ['eu'] };

describe.each(protocols)('%s', (_name, core) => {
  test('a node without a replica writes and reads, also after the leader is lost', async () => {
    const cluster = await TestCluster.start({ core, nodes, machines });
    await cluster.run(cluster.node('n1').createGroup('a', { machine: 'counter', placement }));
    const group = cluster.node('far').group('a', { machine: 'counter' });
    expect(await cluster.run(Promise.all([1, 1, 1].map((amount) => group.execute(amount))))).toHaveLength(3);
    expect(cluster.holders('a')).toEqual(['n1', 'n2', 'n3']);
    expect(await cluster.run(group.read(({ total }) => total))).toBe(3);

    cluster.crash(cluster.holders('a', 'leader')[0]);
    // The command goes to the silent leader, so it must not be sent again. The read is.
    const [written, read] = await cluster.run(Promise.allSettled([group.execute(10), group.read(({ total }) => total)]));
    expect(written).toMatchObject({ reason: { code: 'E_LINK_LOST', outcome: 'unknown' } });
    expect(read).toMatchObject({ value: 3 });
    expect(await cluster.run(group.execute(1))).toBe(4);
  });
});

test('large responses arrive whole, and oversized calls get an error that tells the outcome', async () => {
  const cluster = await TestCluster.start({ nodes, machines });
  const group = await cluster.run(cluster.node('far').createGroup('a', { machine: 'sized', placement }));
  for (const bytes of [0, 1_300_000]) {
    const response = await cluster.run(group.read(encodeText(String(bytes))));
    expect([response.length, response.indexOf(0)]).toEqual([bytes, -1]);
  }
  const tooLarge = { code: 'E_TOO_LARGE', outcome: 'not-applied' };
  await expect(cluster.run(group.read(encodeText('17000000')))).rejects.toMatchObject(tooLarge);
  await expect(cluster.run(group.execute(new Uint8Array(3 * 1024 * 1024)))).rejects.toMatchObject(tooLarge);
  expect(decodeText(await cluster.run(group.execute(new Uint8Array(2 * 1024 * 1024))))).toBe('1');
});

test('a call says why no replica took it', async () => {
  const cluster = await TestCluster.start({ nodes, machines });
  const far = cluster.node('far');
  await cluster.run(far.createGroup('a', { machine: 'counter', placement }));
  await expect(cluster.run(far.group('b', { machine: 'counter' }).execute(1))).rejects.toMatchObject({
    code: 'E_NO_GROUP',
    outcome: 'not-applied',
  });
  await expect(cluster.run(far.group('a', { machine: 'sized' }).execute(encodeText('1')))).rejects.toThrow(
    'has the machine counter, not sized',
  );
  expect(() => far.group('a', { machine: 'constructor' as never })).toThrow('must be one of counter, sized, got "constructor"');
  const group = far.group('a', { machine: 'counter' });
  await expect(cluster.run(group.read(() => 0, { consistency: 'session' as never }))).rejects.toThrow(
    'must be linearizable or local',
  );

  await expect(cluster.run(group.read(() => 0, { consistency: 'locl' as never }))).rejects.toThrow(
    'must be linearizable or local',
  );
  await expect(cluster.run(group.execute(1, { timeout: 1 } as never))).rejects.toThrow('unknown option timeout');
  await expect(cluster.run(far.createGroup('b', { machine: 'counter', placement: { regions: ['eu', 'su'] } }))).rejects.toThrow(
    'no node is in "su"',
  );

  cluster.isolate('far');
  await cluster.advance(2000);
  await expect(cluster.run(group.execute(1, { timeoutMs: 500 }))).rejects.toMatchObject({
    code: 'E_UNAVAILABLE',
    outcome: 'not-applied',
    message: expect.stringContaining('all its nodes are down'),
  });
  // A call that is waiting goes through once a node is back.
  const waiting = group.execute(5, { timeoutMs: 30_000 });
  cluster.isolate();
  expect(await cluster.run(waiting)).toBe(5);

  const last = group.execute(1);
  await cluster.run(far.close());
  expect(await last).toBe(6);
  await expect(cluster.run(group.execute(1))).rejects.toMatchObject({ code: 'E_STOPPED', outcome: 'not-applied' });
  await expect(cluster.run(far.listGroups())).rejects.toMatchObject({ code: 'E_STOPPED' });
});

import { describe, expect, test } from 'vitest';
import { Cluster, kinds, type Answer, type Node } from './fixtures/cluster.ts';

// Each test provokes an error, does what its text says, and succeeds.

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
    expect(append(half + half).error?.message).toMatch(/^E_TOO_LARGE: .*allowed are 1024\. Split it/u);
    append(half);
    append(half);
    expect(cluster.wait(cluster.query(node, 'a')).text).toBe(half + half);
  });
});

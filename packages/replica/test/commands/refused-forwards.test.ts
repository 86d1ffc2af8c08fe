import { frameHead, frameTypes, parseFrame } from '@quorate/interface';
import type { ConsensusErrorCode } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { Cluster } from '../fixtures/cluster.ts';
import type { Answer } from '../fixtures/cluster.ts';
import { runtimeCodec } from '../fixtures/json-codec.ts';
import { slotKind } from '../fixtures/cores/slot-core.ts';

const retryMs = 500;
const electionTimeoutMs = 1000;
const timedKind = { ...slotKind, electionTimeoutMs };

// This core keeps its link to a former leader, so that a refusal can still arrive.
describe('a forwarded command', () => {
  /**
   * Creates a follower whose forwarded batches never arrive. `refuse` refuses the latest one on behalf of the first leader, and
   * returns the time until the next.
   */
  function scenario(): { cluster: Cluster; follower: number; refuse: (code: ConsensusErrorCode) => number } {
    const cluster = new Cluster(slotKind, { limits: { retryMs } }).start();
    const { world, network } = cluster;
    const follower = cluster.follower();
    const transport = network.nodes.get(`m${follower.id}`);
    const link = [...(transport?.ends.values() ?? [])].find(({ peer }) => peer === cluster.leader?.id)?.link ?? 0;
    let newest = 0;
    network.copies = (bytes) => {
      const frame = parseFrame(bytes);
      const message = frame?.type === frameTypes.runtime ? runtimeCodec.decode(frame.head) : undefined;
      if (message?.kind !== 'forward') return 1;
      newest = message.token;
      return 0;
    };
    cluster.submit(follower, 'set a 1');
    world.until(() => newest > 0, 'a batch');
    const refuse = (code: ConsensusErrorCode): number => {
      const [token, fromMs] = [newest, world.nowMs];
      const refusal = runtimeCodec.encode({ kind: 'forward-refused', token, code, leader: undefined });
      transport?.handlers?.frame(link, frameHead(frameTypes.runtime, 0, refusal));
      world.until(() => newest > token, 'another batch');
      return world.nowMs - fromMs;
    };
    return { cluster, follower: follower.id, refuse };
  }

  test('is sent again at once when the leader is not ready, but only once', () => {
    const { refuse } = scenario();
    expect(refuse('E_NOT_READY')).toBeLessThan(retryMs);
    expect(refuse('E_NOT_READY')).toBeGreaterThanOrEqual(retryMs);
  });

  test('waits during a leadership transfer', () => {
    expect(scenario().refuse('E_TRANSFERRING')).toBeGreaterThanOrEqual(retryMs);
  });

  test('goes to the new leader at once if the refusal of the former leader arrives late', () => {
    const { cluster, follower, refuse } = scenario();
    const leader = cluster.elected();
    const transferTarget = cluster.nodes.find(({ id }) => id !== leader.id && id !== follower)?.id ?? 0;
    leader.replica.transfer(transferTarget);
    cluster.world.until(() => cluster.node(follower).replica.status().leader === transferTarget, 'the successor');
    expect(refuse('E_TRANSFERRING')).toBeLessThan(retryMs);
  });
});

test('a stopping leader keeps refusing commands until it knows the new leader', () => {
  const cluster = new Cluster(slotKind).start();
  const { replica, events, id } = cluster.elected();
  replica.stop({ handOver: true, deadlineMs: cluster.world.nowMs + 5000 }, () => {});
  cluster.world.until(() => replica.status().state === 'stopped', 'the stop');
  const leader = events.findLast((event) => event.type === 'role')?.role.leader;
  expect([id, undefined]).not.toContain(leader);
});

describe('a command that is in flight during a leadership transfer', () => {
  /** Keeps a follower's command back until the successor has committed a later one. `deliver` lets it reach the former leader. */
  function overtaken(how: 'stop' | 'transfer'): { late: Answer; cluster: Cluster; deliver: () => void } {
    const cluster = new Cluster(timedKind).start();
    const { world, network } = cluster;
    const leader = cluster.elected();
    const follower = cluster.follower();
    const transferTarget = cluster.nodes.find((node) => node !== leader && node !== follower)?.id ?? 0;
    const transport = network.nodes.get(`m${leader.id}`);
    const link = [...(transport?.ends.values() ?? [])].find(({ peer }) => peer === follower.id)?.link ?? 0;
    let kept: Uint8Array = new Uint8Array(0);
    network.copies = (bytes) => {
      const frame = parseFrame(bytes);
      if (kept.length > 0 || frame?.type !== frameTypes.runtime || runtimeCodec.decode(frame.head)?.kind !== 'forward') return 1;
      kept = bytes.slice();
      return 0;
    };
    const late = cluster.submit(follower, 'set a 1');
    world.until(() => kept.length > 0, 'a batch');
    if (how === 'stop') leader.replica.stop({ handOver: true, deadlineMs: world.nowMs + 5000 }, () => {});
    else leader.replica.transfer(transferTarget);
    world.until(() => ![leader.id, undefined].includes(follower.replica.status().leader), 'the successor');
    cluster.wait(cluster.submit(follower, 'set b 2'));
    return { late, cluster, deliver: () => transport?.handlers?.frame(link, kept) };
  }

  test('succeeds although it never reaches a leader that stops', () => {
    const { cluster, late } = overtaken('stop');
    expect(cluster.wait(late).error).toBeUndefined();
  });

  test('succeeds although the new leader is faster than the refusal', () => {
    const { cluster, late, deliver } = overtaken('transfer');
    deliver();
    expect(cluster.wait(late).error).toBeUndefined();
  });

  test('has an unknown outcome within an election timeout if no refusal arrives', () => {
    const { cluster, late } = overtaken('transfer');
    expect(cluster.wait(late, electionTimeoutMs).error).toMatchObject({ code: 'E_NOT_LEADER', outcome: 'unknown' });
  });
});

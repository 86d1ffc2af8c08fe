import { describe, expect, test } from 'vitest';
import { Cluster, kinds } from '../fixtures/cluster.ts';
import type { Answer } from '../fixtures/cluster.ts';
import { ManualClient } from '../fixtures/manual-client.ts';
import { leading, ScriptedMember } from '../fixtures/scripted-member.ts';

const overloaded = 4;

/** A leader with more work than it can do in time: 48 commands of 8 KiB, of which eight are done every 400 ms. */
function busy(): {
  readonly scripted: ScriptedMember;
  readonly answers: readonly Answer[];
  readonly commit: (index: number) => void;
} {
  const scripted = new ScriptedMember();
  scripted.give({ role: leading(1) });
  const answers = Array.from({ length: 48 }, (_, i) => scripted.cluster.submit(scripted.node, `set k${i} ${'v'.repeat(8192)}`));
  const commit = (index: number): void => {
    scripted.cluster.world.pass(400);
    scripted.give({ commit: { index, gate: 1 } });
  };
  scripted.cluster.world.pass(5);
  scripted.give(scripted.write(1));
  for (const index of [8, 16, 24]) commit(index);
  return { scripted, answers, commit };
}

describe('an overloaded member', () => {
  test('sheds what it could not complete in time, and keeps what it has accepted', () => {
    const { scripted, answers, commit } = busy();
    expect(scripted.node.replica.takesMore()).toBe(false);
    const late = scripted.cluster.submit(scripted.node, 'set late 1');
    expect(late.error).toMatchObject({ code: 'E_OVERLOADED', outcome: 'not-applied' });
    expect(scripted.node.replica.status().counters.overloaded).toBe(2);
    for (const index of [32, 40, 48]) commit(index);
    expect(answers.every(({ text }) => text !== undefined)).toBe(true);
    // No command is waiting any more.
    expect(scripted.node.replica.takesMore()).toBe(true);
  });

  test('admits nothing in place of commands that have timed out, because they are still in the log', () => {
    const scripted = new ScriptedMember();
    const { cluster, node } = scripted;
    scripted.give({ role: leading(1) });
    const command = `set k ${'v'.repeat(8192)}`;
    const early = Array.from({ length: 200 }, () => cluster.submit(node, command, 1000));
    for (let i = 0; i < 100; i++) cluster.submit(node, command, 60_000);
    cluster.world.pass(5);
    scripted.give(scripted.write(1));
    // The first command to complete sets the limit, from the amount in flight.
    cluster.world.pass(400);
    scripted.give({ commit: { index: 1, gate: 1 } });
    cluster.world.pass(700);
    expect(early.at(-1)?.error).toMatchObject({ code: 'E_TIMEOUT' });
    const admitted = (): number =>
      Array.from({ length: 300 }, () => cluster.submit(node, command)).filter(({ error }) => error === undefined).length;
    expect(admitted()).toBeLessThan(20);
  });

  test.each([
    [100_000, 11],
    [20_000, 16],
  ])('still admits commands of %i bytes from %i callers', (bytes, callers) => {
    const scripted = new ScriptedMember();
    const { cluster, node } = scripted;
    scripted.give({ role: leading(1) });
    const submit = () => cluster.submit(node, `set k ${'v'.repeat(bytes)}`, 60_000);
    for (let i = 0; i < 10; i++) submit();
    cluster.world.pass(5);
    scripted.give(scripted.write(1));
    for (const index of [1, 2, 3, 4]) {
      cluster.world.pass(900);
      scripted.give({ commit: { index, gate: 1 } });
    }
    expect(6 + Array.from({ length: 30 }, submit).filter(({ error }) => error === undefined).length).toBe(callers);
  });

  test('accepts urgent commands', () => {
    const { scripted } = busy();
    const before = scripted.node.replica.queues().inFlight;
    const settled = { yes: false };
    scripted.node.replica.submit(new Uint8Array(8), scripted.cluster.world.nowMs + 1000, () => (settled.yes = true), true);
    expect(settled.yes).toBe(false);
    expect(scripted.node.replica.queues().inFlight).toBe(before + 1);
  });

  test('refuses a session’s commands after a refused one, until that one is sent again', () => {
    const { scripted, commit } = busy();
    const client = new ManualClient(scripted.cluster, 1);
    client.commands(1, ['set a 1', 'set b 2'], 7);
    expect(client.next(2).map(({ code }) => code)).toEqual([overloaded, overloaded]);
    for (const index of [32, 40, 48]) commit(index);
    // The client sent this before it read the refusals. If it were applied now, it would only be out of sequence.
    client.commands(3, ['set c 3'], 7, 1);
    expect(client.next(1)).toEqual([{ number: 3, code: overloaded, text: '' }]);
    const { inFlight } = scripted.node.replica.queues();
    client.commands(1, ['set a 1', 'set b 2', 'set c 3'], 7);
    scripted.cluster.world.pass(5);
    expect(scripted.node.replica.queues().inFlight).toBe(inFlight + 3);
  });
});

test('after three slow syncs with little in flight, a member accepts a burst', () => {
  const pauses = 3;
  const scripted = new ScriptedMember();
  const { cluster, node } = scripted;
  scripted.give({ role: leading(1) });
  for (let i = 0; i <= pauses; i++) cluster.submit(node, `set k${i} 1`);
  cluster.world.pass(5);
  scripted.give(scripted.write(1));
  for (let index = 1; index <= pauses; index++) {
    cluster.world.pass(300);
    scripted.give({ commit: { index, gate: 1 } });
  }
  cluster.world.pass(100);
  const burst = Array.from({ length: 64 }, () => cluster.submit(node, `set k ${'v'.repeat(8192)}`));
  expect(burst.filter(({ error }) => error !== undefined)).toEqual([]);
});

describe('a slow member', () => {
  /** Submits commands of this size until `clients` of them are in flight. In each round the member takes 400 ms for twenty. */
  function offer(clients: number, bytes: number): { readonly refused: number; readonly inFlight: number } {
    const scripted = new ScriptedMember({ limits: { forwardBytes: 4 << 20 } });
    const { cluster, node } = scripted;
    scripted.give({ role: leading(1) });
    const command = `set k ${'v'.repeat(bytes)}`;
    const submit = (count: number): unknown => Array.from({ length: count }, () => cluster.submit(node, command, 60_000));
    submit(200);
    cluster.world.pass(5);
    scripted.give(scripted.write(1));
    for (let index = 20; index <= 100; index += 20) {
      cluster.world.pass(400);
      scripted.give({ commit: { index, gate: 1 } });
      if (index >= 60) submit(clients - node.replica.queues().inFlight);
    }
    return { refused: node.replica.status().counters.overloaded, inFlight: node.replica.queues().inFlight };
  }

  test('accepts one ordinary command from each of a thousand clients', () => {
    expect(offer(1000, 256 + 1024)).toEqual({ refused: 0, inFlight: 1000 });
  });

  test('refuses a flood of ordinary commands', () => {
    expect(offer(1500, 256 + 1024).inFlight).toBe(1024);
  });

  test('sheds further large commands, such as transactions of 128 puts', () => {
    expect(offer(300, 128 * 116).inFlight).toBe(100);
  });
});

describe.each(kinds)('over %s', (_name, kind) => {
  test('commands that wait for a leader do not trigger load shedding', () => {
    const cluster = new Cluster(kind);
    cluster.start(1);
    const node = cluster.node(1);
    const answers = Array.from({ length: 400 }, (_, i) => cluster.submit(node, `set k${i} ${'v'.repeat(1024)}`, 60_000));
    cluster.world.pass(3000);
    answers.push(cluster.submit(node, 'set last 1', 60_000));
    cluster.start(2, 3);
    for (const answer of answers) expect(cluster.wait(answer).error).toBeUndefined();
  });
});

describe.each(kinds)('a member that accepts more than its link to the leader can carry, over %s', (_name, kind) => {
  test('keeps the rest until the link has room', () => {
    const cluster = new Cluster(kind, { limits: { forwardBytes: 1000, core: { windowBytes: 10_000 } as never } }).start();
    const leader = cluster.elected();
    const follower = cluster.follower();
    let unread = 9_000;
    let most = 0;
    cluster.network.unread = (url) => (url === `m${leader.id}` ? unread : 0);
    cluster.network.filter = (from, to, frame) => {
      // The network accepts no more bytes during this time.
      if (from === `m${follower.id}` && to === `m${leader.id}` && unread > 0) most = Math.max(most, (unread += frame.length));
      return true;
    };
    const answers = Array.from({ length: 50 }, (_, i) => cluster.submit(follower, `set k${i} ${'v'.repeat(900)}`));
    cluster.world.pass(100);
    expect(most).toBeLessThan(12_500);
    expect(follower.replica.queues().waiting).toBeGreaterThan(40);
    unread = 0;
    for (const answer of answers) expect(cluster.wait(answer).error).toBeUndefined();
  });
});

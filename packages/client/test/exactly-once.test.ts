import { at } from '@quorate/interface';
import { expect, test } from 'vitest';
import { scenario } from './fixtures/scenario.ts';
import type { CallResult, Scenario } from './fixtures/scenario.ts';
import type { Verdict } from './fixtures/cluster-model.ts';
import { scaled } from '../../../tests/support/test-size.ts';

// A simple model of the promises to a caller: a result means applied once, `not-applied` means never, `unknown` at most once.
function check(scenario: Scenario, results: readonly CallResult[], sessions: boolean): void {
  const counts = new Map<string, number>();
  for (const body of scenario.cluster.applied) counts.set(body, (counts.get(body) ?? 0) + 1);
  for (const call of results) {
    const count = counts.get(call.body) ?? 0;
    const [least, most] = allowed(call);
    expect(call.told, `${call.body} was told once`).toBe(1);
    expect(count >= least && count <= most, `${call.body} was applied ${count} times: ${call.text}`).toBe(true);
  }
  if (!sessions) return;
  // Within one session, answered commands were applied in the order of the calls.
  if (scenario.client.status().sessionsOpened > 1) return;
  const order = scenario.cluster.applied.map(Number);
  expect(order, 'the order of the calls').toEqual(order.toSorted((a, b) => a - b));
}

function allowed(call: CallResult): readonly [number, number] {
  if (call.result !== undefined) return [1, 1];
  return call.outcome === 'not-applied' ? [0, 0] : [0, 1];
}

function verdictOf(scenario: Scenario): Verdict {
  const chance = scenario.host.random();
  const applies = scenario.host.random() < 0.5;
  if (chance < 0.03) return { do: 'refuse', code: 'E_OVERLOADED' };
  if (chance < 0.05) return { do: 'refuse', code: 'E_NOT_LEADER' };
  if (chance < 0.06) return { do: 'refuse', code: 'E_NO_LEADER' };
  if (chance < 0.08) return { do: 'doubt', code: 'E_LINK_LOST', applies };
  if (chance < 0.1) return { do: 'doubt', code: 'E_TIMEOUT', applies };
  if (chance < 0.105) return { do: 'refuse', code: 'E_TOO_LARGE' };
  return { do: 'apply' };
}

function disturb(scenario: Scenario): void {
  const chance = scenario.host.random();
  const member = at(scenario.members, Math.floor(scenario.host.random() * scenario.members.length));
  if (chance < 0.1) scenario.transport.cut();
  else if (chance < 0.15) member.reachable = !member.reachable;
  else if (chance < 0.17) member.mute = !member.mute;
  else if (chance < 0.25) scenario.transport.delayMs = 1 + Math.floor(scenario.host.random() * 40);
  else if (chance < 0.26) scenario.cluster.sessions.clear();
  else if (chance < 0.35) for (const other of scenario.members) other.leader = member.id;
}

test.each([
  [true, 'fifo', scaled(150)],
  [false, 'fifo', scaled(100)],
  [true, 'datagram', scaled(150)],
] as const)('no command is applied twice and no outcome is wrong (sessions: %s, %s, %i seeds)', (sessions, delivery, seeds) => {
  let applied = 0;
  let unknown = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const world = scenario({ members: 3, seed, sessions, delivery, maxInFlight: 8, stallMs: 300, dialTimeoutMs: 100 });
    for (const member of world.members) member.verdict = () => verdictOf(world);
    const results: CallResult[] = [];
    for (let step = 0; step < 120; step++) {
      const calls = Math.floor(world.host.random() * 4);
      for (let call = 0; call < calls; call++) results.push(world.send(`${results.length}`, 50 + world.host.random() * 3000));
      disturb(world);
      world.host.run(world.host.random() * 30);
    }
    for (const member of world.members) {
      member.reachable = true;
      member.mute = false;
      member.verdict = () => ({ do: 'apply' });
    }
    world.host.run(20_000);
    const last = world.send('999999', 10_000);
    world.host.run(10_000);
    expect(last.result, `seed ${seed}: the client recovers; ${last.text}`).toBeDefined();
    try {
      check(world, [...results, last], sessions);
    } catch (error) {
      throw new Error(`seed ${seed}: ${(error as Error).message}`, { cause: error });
    }
    applied += world.cluster.applied.length;
    unknown += results.filter(({ outcome }) => outcome === 'unknown').length;
  }
  // Most commands must succeed and some must be in doubt, or this test shows nothing.
  expect(applied).toBeGreaterThan(seeds * 60);
  expect(unknown).toBeGreaterThan(seeds / 4);
});

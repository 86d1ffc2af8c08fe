import { expect, test } from 'vitest';
import { isProbe, probeRound } from '../../src/slowness/probe-round.ts';
import { Probes } from '../../src/slowness/probes.ts';

/** Returns probes whose only peer has just answered in 10 ms. */
function answeredOnce() {
  const world = { nowMs: 10, link: 1 as number | undefined };
  const probes = new Probes({
    member: { now: () => world.nowMs, options: { transport: {} } },
    roster: { info: () => ({}), config: { voters: [2] } },
    links: { linkOf: () => world.link, sendRuntime: () => true },
  } as never);
  probes.send([2], 0);
  probes.receive(2, undefined);
  return { world, probes };
}

test('a period has the round trips of its own probes only', () => {
  const { probes } = answeredOnce();
  expect([probes.endPeriod(1000), probes.endPeriod(2000)]).toEqual([{ ms: 10, isUnusual: false }, undefined]);
});

test('an unanswered probe counts with its wait, until its peer is silent', () => {
  const { probes } = answeredOnce();
  probes.endPeriod(1000);
  probes.send([2], 1000);
  expect([probes.endPeriod(2000), probes.endPeriod(4000)]).toEqual([{ ms: 1000, isUnusual: true }, undefined]);
});

test('a peer without a link has no round trip', () => {
  const { world, probes } = answeredOnce();
  world.link = undefined;
  expect(probes.endPeriod(1000)).toBeUndefined();
});

test('only the round of a probe marks a poll as one', () => {
  expect([probeRound, 1].map((round) => isProbe({ kind: 'progress-asked', round }))).toEqual([true, false]);
});

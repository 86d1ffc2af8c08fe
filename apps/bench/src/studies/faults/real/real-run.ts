import { setTimeout as sleep } from 'node:timers/promises';
import { lateMs, throttledRate } from '@quorate/playground/internal';
import { Fault } from '../../../measure/faults.ts';
import type { RealFigures } from '../../../report/result/fault-study.ts';
import { faultUnits, recoveryUnits } from '../fault-cases.ts';
import type { Step } from '../fault-cases.ts';
import { slownessFigures } from '../slowness.ts';
import { writeFigures } from '../write-figures.ts';
import type { RealCluster, RealSetup } from './real-cluster.ts';

/** One system under one fault, with its steps at milliseconds. */
export interface RealPlan extends RealSetup {
  readonly steps: readonly Step[];
  readonly unitMs: number;
  readonly rate: number;
}

type Action = (cluster: RealCluster, named: readonly number[], all: readonly number[]) => unknown;

/** The steps that real processes can take. A relay sees no packets, so it cannot lose any, and Windows cannot stop a process. */
export const realActions: Partial<Record<Step[1], Action>> = {
  cut: ({ network }, ends) => network.cut(ends.join('-'), (from, to) => ends.includes(from) && ends.includes(to)),
  'cut-one-way': ({ network }, [a, b]) => network.cut(`${a}>${b}`, (from, to) => from === a && to === b),
  partition: ({ network }, side) => network.cut('partition', (from, to) => side.includes(from) !== side.includes(to)),
  throttle: ({ network }) => (network.bytesPerMs = throttledRate),
  'slow-disk': (cluster, named) => named.forEach((member) => cluster.slowDisk(member)),
  'delay-packets': ({ network }, named) => named.forEach((member) => network.lateMs.set(member, lateMs)),
  ...(process.platform !== 'win32' && { 'limit-cpu': (cluster, named) => named.forEach((member) => cluster.limitCpu(member)) }),
  heal: (cluster) => cluster.heal(),
  burst: (cluster) => cluster.burst(),
  kill: (cluster, named) => Promise.all(named.map((member) => cluster.kill(member))),
  async restart(cluster, named, all) {
    for (const member of named) await cluster.kill(member);
    // The later steps wait, because a member starts at once in virtual time.
    await Promise.all((named.length > 0 ? named : all).filter((one) => !cluster.isUp(one)).map((one) => cluster.start(one)));
  },
};

/** Watches a new cluster during a fault and its recovery, as `runFault` does in virtual time. Rejects if a member fails. */
export async function runReal(cluster: RealCluster, plan: RealPlan): Promise<RealFigures> {
  const { steps, unitMs, rate, size, hangMs, transport } = plan;
  await cluster.open(steps.filter(([, name]) => name === 'kill').length);
  const openedMs = performance.now();
  let writeAtMs = openedMs;
  const loadUntil = async (untilMs: number): Promise<void> => {
    for (let now = performance.now(); now < untilMs; now = performance.now()) {
      for (; writeAtMs <= now; writeAtMs += 1000 / rate) cluster.write(false);
      await sleep(Math.min(writeAtMs, untilMs) - now);
      if (cluster.failure !== undefined) throw cluster.failure;
    }
  };
  // The fault waits for a leader that has lasted, so that all links are up.
  let elections = 0;
  while (cluster.leader === undefined || elections !== cluster.elections) {
    if (performance.now() > openedMs + hangMs + 4 * unitMs) throw new Fault('hung', 'no lasting leader was elected');
    ({ elections } = cluster);
    await loadUntil(performance.now() + 1.5 * unitMs);
  }
  const all = Array.from({ length: size }, (_, i) => i);
  const roles = [cluster.leader, ...all.filter((one) => one !== cluster.leader)];
  const fromMs = performance.now();
  for (const [i, [atMs, name, ...targets]] of steps.entries()) {
    await loadUntil(fromMs + atMs);
    const named = targets.map((target) => memberOf(target, cluster, roles));
    if (named.every((member) => member !== undefined)) await realActions[name]?.(cluster, named, all);
    if (steps[i + 1]?.[0] !== atMs) cluster.write(true);
  }
  const toMs = fromMs + faultUnits * unitMs;
  await loadUntil(toMs + recoveryUnits * unitMs);
  const times = { fromMs, toMs, endMs: performance.now() };
  const { availability, pauseMs } = writeFigures(cluster.sent, times);
  const slowness = slownessFigures(steps, cluster.sent, cluster.takeovers.slice(elections - 1), times);
  return { transport, availability, pauseMs, elections: cluster.elections - elections, ...slowness };
}

function memberOf(target: string, cluster: RealCluster, roles: readonly number[]): number | undefined {
  if (target === 'leader') return cluster.leader;
  if (target === 'first-leader') return roles[0];
  if (target === 'follower') return [...roles.keys()].find((one) => one !== cluster.leader && cluster.isUp(one));
  const number = Number(target.at(-1));
  return target.startsWith('follower') ? roles[number] : roles.find((one) => one === number - 1);
}

import { expectThat } from '../../expectation.ts';
import type { CoreCase } from './core-case.ts';
import { chaosGroup, runChaos, type ChaosKind } from '../group/chaos.ts';
import { learnersFor, type CoreSubject } from '../core-subject.ts';
import { Group } from '../group/group.ts';

const seeds: readonly number[] = [1, 2, 3, 4, 5, 6];

/**
 * Cases that inject all kinds of faults at random, from fixed seeds. The rules that every core must obey are checked at each
 * step.
 */
export const chaosCases: readonly CoreCase[] = [
  ...seeds.map((seed) => chaosCase('fifo', seed, 'keeps one history through cuts, crashes and slow disks over ordered links')),
  ...seeds.map((seed) => chaosCase('datagram', seed, 'keeps one history through loss, repetition, disorder and crashes')),
];

function chaosCase(kind: ChaosKind, seed: number, name: string): CoreCase {
  return {
    name: `${name} (seed ${seed})`,
    needs: kind === 'datagram' ? ['datagrams'] : [],
    check: (subject) => {
      let decided = 0;
      for (let round = 0; round < 3; round++) decided += runSeed(subject, kind, seed * 100 + round);
      expectThat(decided > 0, 'at least one command was committed, without which the case tests nothing');
    },
  };
}

function runSeed<M>(subject: CoreSubject<M>, kind: ChaosKind, seed: number): number {
  const setup = chaosGroup(seed);
  const group = new Group(subject, { ...setup, learners: learnersFor(subject, setup.learners ?? 0), audit: seed % 4 === 0 });
  return runChaos(group, { kind, seed, steps: 2_500 });
}

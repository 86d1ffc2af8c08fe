import { faultKinds } from '@quorate/simulator';
import type { FaultKind } from '@quorate/simulator';
import { marks, noMarks } from '../coverage.ts';
import type { CoverageCounts } from '../coverage.ts';
import type { Failure, SeedAnswer } from './task.ts';

/** The number of failures that are kept with their texts; later ones are only counted. */
const keptFailures = 100;

/** Totals over all seeds so far. Memory use does not grow with the number of seeds. */
export class Totals {
  seeds = 0;
  seedsTwice = 0;
  live = 0;
  halted = 0;
  events = 0;
  /** The virtual time of all runs, including the second run of a seed. */
  simulatedMs = 0;
  committed = 0;
  operations = 0;
  partitions = 0;
  unknownPartitions = 0;
  failedSeeds = 0;
  readonly faults: Record<FaultKind, number> = noFaults();
  readonly drawn: Record<string, number> = {};
  readonly marks: CoverageCounts = noMarks();
  /** The failures of the lowest seeds, in their order. */
  failures: readonly Failure[] = [];

  add(answer: SeedAnswer): void {
    this.seeds += 1;
    if (answer.runs > 1) this.seedsTwice += 1;
    if (answer.ending === 'live') this.live += 1;
    if (answer.ending === 'halted') this.halted += 1;
    this.events += answer.events * answer.runs;
    this.simulatedMs += answer.virtualMs * answer.runs;
    if (answer.failures.length > 0) this.failedSeeds += 1;
    this.addCounts(answer);
  }

  /** Adds the figures that the result of a seed and the report of a shard have in common. */
  addCounts(
    counts: Pick<
      SeedAnswer,
      'committed' | 'operations' | 'partitions' | 'unknownPartitions' | 'faults' | 'drawn' | 'marks' | 'failures'
    >,
  ): void {
    this.committed += counts.committed;
    this.operations += counts.operations;
    this.partitions += counts.partitions;
    this.unknownPartitions += counts.unknownPartitions;
    for (const kind of faultKinds) this.faults[kind] += counts.faults[kind];
    for (const [kind, count] of Object.entries(counts.drawn ?? {})) this.drawn[kind] = (this.drawn[kind] ?? 0) + count;
    for (const mark of marks) this.marks[mark] += counts.marks[mark];
    if (counts.failures.length === 0) return;
    // Threads and shards finish in any order, which must not decide what is kept.
    this.failures = [...this.failures, ...counts.failures].toSorted((a, b) => a.seed - b.seed).slice(0, keptFailures);
  }
}

/** Returns a count of zero for every kind of fault. */
export function noFaults(): Record<FaultKind, number> {
  return Object.fromEntries(faultKinds.map((kind) => [kind, 0])) as Record<FaultKind, number>;
}

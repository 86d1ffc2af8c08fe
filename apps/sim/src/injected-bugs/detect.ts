import { invariant } from '@quorate/interface';
import type { Violation } from '@quorate/simulator';
import { nodeCrc32 } from '../node-crc32.ts';
import type { ProtocolUnderTest } from '../protocols.ts';
import { planOf, runSeed } from '../run-seed.ts';
import { kvUnderTest, serviceNamed } from '../services.ts';
import type { InjectedBug } from './injected-bug.ts';

/** The result of {@link detectInjectedBug}. `plant` is the name of the bug, and `text` its description. */
export interface BugDetectionReport {
  readonly plant: string;
  readonly text: string;
  /** The violation that revealed the bug. Undefined means that no invariant detected it, so the checks cannot be trusted. */
  readonly found: Violation | undefined;
  readonly seed: number;
  readonly runs: number;
}

/** Runs the bug's seeds, with the bug injected, until one of its invariants is violated. Throws if the bug names an unknown workload. */
export function detectInjectedBug(protocol: ProtocolUnderTest, bug: InjectedBug): BugDetectionReport {
  const service = bug.service ?? serviceNamed(bug.workload ?? kvUnderTest.name);
  invariant(service !== undefined, 'the injected bug names an unknown workload');
  let runs = 0;
  for (const seed of bug.seeds) {
    runs += 1;
    const plan = bug.change(planOf(protocol, seed, bug.seconds, service));
    const { violations } = runSeed({ protocol, service, plan, plants: bug.plants(), crc32: nodeCrc32 });
    const found = violations.find((violation) => bug.invariants?.includes(violation.invariant) ?? true);
    if (found !== undefined) return { plant: bug.name, text: bug.text, found, seed, runs };
  }
  return { plant: bug.name, text: bug.text, found: undefined, seed: bug.seeds[0] ?? 0, runs };
}

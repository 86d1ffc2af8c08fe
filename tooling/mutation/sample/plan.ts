import { readFileSync } from 'node:fs';
import process from 'node:process';

/** What run-plan.mjs asks of one run of Vitest. */
export interface Plan {
  /** The texts that replace source files, by absolute path. */
  readonly sources: Readonly<Record<string, string>>;
  /** The packages whose tests run. */
  readonly folders: readonly string[];
  /** If given, only the tests with these ids run, and the files in this order. */
  readonly tests?: Readonly<Record<string, readonly string[]>>;
  /** The file that gets a line of JSON for each test. */
  readonly log: string;
}

/** The plan of this run. */
export const plan: Plan = JSON.parse(readFileSync(process.env['TEST_MUTATION_PLAN'] ?? '', 'utf8'));

import type { ExplorationOptions } from '@quorate/conformance/core';
import type { InvariantName, Plan } from '@quorate/simulator';

/** The core that `check` tests: that of a module, or a built-in one. */
export type CoreSource = { readonly parts: string } | { readonly protocol: string };

/** One exact run, which `--repeat` can name. */
export type Run =
  | { readonly kind: 'case'; readonly name: string }
  | { readonly kind: 'codec' }
  | { readonly kind: 'faults'; readonly faults: string }
  | { readonly kind: 'plan'; readonly workload: string; readonly plan: Plan };

/** A piece of work for one thread. A `survey` loads the core, and `stage` is a position in the list of stages. */
export type Step =
  | Run
  | { readonly kind: 'survey' }
  | { readonly kind: 'search'; readonly options: ExplorationOptions }
  | { readonly kind: 'seed'; readonly stage: number; readonly seed: number };

/** Performs one step of `check`. */
export interface CheckTask {
  readonly kind: 'check';
  readonly source: CoreSource;
  readonly step: Step;
  readonly traces?: boolean;
  /** Shared with the thread, which counts each entry into the core and each return. An odd number that stays means that the core hangs. */
  readonly pulse?: Int32Array;
  /** The value of `pulse` at which the core hung before. That call then throws instead, so that the run ends with a trace. */
  readonly hangsAt?: number;
}

/** A broken property. */
export interface Finding {
  /** The property in plain words. */
  readonly property: string;
  /** What was observed instead. */
  readonly text: string;
  /** Absent if the failure cannot be narrowed down to one run. */
  readonly run?: Run;
  /** The simulator's name for the property, and the virtual time of its violation. */
  readonly invariant?: InvariantName;
  readonly atMs?: number;
  /** True if the run does not end unless `check` stops it. */
  readonly hangs?: boolean;
}

/** What a core declares. */
export interface Survey {
  readonly protocol: string;
  /** The names of the suite's cases that apply to the core. */
  readonly cases: readonly string[];
}

/** The result of a step. */
export interface CheckAnswer {
  readonly kind: 'check';
  readonly finding?: Finding;
  /** Why the core cannot be loaded. */
  readonly problem?: string;
  readonly survey?: Survey;
  /** The work that was done, by its unit, such as `cases`. */
  readonly counts?: Readonly<Record<string, number>>;
  readonly notChecked?: readonly string[];
  readonly trace?: string;
  /** The value of the task's `pulse` if the thread was ended during a call of the core. */
  readonly hungAt?: number;
}

// Earlier names of exports. New code uses the names that they link to.
import type { CoveragePoint, CoverageCounts } from './coverage.ts';
import { detectInjectedBug, type BugDetectionReport } from './injected-bugs/detect.ts';
import type { InjectedBug } from './injected-bugs/injected-bug.ts';
import { injectedBugs } from './injected-bugs/catalogue.ts';
import type { HistoryCheckResult, CheckedWorkload } from './workloads/workload.ts';
import type { ShrinkResult } from '@quorate/testing/seeds';

/** @deprecated Use {@link InjectedBug}. */
export type Plant = InjectedBug;

/** @deprecated Use {@link injectedBugs}. */
export const plantedBugs: typeof injectedBugs = injectedBugs;

/** @deprecated Use {@link detectInjectedBug}. */
export const hunt: typeof detectInjectedBug = detectInjectedBug;

/** @deprecated Use {@link BugDetectionReport}. */
export type HuntReport = BugDetectionReport;

/** @deprecated Use {@link CoveragePoint}. */
export type Mark = CoveragePoint;

/** @deprecated Use {@link CoverageCounts}. */
export type MarkCounts = CoverageCounts;

/** @deprecated Use {@link HistoryCheckResult}. */
export type HistoryJudgement = HistoryCheckResult;

/** @deprecated Use {@link CheckedWorkload}. */
export type JudgedWorkload = CheckedWorkload;

/** @deprecated Use {@link ShrinkResult}. */
export type Shrunk = ShrinkResult;

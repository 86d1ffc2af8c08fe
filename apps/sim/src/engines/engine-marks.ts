import { runsOnNodes } from '../workloads/base-workload.ts';

/** The coverage points of states on disk. The names are keys of JSON reports, so they must not change. */
export const engineMarks = [
  'checkpoint committed',
  'commit failed',
  'apply held for an engine',
  'state moved from memory to an engine',
  'engine at the mark',
  'engine ahead of the mark',
  'engine ahead of the stored commit index',
  'engine behind the mark restored',
  'engine behind the mark refused',
  'engine beyond the log refused',
  'foreign engine refused',
  'unknown engine refused',
  'checkpoint installed',
  'download of a checkpoint denied',
  'download of a checkpoint resumed',
  'caught up by a slow transfer under writes',
  'engine cleared',
] as const;

/** A coverage point of states on disk. */
export type EngineMark = (typeof engineMarks)[number];

/** Returns the points that a workload can reach. */
export function engineMarksOf(workload: string): readonly EngineMark[] {
  const missing: readonly EngineMark[] = runsOnNodes(workload)
    ? ['caught up by a slow transfer under writes', 'engine beyond the log refused']
    : ['engine cleared'];
  return engineMarks.filter((mark) => !missing.includes(mark));
}

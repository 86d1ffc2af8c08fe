import { isFailure } from '@quorate/interface';
import type { Storage } from '@quorate/interface';
import type { BugDetectionReport } from '../injected-bugs/detect.ts';
import type { ClusterSetup } from './cluster.ts';
import { lifecyclePlan } from './lifecycle-plan.ts';
import { runLifecycle } from './run-lifecycle.ts';

/** The bug with which a run of a lifecycle workload first tests its checks. */
export const asideFirst = { name: 'aside-first', text: 'a damaged member sets its data aside before it has a new id' } as const;

const open: NonNullable<ClusterSetup['open']> = (launch, _machine, usual) => {
  const { storage } = launch.options as { readonly storage: Storage };
  const write = storage.writeRepair?.bind(storage);
  storage.writeRepair = (record, done) =>
    write?.(record, (failed) =>
      isFailure(failed) || record.pending === undefined ? done(failed) : storage.setAside?.(record.pending.atMs, done),
    );
  return usual(launch);
};

/** Flips bits until a repair reveals the bug. */
export async function detectAsideFirst(protocol: ClusterSetup['protocol']): Promise<BugDetectionReport> {
  const nodeActions = [1, 2, 3, 4].map((id) => ({ id, atMs: 1000 * id, kind: 'flip', forMs: 0 }));
  const { name: plant, text } = asideFirst;
  for (let seed = 1; ; seed++) {
    const { report } = await runLifecycle({ protocol, onNodes: false, open }, { ...lifecyclePlan(seed, 5, false), nodeActions });
    const found = report.violations.find(({ invariant }) => invariant === 'copies-kept');
    if (found !== undefined || seed === 10) return { plant, text, found, seed, runs: seed };
  }
}

import type { MemberRecord, Observer, SimulationContext } from '@quorate/simulator';

/** Checks that no repair deletes the snapshot which a member's durable journal continues from, however damaged it is. */
export function scrubObservers({ cluster, plan, world }: SimulationContext): readonly Observer[] {
  if (plan.scrubIntervalMs === undefined) return [];
  const check = ({ id, durable, isCopy, wiped }: MemberRecord): void => {
    if (durable.snapshot === undefined || isCopy || wiped) return;
    // The author of a checkpoint has no file for it.
    if (durable.snapshot.id.startsWith('c') && durable.snapshot.id.includes(`-m${id}-`)) return;
    const path = `data/snapshots/${durable.snapshot.id}.snapshot`;
    if (!cluster.member(id).medium.paths().includes(path))
      world.ledger.violate('whole-recovery', `member ${id} deleted ${path} before its journal durably named a newer snapshot`);
  };
  return [{ appended: (member, { snapshotMark }) => void (snapshotMark !== undefined && check(member)) }];
}

const bases: ReadonlyMap<string, string> = new Map([
  ['kv-light', 'kv'],
  ['kv-narrow', 'kv'],
  ['kv-partitions', 'kv'],
  ['groups-heavy', 'groups'],
  ['shards-heavy', 'shards'],
]);

/** Returns the workload that a variant is made from, and any other as it is. */
export function baseWorkload(name: string): string {
  return bases.get(name) ?? name;
}

/** True for the workloads whose members are whole nodes. */
export function runsOnNodes(workload: unknown): boolean {
  return typeof workload === 'string' && ['groups', 'shards'].includes(baseWorkload(workload));
}

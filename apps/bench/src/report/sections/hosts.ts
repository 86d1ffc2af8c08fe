import { columns, prose } from '../document.ts';
import type { Section } from '../document.ts';
import { byteSize, counted, duration } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';

/** Builds the section that describes the hosts of `compare --hosts`. */
export function hostsSection({ hosts = [] }: BenchResult): Section | undefined {
  if (hosts.length === 0) return undefined;
  const items = hosts.map(({ name, address, machine: { cpuModel, cores, memoryBytes, system, node, fileSystem } }) => ({
    name,
    value: [address, cpuModel, counted(cores, 'core'), byteSize(memoryBytes), system, `Node ${node}`, fileSystem ?? []]
      .flat()
      .join(', '),
  }));
  const rows = hosts.map(({ name, roundTripsMs }) => ({ cells: [name, ...roundTripsMs.map((ms) => duration(ms))] }));
  const names = columns('to', '>from the load generator', ...hosts.map(({ name }) => `>from ${name}`));
  const table = { kind: 'table', caption: 'Round trips before the run', columns: names, rows } as const;
  const intro = prose('Each member ran on its own host, and the leader on the first. The hosts were not calibrated.');
  return { id: 'hosts', heading: 'Hosts', brief: true, blocks: [intro, { kind: 'facts', items }, table] };
}

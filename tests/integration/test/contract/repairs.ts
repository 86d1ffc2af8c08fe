import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LaunchedMember } from '@quorate/processes';
import { text } from './calls.ts';
import type { Subject } from './subject.ts';

/** The login of a subject that has the flag `--self-repair`. */
export const loginOf = ({ launch, login }: Subject) =>
  launch.program.includes('/bin/quorate-') ? login : 'a program passes the option selfRepair, which the simulator tests';

/** Reads a metric that members and nodes have. */
export async function metric(member: LaunchedMember, name: string): Promise<number> {
  return Number(new RegExp(`^quorate_(?:node_)?${name} (\\d+)$`, 'mu').exec(await text(member, 'GET /metrics'))?.[1]);
}

/** Flips a bit in the header of the journal's first batch, and returns the file's path within the directory. */
export function flipBit({ plan }: LaunchedMember): string {
  const name = join('journal', readdirSync(join(plan.directory, 'journal')).toSorted()[0] ?? '');
  const bytes = readFileSync(join(plan.directory, name));
  bytes.writeUInt8(bytes.readUInt8(20) ^ 1, 20);
  writeFileSync(join(plan.directory, name), bytes);
  return name;
}

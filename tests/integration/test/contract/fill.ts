import { renameSync, writeFileSync } from 'node:fs';
import type { LaunchedMember } from '@quorate/processes';
import { expect } from 'vitest';
import { eventually, small } from './cells.ts';
import type { Entry, Exemption, Subject } from './subject.ts';

/** What filling a member needs. */
export interface Filling {
  readonly subject: Subject;
  readonly growth: Exclude<Subject['growth'], Exemption>;
  readonly member: LaunchedMember;
  /** Returns the records of one request. */
  readonly batch: (round: number) => readonly Entry[];
  /** The size of the resource, which the acknowledged records cannot exceed. */
  readonly capacityBytes: number;
}

export const largeValues = (round: number): Entry[] => [{ key: `k${round}`, bytes: 200_000 }];

/** Sets the size of the disk of a member that runs with `small-disk.mjs`. */
export function resizeDisk({ plan: { directory } }: LaunchedMember, bytes: number): void {
  writeFileSync(`${directory}.next`, String(bytes));
  renameSync(`${directory}.next`, `${directory}.capacity`);
}

/** Writes until the member refuses with its API's error, and returns the keys of each acknowledged request. */
export async function fill({ subject, growth, member, batch, capacityBytes }: Filling): Promise<string[][]> {
  const acknowledged: string[][] = [];
  for (let storedBytes = 0; storedBytes < capacityBytes;) {
    const entries = batch(acknowledged.length);
    const refusal = await subject.write(member, entries).then(() => undefined, String);
    if (refusal === undefined) {
      acknowledged.push(entries.map(({ key }) => key));
      for (const { key, bytes } of entries) storedBytes += key.length + bytes;
    } else if (!/E_OVERLOADED|Throttling/u.test(refusal)) {
      expect(refusal, member.process.lastWords()).toMatch(growth.refusal);
      expect(acknowledged.length, 'requests before the first refusal').toBeGreaterThan(3);
      return acknowledged;
    }
  }
  return expect.unreachable(`${capacityBytes} bytes were accepted without a refusal`);
}

/** Expects that a full member restarts after a crash with exactly the acknowledged records, and can delete them. */
export async function restartAndDelete({ subject, growth, member }: Filling, acknowledged: readonly string[][]): Promise<void> {
  const { length } = acknowledged.flat();
  expect(await subject.count(member)).toBe(length);
  expect(await member.end('SIGKILL')).toBe('SIGKILL');
  // A full member may report that it is unhealthy.
  member.start();
  expect(await eventually(() => subject.count(member))).toBe(length);
  for (const keys of acknowledged) await growth.remove(member, keys);
  expect(await subject.count(member)).toBe(0);
}

/** Expects that a member which has room again accepts writes without a restart. */
export async function writeAgain({ subject, growth, member }: Filling): Promise<void> {
  await eventually(async () => {
    await growth.reclaim?.(member);
    await subject.write(member, [...largeValues(0), ...small('again')]);
  });
  expect(await subject.count(member)).toBe(2);
}

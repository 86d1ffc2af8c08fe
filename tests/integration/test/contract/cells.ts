import { createCluster, tableEngine, type LaunchOptions } from '@quorate/processes';
import { expect, onTestFinished, test, vi } from 'vitest';
import { inBundledCopy } from '../../../support/bundled-copy.ts';
import { storyProtocols } from '../../../support/story-protocols.ts';
import type { Entry, Exemption, Subject } from './subject.ts';
import { embeddedMember, embeddedNode } from './subjects/embedded.ts';
import { example } from './subjects/example.ts';
import { health } from './subjects/health.ts';
import { kv } from './subjects/kv.ts';
import { lock } from './subjects/lock.ts';
import { table } from './subjects/table.ts';

export const subjects: readonly Subject[] =
  tableEngine === undefined ? [kv, lock, health, table, example, embeddedMember, embeddedNode] : [table];

const protocols = ['raft', 'multi-paxos', 'zab'] as const;

/** One subject on one protocol. */
export interface Cell {
  readonly subject: Subject;
  readonly protocol: string;
}

/** Defines a test for each subject. `partOf` selects what the row needs of a description, or the reason why it does not apply. */
export function row<Part extends object>(
  title: string,
  partOf: (subject: Subject) => Part | Exemption,
  run: (cell: Cell, part: Part) => Promise<void>,
): void {
  for (const [i, subject] of subjects.entries()) {
    const part = partOf(subject);
    if (typeof part === 'string') continue;
    // The title's length spreads a subject's rows over the protocols.
    for (const protocol of storyProtocols(protocols[(i + title.length) % protocols.length] ?? 'raft'))
      test(`${subject.name} (${protocol}): ${title}`, () => run({ subject, protocol }, part));
  }
}

/** Plans a cluster that lasts as long as the test, by default of one member. */
export async function planned({ subject, protocol }: Cell, options: LaunchOptions = {}) {
  const { launch } = subject;
  // The build has bundled the commands already.
  const program = launch.program.includes('/bin/quorate-') ? launch.program : inBundledCopy(launch.program);
  const cluster = await createCluster({ ...launch, program }, { size: 1, protocol, ...options });
  onTestFinished(() => cluster.close());
  return { cluster, first: cluster.members[0] ?? expect.unreachable() };
}

/** Starts a cluster that is ready for writes. `firstFlags` are left out of later starts. */
export async function started(cell: Cell, options: LaunchOptions = {}, firstFlags: readonly string[] = []) {
  const { cluster, first } = await planned(cell, options);
  await cluster.serve({ flags: firstFlags });
  await cell.subject.prepare?.(first);
  return { cluster, first };
}

/** Repeats a call until it succeeds, as a client does while a cluster elects a leader or frees space. */
export const eventually = <T>(call: () => Promise<T>) => vi.waitFor(call, { timeout: 30_000, interval: 100 });

/** Returns the description of each kind of backup that a subject has. */
export const backupKinds = ({ backups }: Subject) => (typeof backups === 'string' ? backups : [backups].flat());

export const small = (...keys: string[]): Entry[] => keys.map((key) => ({ key, bytes: 10 }));

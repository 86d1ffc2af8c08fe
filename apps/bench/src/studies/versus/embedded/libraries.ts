import { fileURLToPath } from 'node:url';
import type { BenchRun } from '../../../measure/bench-run.ts';
import { buildGo } from '../go-build.ts';

export const commandBytes = 256;
/** The number of entries between two snapshots. The libraries' defaults differ widely, so all get this one. */
export const snapshotEntries = 100_000;

/** A library that a program embeds, and the program that runs one of its members. */
export interface Library {
  readonly name: string;
  /** What the program gets as `MemberSettings.library`. */
  readonly id: string;
  readonly program: readonly [string, ...string[]];
  /** How the library is set up and called, for the report. */
  readonly configuration: string;
}

// This is the same folder from `src` and from `dist`.
const packageRoot = new URL('../../../../', import.meta.url);

/** Quorate's `openMember` with one of its protocols. */
export function quorateLibrary(protocol: string): Library {
  return {
    name: 'Quorate',
    id: protocol,
    program: [process.execPath, fileURLToPath(new URL('dist/studies/versus/embedded/member-process.js', packageRoot))],
    configuration: `openMember with ${protocol}, TCP, files and a stateMachine. Defaults except for snapshotCount, and no Node flags. Callers await execute.`,
  };
}

/** Builds the program for hashicorp/raft and Dragonboat. */
export async function buildPeers(run: Pick<BenchRun, 'directory' | 'children'>): Promise<readonly Library[]> {
  const program = await buildGo(run, 'peers', '1.27');
  return [
    {
      name: 'hashicorp/raft',
      id: 'hashicorp',
      program: [program],
      configuration:
        'raft-wal behind a log cache of 16 384 entries, BatchApplyCh, MaxAppendEntries at its maximum of 1 024, a BatchingFSM, ' +
        'the default pipeline of 2 requests, a leader lease of 1 s. Goroutines call Apply without a timeout.',
    },
    {
      name: 'Dragonboat',
      id: 'dragonboat',
      program: [program],
      configuration:
        'One group on Pebble, with the default engine and the default LogDB, which is its preset for speed. No-op sessions, and 10 240 ' +
        'entries kept after a snapshot. Goroutines call Propose and Release, as in its own benchmark.',
    },
  ];
}

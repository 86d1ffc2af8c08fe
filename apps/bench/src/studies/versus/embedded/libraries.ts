import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { BenchRun } from '../../../measure/bench-run.ts';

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

/** True if Go is in the PATH. */
export function hasGo(): boolean {
  return spawnSync('go', ['version']).error === undefined;
}

/**
 * Builds the program for hashicorp/raft and Dragonboat into the run's directory. Go caches the modules and the compiled packages, so
 * only the first build needs the network and much time. Rejects with Go's output if the build fails.
 */
export async function buildPeers({ directory, children }: Pick<BenchRun, 'directory' | 'children'>): Promise<readonly Library[]> {
  const program = join(directory, 'peers');
  await children.using(
    () => startBuild(program),
    async ({ problem }) => {
      const text = await problem;
      if (text !== undefined)
        throw new Error(`go build failed. It needs Go 1.25 or newer and, the first time, a Go module proxy.\n${text}`);
    },
  );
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

function startBuild(program: string): { readonly problem: Promise<string | undefined>; close(): Promise<void> } {
  const child = spawn('go', ['build', '-mod=readonly', '-buildvcs=false', '-o', program, '.'], {
    cwd: fileURLToPath(new URL('native/peers', packageRoot)),
    env: { ...process.env, GOWORK: 'off' },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let output = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (output = (output + text).slice(-2000)));
  child.on('error', (error) => (output += error.message));
  const problem = new Promise<string | undefined>((resolve) => {
    child.once('close', (code) => resolve(code === 0 ? undefined : output.trim()));
  });
  return {
    problem,
    async close() {
      child.kill('SIGKILL');
      await problem;
    },
  };
}

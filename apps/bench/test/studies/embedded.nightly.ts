import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { hasGo } from '../../src/studies/versus/go-build.ts';

const program = fileURLToPath(new URL('../../bin/quorate-bench.mjs', import.meta.url));

it.skipIf(!hasGo() && process.env['CI'] === undefined)(
  'builds hashicorp/raft and Dragonboat, and compares an embedded member with them',
  { timeout: 900_000 },
  async () => {
    const argv = ['versus', '--embedded', '--quick', '--rounds', '1', '--slice-ms', '200'];
    const { stdout } = await promisify(execFile)(process.execPath, [program, ...argv]);
    for (const depth of [1, 64, 1024]) {
      for (const other of ['hashicorp/raft', 'Dragonboat'])
        expect(stdout).toMatch(new RegExp(String.raw`^ *${depth} +${other} .*/s .*/s +\d+\.\d\d`, 'mu'));
    }
    expect(stdout).toMatch(/on Go 1\./u);
  },
);

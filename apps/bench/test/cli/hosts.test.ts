import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parseCommandLine } from '../../src/cli/command-line.ts';
import { chooseHosts } from '../../src/hosts/read-hosts.ts';
import { cpuShares } from '../../src/measure/cpu-shares.ts';

function choose(content: string | Buffer, ...given: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-hosts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'hosts'), content);
  return chooseHosts(join(folder, 'hosts'), 3, new Set(given));
}

const reading = (allSeconds: number, busySeconds: number) => ({
  machine: { allSeconds, busySeconds, stealSeconds: 0 },
  oursSeconds: 0,
});

describe('--hosts', () => {
  it('takes the first hosts of a list from Windows', () => {
    const list = Buffer.from('\uFEFF# rack 1\r\na \r\n\r\nme@b # slow\r\n::1\r\nd');
    expect(choose(list, 'members').map(({ address }) => address)).toEqual(['a', 'b', '::1']);
  });

  it.each([
    ['', /must list hosts/u],
    ['a\0\n\0b\0', /is not UTF-8 text/u],
    ['a, b, c', /host 1 has "a, b, c" as its address/u],
    ['a\nb', /--members is 3, but .* lists 2/u],
    ['a\nb\nc\nd\ne', /Give --members 5/u],
    ['["a", null]', /host 2 has no name/u],
    ['[{ "name": "a", "dir": "x" }]', /unknown field "dir"/u],
    ['[{ "name": "a", "node": "x\\ny" }]', /one line of text as its node/u],
    ['[{ "name": "a", "command": "ssh a" }]', /array of words/u],
  ])('refuses the file %j', (content, pattern) => {
    expect(() => choose(content)).toThrow(pattern);
  });

  it('refuses flags for members on this machine or in virtual time', () => {
    for (const flag of ['round-trip', 'round-trips', 'detector-seconds', 'directory'])
      expect(() => choose('a\nb\nc', flag)).toThrow(`E_FLAG_CONFLICT: --${flag} `);
    expect(JSON.stringify(parseCommandLine(['compare', '--hosts=x', '--simulated'], ''))).toContain('E_FLAG_CONFLICT: --hosts');
  });

  it('counts the other load of the busiest host', () => {
    const before = { ...reading(0, 0), hosts: [reading(0, 0), reading(0, 0)] };
    expect(cpuShares(before, { ...reading(10, 1), hosts: [reading(10, 5), reading(10, 2)] }).foreignCpuShare).toBe(0.5);
  });
});

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { CommandIo } from '../../src/cli/command-io.ts';
import { overloadCommand } from '../../src/cli/products/overload-command.ts';

it('reports the completed loads when a later one fails', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-overload-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const json = join(folder, 'overload.json');
  const values = new Map<string, string | number | string[]>([
    ['repeats', 1],
    ['protocols', ['raft']],
    ['directory', folder],
    ['json', json],
  ]);
  let printed = '';
  const io: CommandIo = {
    version: '1.2.3',
    stdout: (text) => void (printed += text),
    stderr: () => {},
    isTerminal: false,
    columns: () => 80,
    onInterrupt: () => () => {},
    nowMs: () => 0,
    wallMs: () => 0,
  };
  const load = { protocol: 'raft', request: 'put', factor: 3, leaderKilled: false, leaderLost: false };
  const round = {
    ...load,
    bearable: 100,
    recovered: 1,
    twin: 1,
    offered: 300,
    committed: 90,
    refused: 0,
    failed: 0,
    memoryRatio: 1,
  };
  const running = overloadCommand([], values, io, ({ rounds }) => {
    rounds.push(round);
    return Promise.reject(new Error('the load process exited'));
  });
  await expect(running).rejects.toThrow('the load process exited');
  expect(printed).toContain('90 %');
  expect(JSON.parse(readFileSync(json, 'utf8'))).toMatchObject({ interrupted: true, rounds: [round] });
});

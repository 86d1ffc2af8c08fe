import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';

const program = `
import { GCProfiler, queryObjects } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { openMember } from '${new URL('../../../../packages/server/dist/index.js', import.meta.url).href}';
const [nothing, command] = [new Uint8Array(0), new Uint8Array(4096)];
const stateMachine = {
  name: 'empty',
  version: 1,
  apply: (_command, _stamp, out) => out.reply(nothing),
  query: () => nothing,
  snapshot: () => ({ next() {}, close() {} }),
  restore: () => ({ write() {}, finish() {} }),
};
const member = await openMember({ name: 'a', members: { a: 'tcp://127.0.0.1:' + process.argv[2] }, directory: process.argv[1], stateMachine });
// V8 sets its limits only at the first full collection.
queryObjects(class {});
const profiler = new GCProfiler();
profiler.start();
for (let batch = 0; batch < 1024; batch++) await Promise.all(Array.from({ length: 64 }, () => member.execute(command, { timeoutMs: 60_000 })));
const full = profiler.stop().statistics.filter(({ gcType }) => gcType === 'MarkSweepCompact').length;
console.log(JSON.stringify({ full, gc: [typeof gc, runInNewContext('typeof gc')] }));
await member.close();
`;

// By itself, V8 runs ten or more full collections here.
test('256 MiB of commands cause few full collections in an embedded member, and expose no gc', { timeout: 120_000 }, async () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-gc-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  // The young generation of a busy program grows to this size.
  const words = ['--min-semi-space-size=16', '--input-type=module', '--eval', program, directory, String(await freePorts(1))];
  const { full, gc } = JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' })) as { full: number; gc: string[] };
  expect(full).toBeLessThan(7);
  expect(gc).toEqual(['undefined', 'undefined']);
});

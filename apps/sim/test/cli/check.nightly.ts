import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import type { CheckReport } from '../../src/check/check-report.ts';
import { runPrinted, writeParts } from '../fixtures/checked-parts.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'));
afterAll(() => rmSync(folder, { recursive: true }));
const guide = readFileSync(new URL('../../../../docs/guides/plug-ins.md', import.meta.url), 'utf8');
const [, fixedLeader] = /^npx quorate-sim check --parts (\S+)$/mu.exec(guide) ?? [];
const root = fileURLToPath(new URL('../../../..', import.meta.url));

test.each([
  [
    'core',
    `{ core: raftWith((core) => ({ step(input, now) { while (input.type === 'read'); core.step(input, now); } })) }`,
    /step\(\) of member \d, after the input "read .*did not return/u,
  ],
  [
    'codec',
    `{ core: 'raft', codec: { protocol: 'raft', version: 1, encode: (message) => protobufCodec('raft').encode(message), decode() { for (;;); } } }`,
    /decode\(\) of the bytes .* did not return/u,
  ],
])('check names the call in which a %s hangs, and its command repeats that', (_, parts, seen) => {
  const { code, out } = runPrinted(`npx quorate-sim check --parts '${writeParts(folder, parts)}' --jobs 1 --json`, folder);
  const { failure } = JSON.parse(out) as CheckReport;
  expect([code, failure?.text]).toEqual([1, expect.stringMatching(seen)]);
  expect(runPrinted(failure?.reproduce ?? '', folder)).toMatchObject({ code: 1, err: expect.stringMatching(seen) });
});

test.each([
  ['multi-paxos', '--protocol multi-paxos'],
  ['zab', '--protocol zab'],
  ['fixed-leader', `--parts '${join(root, fixedLeader ?? '')}'`],
  ['raft', '--protocol raft'],
])('check passes %s', { timeout: 1_800_000 }, (protocol, flags) => {
  const { code, out } = runPrinted(`npx quorate-sim check ${flags}`, folder);
  // The report has the time, for which the stages have a budget.
  console.log(out);
  expect(out).toMatch(new RegExp(`\\nclean: ${protocol} passed`, 'u'));
  expect(code).toBe(0);
});

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CoreKind } from '@quorate/interface';
import { fuzz } from '@quorate/testing';
import { expect, onTestFinished, test } from 'vitest';
import { fixedLeader } from '../../../examples/fixed-leader/src/fixed-leader.mjs';
import type { Message } from '../../../examples/fixed-leader/src/fixed-leader.mjs';
import { simProgram } from '../../src/cli/sim-program.ts';
import { decorateCore } from '../../src/injected-bugs/decorate.ts';
import type { Report } from '../../src/report/report.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { counterOn, fixedLeaderConfig } from '../fixtures/fixed-leader.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';

test('the fixed-leader example passes, and the merged report names what was left out', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'shard.json');
  const flags = ['--seeds', '5', '--shard', '0/1', '--report', file, '--trace-dir', folder];
  const [ran, merged] = [new FakeIo(), new FakeIo()];
  expect(await simProgram(['run', '--config', fixedLeaderConfig, ...flags], inlineExecutor, ran), ran.out).toBe(0);
  expect(await simProgram(['merge', '--json', file], inlineExecutor, merged)).toBe(0);
  const { endings, restrictions, marks, marksNeverReached } = JSON.parse(merged.out) as Report;
  expect(endings.live).toBeGreaterThan(3);
  expect(marks['leader elected']).toBeGreaterThanOrEqual(5);
  for (const text of [ran.out, marksNeverReached.join('\n')])
    expect(text).not.toMatch(/leadership transferred|two leaders|the leader changed|duties of a cut-off leader|standby chosen/u);
  expect(restrictions.filter((text) => text.startsWith('with '))).toEqual([
    'with fixed-leader, the faults reconfigure, dead-voter: it does not support membership changes',
    'with fixed-leader, the faults cut-off-leader, and recovery without the leader: it does not replace a failed leader',
  ]);
});

const bugs = {
  'commits entries before any disk has them': (): CoreKind<Message> =>
    decorateCore(fixedLeader(), (core) => ({
      drain(now) {
        const effects = core.drain(now);
        return { ...effects, commit: { index: core.status().last, gate: 0 } };
      },
    })),
  'never rejoins after a lost link': (): CoreKind<Message> =>
    decorateCore(fixedLeader(), (core) => {
      let wasLost = false;
      return {
        step(input, now) {
          wasLost ||= input.type === 'linkDown';
          if (!wasLost || input.type !== 'linkUp') core.step(input, now);
        },
      };
    }),
  'claims to replace a failed leader': (): CoreKind<Message> => {
    const kind = fixedLeader();
    return { ...kind, abilities: { ...kind.abilities, failover: true } };
  },
};

test.each([
  ['commits entries before any disk has them', 1, 'committed-durably'],
  ['never rejoins after a lost link', 1, 'progress'],
  ['claims to replace a failed leader', 4, 'progress'],
] as const)('a fixed leader that %s fails', async (bug, firstSeed, invariant) => {
  await expect(fuzz({ ...counterOn(bugs[bug]), firstSeed, seeds: 1, shrinkRuns: 0 })).rejects.toMatchObject({ invariant });
});

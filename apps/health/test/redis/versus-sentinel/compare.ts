import { afterAll, it } from 'vitest';
import { startQuorate, startSentinel, type StartMonitor } from './monitors.ts';
import type { Situation } from './situations.ts';
import { Trial } from './trial.ts';
import { verdictOf, type Outcome } from './verdict.ts';

const cell = ({ end, lost }: Outcome): string => (lost.length > 0 ? `${end}, loses ${lost.join(' and ')}` : end);

/** Declares a test for each situation, which runs it under a member and under Sentinel. The table of results is printed at the end. */
export function compareWithSentinel(situations: readonly Situation[]): void {
  const rows = new Map<Situation, string>();
  afterAll(() => {
    const lines = ['| Situation | Quorate | Sentinel | Verdict |', ...situations.flatMap((one) => rows.get(one) ?? [])];
    process.stdout.write(`\n${lines.join('\n')}\n`);
  });
  for (const situation of situations) {
    it.concurrent(`is no worse than Sentinel: ${situation.title}`, async ({ expect }) => {
      const runs = [run(situation, startQuorate), run(situation, startSentinel)] as const;
      // If one fails, the other must still stop its processes.
      await Promise.allSettled(runs);
      const [ours, sentinel] = await Promise.all(runs);
      const verdict = verdictOf(ours, sentinel);
      rows.set(situation, `| ${situation.title} | ${cell(ours)} | ${cell(sentinel)} | ${verdict} |`);
      expect(verdict).not.toBe('worse');
      expect(ours).toMatchObject({ end: situation.endsInConflict ? 'conflict' : 'one primary', lost: situation.loses ?? [] });
    });
  }
}

async function run(situation: Situation, startMonitor: StartMonitor): Promise<Outcome> {
  const trial = new Trial();
  try {
    await trial.start(startMonitor, situation);
    await situation.run(trial);
    return await trial.outcome();
  } finally {
    await trial.close();
  }
}

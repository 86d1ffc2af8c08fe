import { at } from '@quorate/interface';
import { usageExit } from '../../cli/exit-codes.ts';
import { integer, studyFlags } from '../../cli/flag-tables.ts';
import type { NotMeasured } from '../../report/result/warning.ts';
import { timeoutsFormat } from '../../report/studies/timeouts-result.ts';
import type { IdleFigures, TimeoutFindings, TimeoutPoint } from '../../report/studies/timeouts-result.ts';
import type { Times } from '../simulated/variants.ts';
import { Refusal } from '../virtual/study.ts';
import type { StudyRun, VirtualStudy } from '../virtual/study.ts';
import type { TimersAnswer } from './measure-timers.ts';
import { timersAdvice } from './timed-parts.ts';
import type { Skipped } from './timed-parts.ts';

/** The subcommand `timeouts`. */
export const timeoutsStudy: VirtualStudy<TimeoutFindings> = {
  format: timeoutsFormat,
  subcommand: {
    description: 'shows what short timeouts gain in recovery, and cost in needless elections and idle traffic',
    flags: [
      { name: 'election-timeouts', kind: 'list', default: '150,300,500,1000,2000', help: 'election timeouts to try, in ms' },
      { name: 'heartbeats', kind: 'list', default: '3,10', help: 'numbers of heartbeats per election timeout to try' },
      integer('members', { default: 3, min: 3, max: 9 }, 'members per cluster'),
      integer('round-trip', { default: 2, min: 1, max: 2000 }, 'shortest round trip between two members'),
      integer('jitter-ms', { default: 2, min: 0, max: 2000 }, 'mean of an additional, exponentially distributed message delay'),
      integer('pause-ms', { default: 400, min: 0, max: 60_000 }, 'longest pause of a process; 0: no pauses'),
      integer('pause-every', { default: 10, min: 1, max: 86_400 }, 'mean seconds between two pauses of a process'),
      integer('minutes', { default: 5, min: 1, max: 1440 }, 'idle virtual minutes for each system and pair of timers'),
      integer('failovers', { default: 20, min: 1, max: 1000 }, 'failures of the leader for each system and pair of timers'),
      ...studyFlags,
    ],
    notes: [
      'Runs in virtual time. For each system and pair of timers, it counts the elections and messages of an idle cluster in which no member',
      'fails, and measures how long writes pause after the leader falls silent. The default run takes about half a minute of CPU.',
      'Exit codes: 0 success, 1 a system is faulty, 64 usage, 65 invalid config, 70 internal error, 74 file error, 130 interrupted.',
      '',
      'Example: quorate-bench timeouts --round-trip 40 --jitter-ms 10 --pause-ms 800 --html timeouts.html',
    ],
  },
  run: sweep,
};

async function sweep({ values, given, systems, trials }: StudyRun): Promise<TimeoutFindings> {
  const flag = (name: string): number => Number(values.get(name));
  if (flag('pause-ms') === 0 && given.has('pause-every'))
    throw new Refusal('E_FLAG_CONFLICT: --pause-every has no effect with --pause-ms 0. Leave one of them out.', usageExit);
  const conditions = {
    members: flag('members'),
    roundTripMs: flag('round-trip'),
    jitterMs: flag('jitter-ms'),
    pauseMs: flag('pause-ms'),
    pauseEveryMs: flag('pause-every') * 1000,
    minutes: flag('minutes'),
    failovers: flag('failovers'),
    seed: flag('seed'),
  };
  const counts = integersOf(values, 'heartbeats', 3, 50);
  const grid = integersOf(values, 'election-timeouts', 50, 60_000).flatMap((electionTimeoutMs) =>
    counts.map((heartbeats) => ({
      heartbeats,
      timers: { electionTimeoutMs, heartbeatMs: Math.floor(electionTimeoutMs / heartbeats) },
    })),
  );
  const { minutes, failovers, seed } = conditions;
  const seedsOf = (from: number, to: number): number[] =>
    Array.from({ length: Math.max(0, to - from) }, (_, i) => seed + from + i);
  const batches = Array.from({ length: Math.max(minutes, Math.ceil(failovers / 10)) }, (_, i) => ({
    idle: seedsOf(i, Math.min(i + 1, minutes)),
    failover: seedsOf(10 * i, Math.min(10 * i + 10, failovers)),
  }));
  const plans = systems.flatMap((system) =>
    grid.flatMap(({ timers }, cell) =>
      batches.map((seeds) => ({ system, cell, timers, conditions, seeds, text: timersText(timers) })),
    ),
  );
  const answers = await trials.map<(typeof plans)[number], TimersAnswer>('timers', plans, 0.2);
  const points = systems
    .filter((system) => !trials.isFaulty(system))
    .flatMap(({ name }) => {
      const skipped: NotMeasured[] = [];
      const measured = grid.flatMap(({ timers, heartbeats }, cell) => {
        const figures = merged(
          answers.filter(({ plan }) => plan.system.name === name && plan.cell === cell).map(({ answer }) => answer),
        );
        if (!('skipped' in figures)) return [{ system: name, ...timers, heartbeats, ...figures }];
        skipped.push({ what: `${name}, ${timersText(timers)}`, why: figures.skipped });
        return [];
      });
      if (ignoresHeartbeat(measured)) {
        trials.leftOut.push({ what: name, why: `its traffic is the same for different heartbeat intervals. ${timersAdvice}` });
        return [];
      }
      trials.leftOut.push(...(measured.length > 0 ? skipped : [{ what: name, why: at(skipped, 0).why }]));
      return measured;
    });
  if (points.length > 0 || systems.some((system) => trials.isFaulty(system))) return { conditions, points };
  const reasons = trials.leftOut.map(({ what, why }) => `E_FLAG_CONFLICT: the timers of ${what} cannot be varied: ${why}`);
  throw new Refusal(reasons.join('\n'), usageExit);
}

function timersText({ electionTimeoutMs, heartbeatMs }: Times): string {
  return `timeout ${electionTimeoutMs} ms, heartbeat ${heartbeatMs} ms`;
}

function merged(answers: readonly TimersAnswer[]): Pick<TimeoutPoint, 'idle' | 'recoveriesMs'> | Skipped {
  const skipped = answers.find((answer) => 'skipped' in answer);
  if (skipped !== undefined) return skipped;
  const measured = answers.filter((answer) => 'idle' in answer);
  const minutes = measured.flatMap(({ idle }) => idle);
  const sum = (what: keyof IdleFigures): number => minutes.reduce((total, minute) => total + (minute?.[what] ?? 0), 0);
  const idle = { elections: sum('elections'), messages: sum('messages'), bytes: sum('bytes') };
  return { ...(!minutes.includes(null) && { idle }), recoveriesMs: measured.flatMap(({ recoveriesMs }) => recoveriesMs) };
}

/** A core does not declare its heartbeat interval, but one that ignores it repeats the same run. */
function ignoresHeartbeat(points: readonly TimeoutPoint[]): boolean {
  return points.some(({ idle, heartbeatMs }) =>
    points.some((other) => idle !== undefined && other.heartbeatMs !== heartbeatMs && other.idle?.bytes === idle.bytes),
  );
}

/** Returns the distinct numbers of a list flag in ascending order. */
function integersOf(values: StudyRun['values'], name: string, min: number, max: number): readonly number[] {
  const words = values.get(name) as readonly string[];
  const wrong = words.length === 0 ? '' : words.find((word) => !/^\d+$/u.test(word) || Number(word) < min || Number(word) > max);
  if (wrong === undefined) return [...new Set(words.map(Number))].toSorted((a, b) => a - b);
  const advice = `Give integers from ${min} to ${max}, separated by commas.`;
  throw new Refusal(`E_FLAG_VALUE: --${name} has the value ${JSON.stringify(wrong)}. ${advice}`, usageExit);
}

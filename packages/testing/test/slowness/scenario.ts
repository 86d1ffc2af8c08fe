import { SlowMachines, type Fault } from './slow-machines.ts';

/** What goes wrong. The first two are faults of n0, and the others come with the leader's role. */
export const troubles = [
  'passing fault',
  'lasting fault',
  'every leader lags',
  'n0 lags while it leads',
  'periodic job',
] as const;

/** A cluster that n0 leads at first, and its trouble. */
export interface Scenario {
  readonly isNodes: boolean;
  /** The place of each machine on a line, as the one-way delay from n0 to either side. */
  readonly placesMs: readonly number[];
  /** Members prefer n0, and nodes its region. */
  readonly prefersHome: boolean;
  /** The machine that makes the writes. */
  readonly caller: number;
  readonly trouble: (typeof troubles)[number];
  readonly fault: Fault;
  /** How long a passing fault lasts, or a job. */
  readonly forMs: number;
}

export interface Outcome {
  /** The mean time of a write, long after the trouble began. */
  readonly latencyMs: number;
  readonly finishedJobs: number;
  /** The changes of leader, on nodes of the group that had the most. */
  readonly moves: number;
}

const groups = ['g0', 'g1', 'g2'];
/** Longer than a minute, so that no leader is slow soon after it took over. */
const jobGapMs = 65_000;

/** Consecutive seeds go through all troubles, and draw the rest. */
export function drawScenario(seed: number): Scenario {
  let state = (seed * 2_654_435_761) % 2_147_483_647;
  const pick = <T>(...values: readonly T[]): T => values[(state = (state * 48_271) % 2_147_483_647) % values.length];
  const trouble = troubles[seed % troubles.length];
  const isNodes = pick(false, false, true);
  const placesMs = Array.from({ length: isNodes ? 3 : pick(3, 3, 5) }, (_, i) => (i === 0 ? 0 : pick(0, 0, 8, 35, -20)));
  const fault = pick<Fault>('throttled', 'late', 'disk of 20 ms', 'disk of 200 ms');
  // No move helps a caller behind a link that stays late.
  const caller = pick(fault === 'late' ? 1 : 0, 1, 2);
  return { isNodes, placesMs, prefersHome: pick(false, true), caller, trouble, fault, forMs: pick(10_000, 15_000, 25_000) };
}

export async function runScenario(core, scenario: Scenario, keepSlowLeader: boolean): Promise<Outcome> {
  const { isNodes, placesMs, trouble, fault, forMs } = scenario;
  const machines = new SlowMachines(core, placesMs.length);
  machines.place(placesMs);
  const targets = await open(machines, scenario, keepSlowLeader);
  const { time } = machines.world;
  const sleep = (ms: number) => new Promise<void>((resolve) => void time.at(time.nowMs + ms, resolve));
  /** The running leader tasks. On nodes, only that of the first group has work to do. */
  const tasks = new Set<{ machine: number; isFirst: boolean }>();
  let finishedJobs = 0;
  const lead = async (machine: number, isFirst: boolean, signal: AbortSignal) => {
    const task = { machine, isFirst };
    tasks.add(task);
    signal.addEventListener('abort', () => tasks.delete(task));
    if (trouble !== 'periodic job' || !isFirst) return;
    for (await sleep(jobGapMs); !signal.aborted; await sleep(jobGapMs)) {
      for (let ms = 0; ms < forMs && !signal.aborted; ms += 100) {
        machines.boots[machine].pause(90);
        await sleep(100);
      }
      finishedJobs += Number(!signal.aborted);
    }
  };
  for (const [machine, own] of targets.entries())
    for (const [i, target] of own.entries())
      target.whileLeader(({ signal }) => lead(machine, i === 0, signal)).catch(() => undefined);

  let [writes, timesMs] = [0, [] as number[]];
  machines.every(isNodes ? 230 : 430, () => {
    const [own, beganMs, into] = [targets[scenario.caller], time.nowMs, timesMs];
    const note = () => into.push(time.nowMs - beganMs);
    own[writes++ % own.length].execute({ type: 'add' }).then(note, note);
  });
  await machines.passExactly(3000);
  if (trouble.endsWith('fault')) machines.slow(0, fault);
  if (trouble === 'passing fault') time.at(time.nowMs + forMs, () => machines.slow(0));
  if (trouble.includes('lags'))
    machines.every(100, () => {
      for (const { machine, isFirst } of tasks)
        if (trouble === 'every leader lags' ? isFirst : machine === 0) machines.boots[machine].pause(90);
    });
  await machines.passExactly(trouble === 'periodic job' ? 4 * (jobGapMs + forMs) : 80_000);
  const measured = (timesMs = []);
  await machines.passExactly(20_000);
  const movesOf = (name?: string) => machines.elected.filter(({ group }) => group === name).length;
  return {
    latencyMs: measured.reduce((sum, ms) => sum + ms, 0) / measured.length,
    finishedJobs,
    moves: isNodes ? Math.max(...groups.map(movesOf)) : movesOf(),
  };
}

/** Returns for each machine its member, or its handles of the groups. */
async function open(machines: SlowMachines, { isNodes, placesMs, prefersHome }: Scenario, keepSlowLeader: boolean) {
  if (!isNodes) {
    const members = await machines.members(() => ({ keepSlowLeader, ...(prefersHome && { preferredLeader: 'n0' }) }));
    return members.map((member) => [member]);
  }
  const placement = { survive: 'machine', ...(prefersHome && { leaderRegion: 'at-0' }) };
  const nodes = await machines.nodes(groups, (machine) => ({ keepSlowLeader, region: `at-${placesMs[machine]}` }), placement);
  return nodes.map((node) => groups.map((name) => node.group(name, { machine: 'tally' })));
}

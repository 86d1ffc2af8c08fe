/** A number that the user can set: its label, unit, range and default. All are integers. */
export interface Setting {
  readonly label: string;
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  readonly initial: number;
}

/** The names of the settings, as links spell them. */
export type SettingName =
  | 'members'
  | 'heartbeat'
  | 'timeout'
  | 'delay'
  | 'loss'
  | 'regions'
  | 'distance'
  | 'requests'
  | 'seconds'
  | 'seed';

/** The limits keep the most expensive run within a few seconds of CPU. Changing a default changes the run of existing links. */
export const settings: Readonly<Record<SettingName, Setting>> = {
  members: { label: 'Members', unit: '', min: 3, max: 7, initial: 5 },
  heartbeat: { label: 'Heartbeat interval', unit: 'ms', min: 20, max: 2000, initial: 100 },
  timeout: { label: 'Election timeout', unit: 'ms', min: 50, max: 5000, initial: 400 },
  delay: { label: 'Message delay', unit: 'ms', min: 1, max: 500, initial: 20 },
  loss: { label: 'Message loss', unit: '%', min: 0, max: 50, initial: 0 },
  regions: { label: 'Regions', unit: '', min: 1, max: 3, initial: 1 },
  distance: { label: 'Region distance', unit: 'ms', min: 0, max: 500, initial: 40 },
  requests: { label: 'Requests', unit: 'per second', min: 0, max: 20, initial: 4 },
  seconds: { label: 'Length', unit: 's', min: 1, max: 60, initial: 20 },
  seed: { label: 'Seed', unit: '', min: 0, max: 999_999_999, initial: 1 },
};

/** The names of all settings, in the order of the page. */
export const settingNames: readonly SettingName[] = Object.keys(settings) as SettingName[];

/** The number of machines, including those that only `add` starts. It is fixed, so that adding one does not change the past. */
export const machines = 9;

/** The least time that a sync takes on a slow disk. */
export const slowSyncMs = 250;

/**
 * A process under a CPU limit is stopped for nine tenths of the time. A period of exactly 100 ms would meet every request of a round rate
 * at the same point, so that the seed alone would decide the latency.
 */
export const cpuLimit: { readonly stoppedMs: number; readonly runningMs: number } = { stoppedMs: 93, runningMs: 10 };

/** The additional delay of a member whose packets are late. */
export const lateMs = 100;

/** The share of frames that TCP has to send again on a lossy network. */
export const lossShare = 0.02;

/** The bytes per millisecond of a throttled link. */
export const throttledRate = 500;

/** The writes of a burst. */
export const burst: { readonly writes: number; readonly bytes: number } = { writes: 64, bytes: 16_000 };

/** The most bursts that a scenario may have, because each costs much CPU time. */
export const maxBursts = 3;

/** The most faults that a scenario may have. */
export const maxFaults = 100;

/** What can be done to a cluster. */
export type FaultName =
  | 'kill'
  | 'restart'
  | 'freeze'
  | 'cut'
  | 'cut-one-way'
  | 'partition'
  | 'slow-disk'
  | 'heal'
  | 'add'
  | 'remove'
  | 'stop'
  | 'lose-packets'
  | 'throttle'
  | 'burst'
  | 'limit-cpu'
  | 'delay-packets';

/** For each fault, its label and the least and most members that it names. */
export const faultTable: Readonly<Record<FaultName, { readonly label: string; readonly min: number; readonly max: number }>> = {
  kill: { label: 'Kill', min: 1, max: 1 },
  restart: { label: 'Restart', min: 0, max: 1 },
  freeze: { label: 'Freeze', min: 1, max: 1 },
  cut: { label: 'Cut a link', min: 2, max: 2 },
  'cut-one-way': { label: 'Cut a link one way', min: 2, max: 2 },
  partition: { label: 'Partition', min: 1, max: machines - 1 },
  'slow-disk': { label: 'Slow a disk', min: 1, max: 1 },
  'limit-cpu': { label: 'Limit a CPU', min: 1, max: 1 },
  'delay-packets': { label: 'Delay packets', min: 1, max: 1 },
  heal: { label: 'Heal', min: 0, max: 0 },
  add: { label: 'Add a member', min: 0, max: 0 },
  remove: { label: 'Remove a member', min: 1, max: 1 },
  stop: { label: 'Stop gracefully', min: 1, max: 1 },
  'lose-packets': { label: 'Lose TCP packets', min: 0, max: 0 },
  throttle: { label: 'Throttle all links', min: 0, max: 0 },
  burst: { label: 'Write a burst', min: 0, max: 0 },
};

/**
 * The names of members in faults. The protocols elect different members, so `leader` and `follower` are resolved in each cluster
 * when the fault begins. `follower` is the first running voter that does not lead. `first-leader` and `follower1` to
 * `follower6` are resolved once, at the first fault that finds a leader, so that several faults can strike the same member.
 */
export const targets: readonly string[] = [
  'leader',
  'follower',
  ...Array.from({ length: machines }, (_, i) => `n${i + 1}`),
  'first-leader',
  ...Array.from({ length: settings.members.max - 1 }, (_, i) => `follower${i + 1}`),
];

/** One fault, at a whole virtual millisecond. */
export interface Fault {
  readonly atMs: number;
  readonly name: FaultName;
  readonly targets: readonly string[];
}

/** Everything that determines a run of the playground. The faults are ordered by time. */
export type Scenario = Readonly<Record<SettingName, number>> & {
  readonly faults: readonly Fault[];
  /**
   * True in a run of `quorate-bench faults`. Requests then go straight to the newest leader, messages are encoded, and links have the
   * default idle timeout of the transports. Default: false.
   */
  readonly bench?: boolean;
};

/** The run that the page shows without a link. */
export const defaultScenario: Scenario = {
  ...(Object.fromEntries(settingNames.map((name) => [name, settings[name].initial])) as Record<SettingName, number>),
  faults: [],
};

/** Returns a sentence about the first thing that is wrong with a scenario, or undefined if it can run. */
export function scenarioProblem(scenario: Scenario): string | undefined {
  for (const name of settingNames) {
    const { label, min, max } = settings[name];
    const value = scenario[name];
    if (!Number.isInteger(value) || value < min || value > max) return `${label} must be a whole number from ${min} to ${max}.`;
  }
  if (2 * scenario.heartbeat >= scenario.timeout) return 'The heartbeat interval must be less than half the election timeout.';
  if (scenario.faults.length > maxFaults) return `A run can have at most ${maxFaults} faults.`;
  if (scenario.faults.filter(({ name }) => name === 'burst').length > maxBursts)
    return `A run can have at most ${maxBursts} bursts.`;
  return scenario.faults.map((fault) => faultProblem(fault, scenario.seconds)).find((problem) => problem !== undefined);
}

function faultProblem({ atMs, name, targets: named }: Fault, seconds: number): string | undefined {
  const { label, min, max } = faultTable[name];
  if (atMs > seconds * 1000) return `The fault at ${atMs} ms lies after the end of the run. Delete it, or make the run longer.`;
  if (named.length < min || named.length > max || new Set(named).size < named.length)
    return `“${label}” needs ${min === max ? min : `${min} to ${max}`} ${max === 1 ? 'member' : 'different members'}.`;
  const unknown = named.find((target) => !targets.includes(target));
  return unknown === undefined
    ? undefined
    : `There is no member “${unknown}”. Name leader, follower, or n1 to n${machines}; or first-leader, or follower1 to follower${settings.members.max - 1}.`;
}

/** Returns the region of a member, counted from 0. Members are dealt to the regions in turn. */
export function regionOf(member: number, regions: number): number {
  return (member - 1) % regions;
}

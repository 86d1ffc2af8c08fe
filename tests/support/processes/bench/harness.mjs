// What the scripts that measure whole services share: cleanup, rounds, the use of CPU and memory, and the report.
import { readFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  areSyncsDelayed,
  ChildProcesses,
  cpuSecondsOf,
  median,
  medianInterval,
  parseSyncDelay,
  runRounds,
  runWithSyncDelay,
  seededRandom,
  typicalRatio,
} from '@quorate/bench/internal';
import { refuse } from './flags.mjs';

export { median, quantile } from '@quorate/bench/internal';
export { createCluster, LargeTable, serviceProgram } from '@quorate/processes';
export { readFlags, refuse } from './flags.mjs';

const children = new ChildProcesses();
const random = seededRandom(1);
const closeWithinMs = 10_000;

/** The values of a flag that names a protocol. */
export const protocols = ['raft', 'multi-paxos', 'zab'];

/** Runs a script. What `run` starts through its argument `own` is closed at its end, or when the user interrupts it. */
export function main(run) {
  console.error(`Node ${process.version}; ${availableParallelism()} cores, load ${loadavg()[0]}`);
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, interrupt);
  return scope(run);
}

/** With a delay such as `2ms`, runs the script again as `quorate-bench --sync-delay` would, and exits with the script's code. */
export async function delaySyncs(text) {
  const delayMs = parseSyncDelay(text);
  if (delayMs === undefined) refuse(`--sync-delay takes a time of at most 100ms, such as 2ms, not "${text}".`);
  if (delayMs === 0) return;
  if (areSyncsDelayed(delayMs)) return console.log(`The disk's speed is simulated: every sync waits ${delayMs} ms.`);
  const outcome = await runWithSyncDelay(delayMs, [...process.execArgv, ...process.argv.slice(1)]);
  process.exit(typeof outcome === 'number' ? outcome : refuse(`--sync-delay cannot work here: ${outcome}.`));
}

/** Works like `main`, for a part of a script. */
export const scope = (run) => children.scope(run);

function interrupt() {
  process.exitCode = 130;
  // The load fails as its servers end, which must not stop the removal of their data.
  process.on('uncaughtException', () => undefined);
  children.interrupt();
  setTimeout(() => process.exit(), closeWithinMs).unref();
}

/** Polls until a condition holds, and throws after 90 s. */
export async function until(what, isTrue, pollMs = 10) {
  for (const deadlineMs = performance.now() + 90_000; !(await isTrue()); await sleep(pollMs))
    if (performance.now() > deadlineMs) throw new Error(`waited 90 s in vain until ${what}`);
}

/** The process ids of an ensemble, or of a cluster of the launcher. */
const pidsOf = (system) => system.pids?.() ?? system.members?.map((member) => member.process.pid) ?? [];

/**
 * Calls `measure(system, round)` for each of the named systems in each round, in random order. It resolves with an object of named
 * figures. Returns these objects by the name of their system. Warm-up rounds are negative and not counted.
 */
export async function measureRounds(systems, measure, { rounds = 1, warmUpRounds = 0 } = {}) {
  const sides = Object.entries(systems).map(([name, system]) => ({
    name,
    measure: ({ round }) => measure(system, round),
    pids: () => pidsOf(system),
  }));
  const allPids = () => sides.flatMap((side) => side.pids()).join();
  const pidsBefore = allPids();
  const onStartEnd = ({ foreignCpuShare }) => {
    // The CPU time of a process that has exited would count as that of others.
    if (foreignCpuShare === undefined || pidsBefore === '' || allPids() !== pidsBefore) return;
    console.log(`Processes other than the servers and this script used ${(100 * foreignCpuShare).toFixed(0)} % of the CPU.`);
  };
  return Object.fromEntries(await runRounds(sides, { children, random, rounds, warmUpRounds, onStartEnd }));
}

const rangeOf = (values) => ({ median: median(values), low: Math.min(...values), high: Math.max(...values) });

/** Makes `report` print 95 % intervals instead of ranges. */
export const intervals = { ofValues: medianInterval, ofRatios: typicalRatio };

/** Prints the median and range of each figure by system. For two systems it adds their ratio, from pairs of rounds. */
export function report(title, samples, { ofValues = rangeOf, ofRatios = rangeOf } = {}) {
  const [names, [first, second]] = [Object.keys(samples), Object.values(samples)];
  for (const figure of Object.keys(first[0])) {
    const valuesOf = (all) => all.map((sample) => sample[figure]);
    console.log(`${title}: ${figure}`);
    for (const name of names) printRow(name, valuesOf(samples[name]), ofValues);
    if (names.length !== 2) continue;
    const ratios = first.map((sample, round) => sample[figure] / second[round][figure]);
    if (ratios.every((ratio) => Number.isFinite(ratio))) printRow(names.join(' ÷ '), ratios, ofRatios);
  }
}

function printRow(name, values, estimate) {
  const { median: middle, low, high } = estimate(values);
  const text = (value) => String(Math.abs(value) < 100 ? Number(value.toPrecision(3)) : Math.round(value));
  const range = values.length > 1 ? ` (${text(low)} to ${text(high)})` : '';
  const cell = values.some((value) => Number.isNaN(value)) ? 'unavailable' : text(middle).padStart(11) + range;
  console.log(`  ${name.padEnd(24)} ${cell}`);
}

/** Measures and reports. */
export async function compare(title, systems, measure, plan) {
  const samples = await measureRounds(systems, measure, plan);
  report(title, samples);
  return samples;
}

/** Returns the CPU time of processes so far, or NaN if the system does not report it. */
export const cpuUsOf = (pids) => 1e6 * (cpuSecondsOf(pids) ?? Number.NaN);

/** Runs `work`, and returns its result, its duration and the CPU time that the system's processes used meanwhile. */
export async function costOf(system, work) {
  const [startUs, startMs] = [cpuUsOf(pidsOf(system)), performance.now()];
  const result = await work();
  return { result, seconds: (performance.now() - startMs) / 1000, cpuUs: cpuUsOf(pidsOf(system)) - startUs };
}

/**
 * Returns a process's resident memory, or NaN if the system is not Linux. `VmRSS` is all of it, `VmHWM` its peak, and `RssAnon` leaves out
 * mapped files.
 */
export function mebibytesOf(pid, field = 'VmRSS') {
  if (process.platform !== 'linux') return Number.NaN;
  return Number(new RegExp(`${field}:\\s+(\\d+)`, 'u').exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1]) / 1024;
}

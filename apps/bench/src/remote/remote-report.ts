import { counted, duration, percentage, rate, whole } from '../report/format.ts';
import type { CallFigures } from '../report/result/cell.ts';
import type { Generator, RemoteResult } from './remote-result.ts';
import { callName, callWarnings, refusalNote } from '../report/sections/calls.ts';
import { codeText, commandText } from '../report/sections/provenance.ts';

/** Above this share, a generator's own queue shows in the figures. */
const saturatedShare = 0.85;
const nameWidth = 11;

const limits = [
  "Not measured from outside: the members' CPU, syncs and messages per commit, the phases of a failover, and whether acknowledged",
  "writes are durable. Other clients' load is included in the latencies. One run has no confidence interval; to rank, use compare.",
];

/** Formats a result as text. */
export function remoteReport({ settings, totals, generators }: RemoteResult): string {
  const { latency, calls = [] } = totals;
  const offered = settings.rate * generators.length;
  const loop =
    offered === 0
      ? `closed loop, ${whole(settings.inFlight * generators.length)} in flight; latency from the send`
      : `open loop, ${rate(offered)} offered; latency from the scheduled start, including the timer's delay`;
  const percentiles = { p50: latency.p50Ms, p90: latency.p90Ms, p99: latency.p99Ms, 'p99.9': latency.p999Ms, max: latency.maxMs };
  const figures = {
    Throughput: `${rate(totals.operationsPerSecond)}; in the worst ${settings.intervalSeconds} s, ${rate(totals.lowestPerSecond)}`,
    Latency: Object.entries(percentiles)
      .map(([name, ms]) => `${name} ${duration(ms)}`)
      .join(', '),
    ...(calls.length > 0 && { Calls: calls.map(callText).join(`\n${' '.repeat(nameWidth)}`) }),
  };
  const origins = generators.flatMap(({ provenance }) => provenance ?? []);
  const distinct = (texts: readonly string[]): string => [...new Set(texts)].join('; ');
  const rows = {
    Cluster: `${[...new Set(generators.flatMap(({ endpoints }) => endpoints))].join(', ')} (${settings.client})`,
    Workload: `${settings.workload}: ${settings.text}`,
    Load: `${counted(generators.length, 'generator')}, ${loop}`,
    Measured: `${totals.seconds} s${generators.length > 1 ? ' in which all generators ran' : ''}`,
    Operations: `${whole(totals.succeeded)} succeeded, ${whole(totals.failed)} failed or timed out`,
    ...(totals.succeeded > 0 && figures),
    ...(origins.length > 0 && {
      Bench: distinct(origins.map((one) => `${codeText(one)} on Node ${one.node}`)),
      Command: distinct(origins.map(({ commandLine }) => commandText(commandLine))),
    }),
  };
  const notes = generators.flatMap((one) =>
    notesOf(one).map((note) => (generators.length > 1 ? `Shard ${one.shard} on ${one.host}: ${note}` : note)),
  );
  if (totals.seconds > 0 && totals.operationsPerSecond < 0.9 * offered)
    notes.unshift(
      'The throughput stayed below the offered rate, so latencies may grow with the length of the run. Lower --rate, or raise --in-flight.',
    );
  if (calls.some(({ refused }) => refused > 0)) notes.push(refusalNote, ...callWarnings(calls));
  const table = Object.entries(rows).map(([name, text]) => `${name.padEnd(nameWidth)}${text}`);
  return [...table, '', ...notes.map((note) => `- ${note}`), ...(notes.length > 0 ? [''] : []), ...limits, ''].join('\n');
}

function callText(call: CallFigures): string {
  const { perSecond = 0, p50Ms, p99Ms, refused, count } = call;
  return `${callName(call)}: ${rate(perSecond)}, p50 ${duration(p50Ms)}, p99 ${duration(p99Ms)}, ${percentage(refused / count)} refused`;
}

function notesOf({ busyShare, reasons, notes }: Generator): readonly string[] {
  const busy = `The generator was busy ${percentage(busyShare)} of the time, so it may be the bottleneck. Use several, and merge their results.`;
  return [
    ...reasons.map(({ reason, count }) => `${counted(count, 'failure')}, with the warm-up: ${reason}`),
    ...(busyShare > saturatedShare ? [busy] : []),
    ...notes,
  ];
}

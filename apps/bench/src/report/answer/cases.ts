import type { FaultFigures, FaultRow, FaultStudy } from '../result/fault-study.ts';
import type { SimulatedRow, SimulatedSystems } from '../result/simulated-systems.ts';
import type { SimulatedAnswers } from '../../studies/simulated/simulated-result.ts';
import { percentage, plain } from '../format.ts';
import { protocolName, protocolSlot, protocolsByName, variantName } from '../systems.ts';
import { defaultRows } from './answer-source.ts';
import type { AnswerSource } from './answer-source.ts';
import { causeOf } from './causes.ts';
import type { Cause } from './causes.ts';
import { loadCases } from './under-load.ts';
import { meanLatencyMs } from './regions.ts';
import { judge, shorter } from './judge.ts';
import type { Contender, Defeat, Measure, Outcome, Situation } from './judge.ts';
import { sizesOf } from '../result/fault-study.ts';

/** A situation in which systems were compared. A fault has its row, and the causes that are known for its defeats. */
export type Case = Situation & Outcome & { readonly row?: FaultRow; readonly causes?: readonly (Defeat & Cause)[] };

const pause = shorter('The longest pause is', 20);
const latency = { ...shorter('A write takes', 0), isExact: true };
const messages: Measure = { subject: 'Messages per operation:', text: plain, isBetter: (a, b) => a <= 0.9 * b, isExact: true };
const [killed, silent] = ['The leader is killed', 'The leader falls silent'];

const faultMeasures: readonly (readonly [keyof FaultFigures, Measure])[] = [
  [
    'availability',
    { subject: 'The share of time in which writes succeed is', text: percentage, isBetter: (a, b) => a - b >= 0.05 },
  ],
  ['pauseMs', pause],
  ['operationsPerSecond', { subject: 'Operations per second:', text: plain, isBetter: (a, b) => b < 0.9 * a }],
  ['p99Ms', shorter('The p99 is', 20)],
];

/** Judges every situation for which virtual time has figures of at least two systems. */
export function casesOf({ exact, systems, faults, load }: AnswerSource): readonly Case[] {
  const others = [
    ...(exact === undefined ? [] : protocolCases(exact)),
    ...(systems === undefined ? [] : systemCases(systems)),
    ...(load === undefined ? [] : loadCases(load)),
  ];
  if (faults === undefined) return judge(others.filter(({ need }, i) => others.findIndex((one) => one.need === need) === i));
  // The study has the only figures for faults. The other figures are exact, and so add no chance of an error.
  return [...faultCases(faults), ...judge(others.filter(({ need }) => need !== killed && need !== silent))];
}

/** Judges each fault at each size of the cluster. */
export function faultCases(study: FaultStudy): readonly (Case & { readonly row: FaultRow })[] {
  const hasSizes = sizesOf(study).length > 1;
  const situationOf = (row: FaultRow): Situation & { readonly row: FaultRow } => ({
    row,
    need: hasSizes ? `${row.label} (${row.members} members)` : row.label,
    figures: faultMeasures.map(([figure, measure]) => ({
      measure,
      contenders: row.cells.map(({ system: name, runs }) => ({
        name,
        slot: slotIn(study, name),
        values: runs.map((run) => run[figure] ?? 0),
      })),
    })),
  });
  const cases = judge(study.faults.filter(({ cells }) => cells.length > 1).map(situationOf));
  return cases.map((one) => ({
    ...one,
    causes: (one.judgment?.defeats ?? []).flatMap((defeat) => {
      const cause = causeOf(study, one.row, defeat);
      return cause === undefined ? [] : [{ ...defeat, ...cause }];
    }),
  }));
}

/** Returns the style slot of a system: that of its protocol, unless the systems come from a config. */
export function slotIn({ systems, settings }: FaultStudy, name: string): number {
  return (settings.config === undefined ? protocolsByName : systems.map((system) => system.name)).indexOf(name);
}

function protocolCases({ commits, failovers, regions, settings }: SimulatedAnswers): readonly Situation[] {
  const contender = (protocol: string, values: readonly number[]): Contender => ({
    name: protocolName(protocol),
    slot: protocolSlot(protocol),
    values,
  });
  const pauses = (loss: string): Contender[] =>
    defaultRows(failovers.filter((row) => row.loss === loss)).map(({ protocol, gapsMs }) => contender(protocol, gapsMs));
  const writes = defaultRows(commits.filter(({ together }) => together === 1)).map(({ protocol, commitDelays }) =>
    contender(protocol, [commitDelays.measured * settings.delayMs]),
  );
  // The chart has a bar for each region of the leader, so each of them counts.
  const placed = regions.names.map((leader) => ({
    measure: { ...latency, subject: `With the leader in ${leader}, a write takes` },
    contenders: regions.placements
      .filter((row) => row.leader === leader)
      .map((row) => ({
        name: variantName(row).replace(', ', ' · '),
        slot: protocolSlot(row.protocol),
        values: [meanLatencyMs(row)],
      })),
  }));
  return [
    ...caseOf('A single write, without a fault', writes, latency),
    ...caseOf(killed, pauses('killed'), pause),
    ...caseOf(silent, pauses('power lost'), pause),
    { need: 'Members in five regions', figures: placed },
  ];
}

function systemCases({ rows }: SimulatedSystems): readonly Situation[] {
  const names = [...new Set(rows.map(({ system }) => system))];
  const workloads = [...new Set(rows.map(({ workload }) => workload))];
  const of = (workload: string | undefined, values: (row: SimulatedRow) => readonly number[]): Contender[] =>
    rows
      .filter((row) => row.workload === workload)
      .map((row) => ({ name: row.system, slot: names.indexOf(row.system), values: values(row) }));
  const [first] = workloads;
  return [
    ...workloads.flatMap((workload) => [
      ...caseOf(
        `Latency of ${workload} without load`,
        of(workload, ({ latencyMs }) => [latencyMs]),
        { ...latency, subject: 'It takes' },
      ),
      ...caseOf(
        `Messages of ${workload}`,
        of(workload, (row) => [row.messages]),
        messages,
      ),
    ]),
    ...caseOf(
      killed,
      of(first, (row) => row.killedPausesMs),
      pause,
    ),
    ...caseOf(
      silent,
      of(first, (row) => row.silentPausesMs),
      pause,
    ),
  ];
}

function caseOf(need: string, contenders: readonly Contender[], measure: Measure): readonly Situation[] {
  const judged = contenders.filter(({ values }) => values.length > 0);
  return judged.length < 2 ? [] : [{ need, figures: [{ measure, contenders: judged }] }];
}

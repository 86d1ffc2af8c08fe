import { at } from '@quorate/interface';
import { distanceWarnings, longestRoundTripMs, roundTripMs } from '../../systems/distance/placement.ts';
import { optionEntries } from '../../systems/option-entries.ts';
import type { Block, Row, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { byteSize, counted, duration, exactMs, listed, percentage, ratioText, whole } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { Cell, Distance, SystemUnderTest } from '../result/cell.ts';
import { flaggedName, isFlawed, systemNames } from '../systems.ts';
import { loadOf, sweptValues } from './distance-sweeps.ts';

/** A prediction agrees with a measurement if their ratio is this close to 1. */
const tolerance = 0.1;

const agrees = (ratio: number): boolean => Math.abs(Number(ratioText(ratio)) - 1) <= tolerance + 1e-9;

/** Builds the section on the distance, and on how virtual time predicts the latency. */
export function distanceSection(result: BenchResult): Section | undefined {
  const distances = distancesOf(result);
  const [first] = distances;
  if (first === undefined) return undefined;
  const warnings = result.cells.flatMap(({ system: { distance, electionTimeoutMs = result.settings.electionTimeoutMs } }) =>
    distance === undefined ? [] : distanceWarnings(distance, { ...result.settings, electionTimeoutMs }),
  );
  const blocks: Block[] = [
    prose([...new Set(distances.map(placementText)), method].join(' ')),
    ...[...new Set(warnings)].map(prose),
    ...(first.roundTripMs === undefined ? [matrixTable(first, distances)] : []),
    prose(predictionText(result)),
  ];
  return { id: 'distance', heading: 'At a distance', brief: true, blocks };
}

/** Says for the summary where the members were, and how well virtual time predicted the latency. */
export function distanceSentence({ measured }: { readonly measured?: BenchResult | undefined }): string | undefined {
  const [first] = measured === undefined ? [] : distancesOf(measured);
  return measured && first && [placementText(first), ...agreementText(measured)].join(' ');
}

/** Builds the summary's table of predicted and measured latencies. */
export function predictionTable(result: BenchResult | undefined): Block | undefined {
  return result?.cells.some(({ clients }) => clients !== undefined) === true ? latencyTable(result) : undefined;
}

/** Returns the columns of a CSV file for a system's distance and protocol options, if it has any. */
export function distanceColumns({
  distance,
  protocolOptions,
  leaseMs,
}: SystemUnderTest): Readonly<Record<string, string | number>> {
  const options = optionEntries(protocolOptions);
  return {
    ...(options.length > 0 && { protocolOptions: options.join(',') }),
    ...(leaseMs !== undefined && { leaseMs }),
    ...(distance?.localReads === true && { reads: 'local' }),
    ...(distance && { longestRoundTripMs: longestRoundTripMs(distance) }),
    ...(distance !== undefined &&
      distance.roundTripMs === undefined && {
        placement: distance.placement.join(','),
        leaderSite: distance.leader,
        clientSites: distance.clients.map((site, i) => (distance.shares ? `${site}=${distance.shares[i]}` : site)).join(','),
      }),
  };
}

const method =
  'The processes ran on this machine, and their messages were delayed, without jitter, loss or a limit on bandwidth.';

/** Returns the distance of each measurement that has one. */
export function distancesOf({ cells, failovers }: Pick<BenchResult, 'cells' | 'failovers'>): readonly Distance[] {
  return [...cells, ...failovers].flatMap(({ system }) => system.distance ?? []);
}

function placementText({ roundTripMs: uniformMs, placement, leader, clients, shares, localReads }: Distance): string {
  if (uniformMs !== undefined)
    return `A round trip between members was set to ${exactMs(uniformMs)}, and the clients were beside the leader.`;
  const sites = [...new Set(placement)].map((site) => {
    const count = placement.filter((one) => one === site).length;
    return count === 1 ? site : `${site} (${count})`;
  });
  const senders = clients.map((site, i) => (shares === undefined ? site : `${site} (${percentage(at(shares, i))})`));
  const reads = localReads === true ? ' Reads were not linearizable, but local reads at the nearest member.' : '';
  return `The ${counted(placement.length, 'member')} ran in ${listed(sites)}, with the leader in ${leader} and clients in ${listed(senders)}.${reads}`;
}

function matrixTable(distance: Distance, all: readonly Distance[]): Block {
  const used = distance.sites.filter((site) => all.some(({ placement, clients }) => [...placement, ...clients].includes(site)));
  const rows = used.map((from) => ({ cells: [from, ...used.map((to) => exactMs(roundTripMs(distance, from, to)))] }));
  return {
    kind: 'table',
    caption: 'Round trips',
    columns: columns('site', ...used.map((site) => `>${site}`)),
    rows,
    detail: true,
  };
}

function latencyTable(result: BenchResult): Block {
  const { members, valueBytes } = sweptValues(result);
  const rows = result.cells.flatMap((cell) => {
    const { system, workload, verdict, clients = [], prediction } = cell;
    return clients.map(({ site, p50Ms, p99Ms }, i): Row => {
      const predictedMs = prediction?.p50Ms[i] ?? Number.NaN;
      const ratio = predictedMs / p50Ms;
      const cells = [
        loadOf(result, cell),
        members.length > 1 ? whole(system.members) : '',
        valueBytes.length > 1 && workload.valueBytes > 0 ? byteSize(workload.valueBytes) : '',
        system.distance?.roundTripMs === undefined ? site : '',
        flaggedName(systemNames(result)(system), verdict.reasons),
        duration(predictedMs),
        ...[p50Ms, p99Ms].map((ms) => duration(ms === 0 ? Number.NaN : ms)),
        !Number.isFinite(ratio) || agrees(ratio) ? ratioText(ratio) : { text: ratioText(ratio), flag: 'deviates' as const },
      ];
      return { cells, unranked: isFlawed(verdict.reasons) };
    });
  });
  const keys = ['load', '>members', '>value', 'clients in', 'system'];
  const names = columns(...keys, '>predicted p50', '>measured p50', '>measured p99', '>predicted ÷ measured');
  return { kind: 'table', caption: 'Latency, predicted and measured', columns: names, rows };
}

function ratiosOf({ clients = [], prediction }: Cell): readonly number[] {
  return (prediction?.p50Ms ?? []).map((ms, i) => ms / at(clients, i).p50Ms).filter((ratio) => Number.isFinite(ratio));
}

function agreementText({ cells }: BenchResult): readonly string[] {
  const ratios = cells.flatMap(ratiosOf);
  if (ratios.length === 0) return [];
  const [least, most] = [ratioText(Math.min(...ratios)), ratioText(Math.max(...ratios))];
  const count = `${whole(ratios.filter(agrees).length)} of ${counted(ratios.length, 'case')}`;
  const range = least === most ? least : `${least} to ${most}`;
  return [`Virtual time predicted ${range} times the measured median latency, and was within ${tolerance * 100} % in ${count}.`];
}

function predictionText(result: BenchResult): string {
  const { cells } = result;
  const syncsMs = cells.flatMap(({ prediction }) => prediction?.syncMs ?? []);
  const syncs = [...new Set([Math.min(...syncsMs), Math.max(...syncsMs)].map(duration))].join(' to ');
  const sentences = [
    ...agreementText(result),
    syncsMs.length > 0 &&
      `It ran the same cores under the same load, with syncs of ${syncs}, and used no figure of the measured clusters.`,
    cells.flatMap(ratiosOf).some((ratio) => ratio < 1 && !agrees(ratio)) &&
      'Code takes no virtual time, so a measurement is slower by the time that operations use or wait for a CPU. That weighs most at short round trips.',
    cells.some(({ handOver }) => handOver !== undefined) &&
      'Lock handovers have no prediction, because their clients run only as real processes.',
    cells.every(({ prediction }) => prediction === undefined) && 'No latency was predicted.',
  ];
  return sentences.filter((sentence) => sentence !== false).join(' ');
}

import type { PlacementRow, RegionsResult } from '../../studies/simulated/simulated-result.ts';
import { median } from '../../measure/statistics/median.ts';
import type { BarGroup, Question } from '../document.ts';
import { exactMs } from '../format.ts';
import { protocolSlot } from '../systems.ts';
import type { AnswerSource } from './answer-source.ts';

/** Builds the chart of write latency across regions, by the leader's region. */
export function regionsQuestion({ exact }: AnswerSource): Question | undefined {
  if (exact === undefined) return undefined;
  const { regions } = exact;
  const groups = [
    placementBars(regions, {
      label: `Majority quorum (${protocolSpreadMs(regions) < 0.5 ? 'all three' : 'median of the protocols'})`,
      isMeant: ({ option }) => option === '',
      slot: undefined,
    }),
    placementBars(regions, {
      label: 'Write quorum of 2 out of 5 (Multi-Paxos)',
      isMeant: ({ option }) => option !== '',
      slot: protocolSlot('multi-paxos'),
    }),
  ];
  const note = 'The smaller quorum has a price: an election then needs four of the five members, so only one may fail.';
  return { kind: 'question', question: 'Across five regions, how long does a write take with the leader in…', groups, note };
}

interface Placements {
  readonly label: string;
  readonly isMeant: (row: PlacementRow) => boolean;
  readonly slot: number | undefined;
}

function placementBars(regions: RegionsResult, { label, isMeant, slot }: Placements): BarGroup {
  const bars = meansOf(regions, isMeant).map(({ leader, ms }) => ({ label: leader, slot, value: ms, text: exactMs(ms, 0) }));
  return { label, source: 'exact', unit: 'ms', bars };
}

/** Returns the mean latency over the clients of all regions. */
export function meanLatencyMs({ clients }: PlacementRow): number {
  return clients.reduce((sum, { measuredMs }) => sum + measuredMs, 0) / clients.length;
}

/** Returns the mean latency for each region that may lead. */
function meansOf(
  { names, placements }: RegionsResult,
  isMeant: (row: PlacementRow) => boolean,
): readonly { readonly leader: string; readonly ms: number }[] {
  return names.map((leader) => {
    const rows = placements.filter((row) => row.leader === leader && isMeant(row));
    const means = rows.map(meanLatencyMs);
    return { leader, ms: median(means) };
  });
}

/** Returns the largest difference between the protocols, with the same leader and a majority quorum. */
function protocolSpreadMs(regions: RegionsResult): number {
  const protocols = [...new Set(regions.placements.map(({ protocol }) => protocol))];
  const means = protocols.map((protocol) => meansOf(regions, (row) => row.protocol === protocol && row.option === ''));
  const spreads = regions.names.map((_, leader) => means.map((own) => own[leader]?.ms ?? 0));
  return Math.max(...spreads.map((all) => Math.max(...all) - Math.min(...all)));
}

/** Summarizes in one sentence how the leader's region affects latency. */
export function regionsSentence({ exact }: AnswerSource): string | undefined {
  if (exact === undefined) return undefined;
  const means = meansOf(exact.regions, ({ option }) => option === '').toSorted((a, b) => a.ms - b.ms);
  const [best, worst] = [means[0], means.at(-1)];
  if (best === undefined || worst === undefined) return undefined;
  const spreadMs = protocolSpreadMs(exact.regions);
  const verdict =
    worst.ms - best.ms > spreadMs
      ? 'the leader’s location matters more than the protocol'
      : `the protocols differ by up to ${exactMs(spreadMs, 0)}`;
  return `Across five regions, ${verdict}: in virtual time, a write takes ${exactMs(best.ms, 0)} with the leader in ${best.leader} and ${exactMs(worst.ms, 0)} with the leader in ${worst.leader}.`;
}

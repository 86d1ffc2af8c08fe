import { columns, prose } from '../../report/document.ts';
import type { ReportDocument, Row } from '../../report/document.ts';
import type { OverloadResult, OverloadRound } from '../../report/result/overload.ts';
import { median } from '../../measure/statistics/median.ts';
import { diskSentence } from '../../report/sections/disk.ts';
import { provenanceBlocks } from '../../report/sections/provenance.ts';

const percent = (share: number): string => (Number.isFinite(share) ? `${Math.round(share * 100)} %` : 'n/a');
const rate = (perSecond: number): string => perSecond.toFixed(perSecond < 100 ? 1 : 0);

/** Builds the overload report, with one row of medians per load. */
export function overloadReport({ rounds, interrupted, provenance, syncMs, syncDelayMs }: OverloadResult): ReportDocument {
  const groups = new Map<string, OverloadRound[]>();
  for (const round of rounds) {
    const { protocol, request, factor, leaderKilled } = round;
    const key = [protocol, request, factor, leaderKilled].join(' ');
    groups.set(key, [...(groups.get(key) ?? []), round]);
  }
  const table = {
    kind: 'table' as const,
    caption: 'Medians. Offered and committed are relative to the capacity measured just before.',
    columns: columns(
      'protocol',
      'request',
      'load',
      '>capacity/s',
      '>offered',
      '>committed',
      '>refused/s',
      '>other errors/s',
      '>5 s later',
      '>memory',
      'leader',
    ),
    rows: [...groups.values()].map(rowOf),
    keys: 3,
  };
  const notes = [
    prose(
      '5 s later: throughput relative to a cluster that was not overloaded, measured at the same time. Memory: the peak of a member, relative to ' +
        'its peak for as many writes under a sustainable load; n/a if too few were committed.',
    ),
    ...(syncMs === undefined ? [] : [prose(diskSentence(syncMs, syncDelayMs))]),
    ...(interrupted ? [prose('The command was interrupted, so the remaining loads are missing.')] : []),
  ];
  const sections = [
    { id: 'overload', heading: 'Load above capacity', blocks: [table, ...notes, ...provenanceBlocks(provenance)], brief: true },
  ];
  return { title: 'Overload', subtitle: 'how much a cluster still commits when clients send more than it can handle', sections };
}

function rowOf(rounds: readonly OverloadRound[]): Row {
  const [first] = rounds as readonly [OverloadRound, ...OverloadRound[]];
  const middle = (of: (round: OverloadRound) => number): number => median(rounds.map(of).filter(Number.isFinite));
  const lost = rounds.filter(({ leaderLost }) => leaderLost).length;
  return {
    cells: [
      first.protocol,
      first.request,
      `${first.factor} x${first.leaderKilled ? ', leader killed' : ''}`,
      rate(middle(({ bearable }) => bearable)),
      `${middle(({ offered, bearable }) => offered / bearable).toFixed(1)} x`,
      percent(middle(({ committed, bearable }) => committed / bearable)),
      rate(middle(({ refused }) => refused)),
      rate(middle(({ failed }) => failed)),
      percent(middle(({ recovered, twin }) => recovered / twin)),
      percent(middle(({ memoryRatio }) => memoryRatio)),
      lost === 0 ? 'stayed' : { text: `lost in ${lost} of ${rounds.length}`, flag: 'deviates' },
    ],
  };
}

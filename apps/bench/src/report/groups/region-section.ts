import { at } from '@quorate/interface';
import { threeRegions } from '../../studies/simulated/regions.ts';
import { columns, prose } from '../document.ts';
import type { Block, Section } from '../document.ts';
import { counted, duration, exactMs, listed, percentage, whole } from '../format.ts';
import type { GroupsInRegions, ManyGroups } from '../result/many-groups.ts';
import { protocolName } from '../systems.ts';
import { outageTable, protocolTable } from './by-protocol.ts';

/** Builds the section on regions and on a new node, from a study with at least one protocol in virtual time. */
export function regionSection({ plan, regions }: ManyGroups): Section {
  const { region, roundTripMs } = at(regions, 0).silence;
  const all = counted(plan.virtualGroups, 'group');
  const silences = regions.map(({ protocol, silence }) => ({ protocol, kill: silence }));
  const blocks: Block[] = [
    prose(
      `There is a node in each of ${listed(threeRegions.names)} (${threeRegions.source}). Each group has a replica on every node, and a third of the leaders are in each region.`,
    ),
    latencyTable(regions),
    prose(
      'The least time is the round trip to the leader plus that to its nearest follower. In parentheses is the first write into a quiescent group.',
    ),
    prose(
      `The election timeout is 1 s, and a round trip between the regions other than ${region} takes ${exactMs(roundTripMs)}.`,
    ),
    ...outageTable(`${region} falls silent, and each group gets a call every 100 ms`, silences),
    ...protocolTable(
      `A fourth node joins three nearby ones with ${all}: an even share is 25 %`,
      ['>its replicas', '>its leaders', '>last change after', '>calls', '>failed'],
      regions,
      ({ growth: { replicaShare, leaderShare, ms, calls, failed } }) => [
        [percentage(replicaShare), percentage(leaderShare), duration(ms), whole(calls), whole(failed)],
      ],
    ),
  ];
  return { id: 'regions', heading: 'Across regions, in virtual time', brief: true, blocks };
}

function latencyTable(regions: readonly GroupsInRegions[]): Block {
  const rows = at(regions, 0).latencies.map(({ caller, leader, expectedMs }, i) => {
    const times = regions.map(({ latencies }) => `${exactMs(at(latencies, i).medianMs, 0)} (${whole(at(latencies, i).firstMs)})`);
    return { cells: [caller, leader, exactMs(expectedMs), ...times] };
  });
  const names = columns('caller', 'leader', '>least', ...regions.map(({ protocol }) => `>${protocolName(protocol)}`));
  return { kind: 'table', caption: 'Latency of a write', columns: names, rows, keys: 2 };
}

import { medianInterval } from '../../measure/statistics/median-interval.ts';
import { healText, latencyText } from '../answer/slow-members.ts';
import type { Block, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { byteSize, counted, duration, exactMs, interval, percentage, plain } from '../format.ts';
import type { FaultCell, FaultFigures, FaultStudy } from '../result/fault-study.ts';
import { defaultRate } from '../result/fault-study.ts';

/** Builds the section with all figures of a study of faults, and its method. */
export function faultFiguresSection({ settings, systems, faults }: FaultStudy): Section {
  const { delayMs, electionTimeoutMs, heartbeatMs, seed, seeds, rate = defaultRate, workload } = settings;
  const placements = new Set(faults.flatMap(({ sites, leader }) => (sites ? `${sites.join(', ')}, led from ${leader}` : [])));
  const network =
    placements.size === 0
      ? `A message takes ${exactMs(delayMs)} and a tenth more on average`
      : `The members are in ${[...placements].join('; ')}`;
  const bounds = medianInterval(Array.from({ length: seeds }, () => 0)).kind === 'range' ? 'range' : '95 % interval';
  const hasSlowMember = faults.some(({ cells }) => cells.some(({ runs }) => latencyText(runs) !== ''));
  const rows = faults.flatMap(({ label, cells, members = settings.members }) =>
    systems.map(({ name }) => {
      const cell = cells.find(({ system }) => system === name);
      return {
        cells: [
          label,
          `${members}`,
          name,
          ...(cell === undefined ? ['not run: its core declares that it cannot'] : figuresOf(cell, hasSlowMember)),
        ],
      };
    }),
  );
  const blocks: Block[] = [
    prose(
      `The members run their production code in a simulator. ${network}. A sync takes 2 to 4 ms, and the heartbeat interval is ${exactMs(heartbeatMs)}. Each system gets the same ${counted(seeds, 'seed')}, from ${seed} on.`,
    ),
    prose(
      `An ideal client sends ${rate} ${workload === undefined ? 'small writes' : `operations of ${workload}`} per second straight to the newest leader, and a write at each step of the fault. A real client adds its own timeouts. With T = ${duration(Math.max(1000, electionTimeoutMs))}, a fault lasts 10 T. The longest pause, the p99, the elections and the bytes include the 3 T after it.`,
    ),
    {
      kind: 'table',
      caption: `Medians, each with its ${bounds}`,
      columns: columns(
        'fault',
        '>members',
        'system',
        '>writes succeed',
        '>per second',
        '>longest pause',
        '>p99',
        '>elections',
        '>bytes',
        ...(hasSlowMember ? ['>median latency', '>time to heal'] : []),
      ),
      keys: 3,
      rows,
    },
    {
      kind: 'facts',
      items: [...new Map(faults.map(({ name, label, text }) => [label, { name, value: `${label}. ${text}` }])).values()],
    },
  ];
  return { id: 'under-faults', heading: 'Under faults', brief: false, blocks };
}

/** A time to heal has bounds only if every run healed. */
function figuresOf({ runs }: FaultCell, hasSlowMember: boolean): readonly string[] {
  const shown = (figure: keyof FaultFigures, text: (value: number) => string): string => {
    const { median, low, high } = medianInterval(runs.flatMap((run) => run[figure] ?? []));
    if (Number.isNaN(median)) return '';
    return text(low) === text(high) ? text(median) : `${text(median)} (${interval(text(low), text(high))})`;
  };
  return [
    shown('availability', percentage),
    shown('operationsPerSecond', (count) => plain(count, 1)),
    shown('pauseMs', duration),
    shown('p99Ms', duration),
    shown('elections', (count) => plain(count, 1)),
    shown('bytes', byteSize),
    ...(hasSlowMember
      ? [shown('medianMs', duration), runs.some(({ healMs }) => healMs === null) ? healText(runs) : shown('healMs', duration)]
      : []),
  ];
}

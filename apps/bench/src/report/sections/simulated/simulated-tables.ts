import type {
  Compared,
  FailoverRow,
  PlacementRow,
  RegionsResult,
  SimulatedResult,
} from '../../../studies/simulated/simulated-result.ts';
import { isAsPredicted } from '../../../studies/simulated/predictions.ts';
import type { Block, Cell, Section } from '../../document.ts';
import { columns, prose } from '../../document.ts';
import { byteSize, exactMs, interval, percentage, plain, whole } from '../../format.ts';
import { variantName } from '../../systems.ts';

/** Formats a measured figure, and adds the predicted one if they differ. */
function comparedCell(one: Compared): Cell {
  const { measured, least, most } = one;
  if (isAsPredicted(one)) return plain(measured);
  const range = least === most ? plain(least) : interval(plain(least), plain(most));
  return { text: `${plain(measured)} (theory ${range})`, flag: 'deviates' };
}

/** Section on the cost of a commit in virtual time: messages, syncs and delays. */
export function simulatedCommits({ commits, settings }: SimulatedResult): Section {
  const rows = commits
    .filter(({ together }) => together === 1)
    .map((row) => {
      const together = commits.find(
        (one) => one.together > 1 && one.voters === row.voters && variantName(one) === variantName(row),
      );
      return {
        cells: [
          variantName(row),
          whole(row.voters),
          comparedCell(row.messages),
          kindsText(row.messagesByKind),
          comparedCell(row.syncsPerMember),
          comparedCell(row.commitDelays),
          byteSize(row.bytes),
          together === undefined ? '–' : comparedCell(together.messages),
          together === undefined ? '–' : byteSize(Math.round(together.bytes)),
        ],
      };
    });
  const names = columns(
    'protocol',
    '>members',
    '>messages',
    'by kind',
    '>syncs per member',
    '>delays',
    '>bytes',
    '>messages, 10 together',
    '>bytes, 10 together',
  );
  return {
    id: 'simulated-commits',
    heading: 'Cost of a commit',
    brief: true,
    blocks: [
      prose(
        `Traffic between members per command with a value of ${byteSize(settings.valueBytes)}, sent alone or in a batch of ten. “Delays” counts the sequential messages until the leader knows that the command is committed.`,
      ),
      { kind: 'table', caption: 'Messages, syncs, delays and bytes per command', columns: names, rows, keys: 2 },
    ],
  };
}

function kindsText(kinds: Readonly<Record<string, number>>): string {
  return Object.entries(kinds)
    .map(([kind, count]) => `${kind} ${plain(count)}`)
    .join(', ');
}

/** Builds the section on the steps of a failover in virtual time. */
export function simulatedFailovers({ failovers, settings }: SimulatedResult): Section {
  return {
    id: 'simulated-failover',
    heading: 'Failover, step by step',
    brief: true,
    blocks: [
      prose(
        `Medians of ${settings.failoverTrials} failovers each. The summary shows the pauses as quorate-bench faults measures them, on equal terms. The tables take a failover apart, without jitter or disk time: detection is in virtual milliseconds, and the other columns count message delays of ${exactMs(settings.delayMs)} since the leader was suspected. Election timeout ${exactMs(settings.electionTimeoutMs)}, heartbeat ${exactMs(settings.heartbeatMs)}; ZAB waits at most ${exactMs(settings.finalizeWaitMs)} for better votes. “Killed”: the process exits and its connections close. “Power lost”: it falls silent.`,
      ),
      ...(['killed', 'power lost'] as const).map((loss) => stepTable(failovers, loss)),
    ],
  };
}

function stepTable(failovers: readonly FailoverRow[], loss: FailoverRow['loss']): Block {
  const rows = failovers
    .filter((row) => row.loss === loss)
    .map((row) => ({
      cells: [
        variantName(row),
        whole(row.voters),
        exactMs(row.detectMs.median, 0),
        ...[row.elected, row.ready, row.settled, row.firstCommit, row.firstCommand].map(comparedCell),
      ],
    }));
  const names = columns('protocol', '>members', '>detection', '>elected', '>ready', '>settled', '>first commit', '>command');
  return { kind: 'table', caption: `Steps of a failover, leader ${loss}`, columns: names, rows, keys: 2 };
}

/** Builds the section on write latency across regions. */
export function simulatedRegions({ regions }: SimulatedResult): Section {
  const worst = Math.max(
    ...regions.placements.flatMap(({ clients }) =>
      clients.map(({ measuredMs, expectedMs }) => Math.abs(measuredMs / expectedMs - 1)),
    ),
  );
  const captions = {
    majority: 'Write latency in milliseconds by region of leader and client, majority quorum (Raft; the JSON has the others)',
    small: 'The same with a write quorum of 2 out of 5 (Multi-Paxos)',
  };
  return {
    id: 'simulated-regions',
    heading: 'Five regions',
    brief: false,
    blocks: [
      prose(
        `One member runs in each region (${regions.source}), and clients use their local member. Theory predicts the round trip between client and leader, plus that between the leader and the farthest member of its quorum. Over all protocols, leaders and clients, the largest deviation is ${percentage(worst)}.`,
      ),
      placementTable(regions, captions.majority, ({ protocol, option }) => protocol === 'raft' && option === ''),
      placementTable(regions, captions.small, ({ option }) => option !== ''),
    ],
  };
}

function placementTable({ names, placements }: RegionsResult, caption: string, isMeant: (row: PlacementRow) => boolean): Block {
  const own = placements.filter(isMeant).map((row) => ({
    row,
    meanMs: row.clients.reduce((sum, { measuredMs }) => sum + measuredMs, 0) / row.clients.length,
  }));
  const best = Math.min(...own.map(({ meanMs }) => meanMs));
  const rows = own.map(({ row, meanMs }) => ({
    cells: [
      row.leader,
      ...row.clients.map(({ measuredMs, expectedMs }) =>
        comparedCell({ measured: measuredMs, least: expectedMs * 0.95, most: expectedMs * 1.05 }),
      ),
      `${plain(meanMs, 0)}${meanMs === best ? ', best' : ''}`,
    ],
  }));
  return { kind: 'table', caption, columns: columns('leader', ...names.map((name) => `>${name}`), '>mean'), rows };
}

/** Builds the section on backlogs during a failover, on follower lag, and on elections with few survivors. */
export function simulatedRemainders({ remainders, staleness, electability }: SimulatedResult): Section {
  return {
    id: 'simulated-remainders',
    heading: 'Uncommitted entries and lagging members',
    brief: false,
    blocks: [
      {
        kind: 'table',
        caption: 'Bytes transferred and time taken, from suspecting the old leader until the new one can propose',
        columns: columns('protocol', 'backlog', '>backlog size', '>bytes transferred', '>ready after'),
        rows: remainders.map((row) => ({
          cells: [
            variantName(row),
            remainderNames[row.remainder],
            byteSize(row.bytes),
            byteSize(row.bytesBeforeReady),
            exactMs(row.readyMs),
          ],
        })),
      },
      {
        kind: 'table',
        caption: 'How far followers lag behind the leader under light load',
        columns: columns('protocol', '>mean, ms', '>at most, ms'),
        rows: staleness.map((row) => ({ cells: [variantName(row), comparedCell(row.meanMs), comparedCell(row.mostMs)] })),
      },
      {
        kind: 'table',
        caption: 'Whether the surviving members elect a leader',
        columns: columns('protocol', '>members', '>alive', 'elects'),
        rows: electability.map((row) => ({
          cells: [
            variantName(row),
            whole(row.voters),
            whole(row.alive),
            row.elects === row.expected
              ? yesNo(row.elects)
              : { text: `${yesNo(row.elects)} (theory ${yesNo(row.expected)})`, flag: 'deviates' as const },
          ],
        })),
      },
    ],
  };
}

const remainderNames = { tail: 'uncommitted tail', lag: 'lagging member' } as const;

function yesNo(value: boolean): string {
  return value ? 'yes' : 'no';
}

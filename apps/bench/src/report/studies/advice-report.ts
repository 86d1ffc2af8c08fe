import { medianInterval } from '../../measure/statistics/median-interval.ts';
import { columns, prose } from '../document.ts';
import type { Block, Cell, Section, Table } from '../document.ts';
import { capital, counted, exactMs, interval, listed, percentage, plain, whole } from '../format.ts';
import { rankSystems } from './advice-ranking.ts';
import { isClearlyBelow, meanOf, memberNames } from './advice-result.ts';
import type { Advice, AdviceFindings, Goal, Loss, Needs, ReadMethod, Setup, Simulated } from './advice-result.ts';
import type { StudyReport } from './study-report.ts';

const goals: Readonly<Record<Goal, string>> = {
  mean: 'lowest mean latency',
  slowest: 'best for the slowest client',
  'after loss': 'lowest latency after a loss',
  tolerance: 'survives the most',
  system: 'best for the other systems',
  'read-index': 'best without relying on clocks',
  lease: 'best with a lease',
  local: 'best with local reads',
};

/** The report of `advise`. */
export const adviceReport: StudyReport<AdviceFindings> = {
  document: (result) => ({
    title: 'A setup for your sites',
    subtitle: `${listed(result.needs.names)}, in virtual time`,
    sections: [overview(result), ...result.advice.map((advice, i) => adviceSection(result, advice, i)), method(result)],
  }),
  rows: ({ needs, advice, firstSeed }) =>
    advice.flatMap(({ setup, simulated }, i) =>
      simulated.flatMap((one) =>
        (one.failure === undefined ? one.pausesMs : [undefined]).map((pauseMs, trial) => ({
          setup: letter(i),
          placement: setup.placement.map((site) => needs.names[site]).join(','),
          commitQuorum: setup.commit,
          ...(setup.reads && { reads: setup.reads }),
          system: one.system,
          electionTimeoutMs: one.electionTimeoutMs,
          seed: pauseMs === undefined ? undefined : firstSeed + trial,
          predictedMs: meanOf(needs, setup.clientMs),
          simulatedMs: pauseMs === undefined ? undefined : meanOf(needs, one.clientMs),
          pauseMs,
          failure: one.failure,
        })),
      ),
    ),
};

/** Says what must be survived, as in `1 site and 2 more members`. */
export function lossText({ sites, members }: Needs['survive']): string {
  if (sites === 0) return counted(members, 'member');
  return `${counted(sites, 'site')}${members === 0 ? '' : ` and ${counted(members, 'more member')}`}`;
}

function overview({ needs, advice, searched }: AdviceFindings): Section {
  const rows = advice.map(({ goal, setup, simulated }, i) => {
    const [best] = rankSystems(needs, simulated).best;
    const figures = best && [meanOf(needs, best.clientMs), Math.max(...best.clientMs), meanOf(needs, best.afterLossMs)];
    const pause = best === undefined ? '' : exactMs(medianInterval(best.pausesMs).median, 0);
    const name = `${letter(i)}: ${goals[goal]}${setup.reads === undefined ? '' : ` (${setup.reads})`}`;
    return { cells: [name, best?.system ?? 'not confirmed', whole(setup.members), ...(figures?.map(ms) ?? ['', '', '']), pause] };
  });
  const clients = needs.clients.map(({ site, share }) => `${needs.names[site]} (${percentage(share)})`);
  const alone = advice.length === 1 ? ' No other is clearly better in any respect that was ranked.' : '';
  const found = `Of ${counted(searched, 'setup')} that can survive the loss of ${lossText(needs.survive)}, ${advice.length} went to the simulator.`;
  const table: Table = {
    kind: 'table',
    caption: `Simulated latency ${loadText(needs)}, and the pause after losing the leader`,
    columns: columns('setup', 'system', '>members', '>mean', '>slowest client', '>mean after loss', '>pause'),
    rows,
  };
  return {
    id: 'advice',
    heading: 'Advice',
    brief: true,
    blocks: [prose(`Clients are in ${listed(clients)}. ${found}${alone}`), table],
  };
}

function adviceSection({ needs, advice: all }: AdviceFindings, { goal, setup, simulated, commands }: Advice, i: number): Section {
  const [best] = rankSystems(needs, simulated).best;
  const sentences = [
    ...systemTexts(needs, simulated),
    placementText(needs, setup),
    ...(setup.reads && best ? [readText(setup.reads, best)] : []),
    ...(i === 0 ? [] : [tradeOff(needs, setup, (all[0] as Advice).setup)]),
  ];
  const blocks: Block[] = [{ kind: 'lesson', sentences }];
  if (best !== undefined) blocks.push(latencyTable(needs, setup, best), ...operationTables(needs, best));
  blocks.push(timeoutTable(needs, setup, simulated, best));
  const shell = (lines: readonly string[]) => ({ kind: 'commands', lines, brief: true }) as const;
  if (commands?.start.join().includes(`--election-timeout ${best?.electionTimeoutMs} `) === false)
    blocks.push(prose('These commands were saved by a version that chose another timeout. Run advise again to update them.'));
  if (commands !== undefined)
    blocks.push(
      prose('Start the store. On separate machines, put their addresses in place of 127.0.0.1, and add the flags for TLS:'),
      shell(commands.start),
      prose(
        '"etcdctl put a 1" writes a key, and "etcdctl endpoint status --cluster" shows the leader. To stop the members, signal the process group of each job, because npx does not pass signals on: "kill %1 %2" and so on, in the same shell.',
      ),
      prose('Measure it on this machine for a few minutes, with real processes at these distances:'),
      shell(commands.measure),
    );
  return { id: `setup-${letter(i).toLowerCase()}`, heading: `${letter(i)}: ${capital(goals[goal])}`, brief: true, blocks };
}

function placementText({ names }: Needs, { placement, members, commit, needed, tolerates }: Setup): string {
  const sites = [...new Set(placement)].map((site) => `${placement.filter((one) => one === site).length} in ${names[site]}`);
  const survives = `${tolerates.sites === 0 ? '' : `any ${counted(tolerates.sites, 'site')} or `}any ${counted(tolerates.members, 'member')}`;
  const quorums = `A write needs ${commit} of them${needed === commit ? '' : `, and an election ${needed}`}`;
  return `${members} members: ${listed(sites)}. The leader is in ${names[placement[0] ?? 0]}. ${quorums}. It survives the loss of ${survives}.`;
}

function tradeOff(needs: Needs, setup: Setup, first: Setup): string {
  const times: readonly (readonly [string, (of: Setup) => number])[] = [
    ['the mean latency', ({ clientMs }) => meanOf(needs, clientMs)],
    ['that of the slowest client', ({ clientMs }) => Math.max(...clientMs)],
    ['the mean after the worst loss', ({ worstLoss }) => meanOf(needs, worstLoss.clientMs)],
  ];
  const changes = times.map(([name, of]) => {
    const change = of(setup) - of(first);
    return `${name} is ${Math.abs(change) < 0.05 ? 'the same' : `${ms(Math.abs(change))} ${change < 0 ? 'lower' : 'higher'}`}`;
  });
  const more = setup.members - first.members;
  const size = more === 0 ? '' : ` It takes ${counted(Math.abs(more), 'member')} ${more > 0 ? 'more' : 'fewer'}.`;
  return `Predicted against A, ${listed(changes)}.${size}`;
}

function systemTexts(needs: Needs, simulated: readonly Simulated[]): readonly string[] {
  const { best, slower, pausingLonger } = rankSystems(needs, simulated);
  const [first] = best;
  if (first === undefined) return ['The simulator confirmed it for no system.'];
  const ranked = new Set([...best, ...slower, ...pausingLonger].map(({ system }) => system));
  const failed = new Set(simulated.map(({ system }) => system).filter((system) => !ranked.has(system)));
  const pause = ({ pausesMs }: Simulated): string => exactMs(medianInterval(pausesMs).median, 0);
  const latency = ({ clientMs }: Simulated): string => ms(meanOf(needs, clientMs));
  const briefest = simulated.find(({ system, failure }) => system === first.system && failure === undefined) ?? first;
  const timed = (one: Simulated): string => `${pause(one)} with a timeout of ${exactMs(one.electionTimeoutMs)}`;
  const tie = `${listed(best.map(({ system }) => system))} show no difference in latency or pause; the first is taken.`;
  return [
    `Run ${first.system} with an election timeout of ${exactMs(first.electionTimeoutMs)}.`,
    ...(best.length > 1 ? [tie] : []),
    ...(briefest === first
      ? []
      : [
          `With ${exactMs(briefest.electionTimeoutMs)} the pause is not clearly shorter, and the longer timeout has more margin.`,
        ]),
    ...slower.map((one) => `${one.system} is slower: ${latency(one)} against ${latency(first)}.`),
    ...pausingLonger.map(
      (one) => `${one.system} is as fast, but pauses longer after a loss: ${timed(one)}, against ${timed(briefest)}.`,
    ),
    ...[...failed].map((system) => `${system} failed with every timeout that was tried.`),
  ];
}

function loadText({ reads }: Needs): string {
  return reads === undefined ? 'of a write' : `with ${percentage(reads.share)} reads`;
}

function readText(method: ReadMethod, { leaseMs = 0 }: Simulated): string {
  return {
    'read-index': 'The leader confirms each read with a quorum, so reads are linearizable whatever the clocks do.',
    lease: `The leader reads under a lease of ${exactMs(leaseMs)}. Reads can be stale if a clock drifts by over 5 %, and a killed leader is replaced only when its lease has ended.`,
    local: 'Clients read at their nearest member, as with "etcdctl get --consistency s". Such reads can be stale.',
  }[method];
}

function pair(predicted: number, simulated: number): readonly Cell[] {
  const deviates = isClearlyBelow(predicted, simulated) || isClearlyBelow(simulated, predicted);
  return [ms(predicted), deviates ? { text: ms(simulated), flag: 'deviates' } : ms(simulated)];
}

function operationTables(needs: Needs, { operations }: Simulated): readonly Table[] {
  if (operations === undefined) return [];
  const names = [
    ['write', 'write'],
    ['atLeader', 'linearizable read at the leader'],
    ['atNearest', 'linearizable read at the nearest member'],
    ['local', 'local read at the nearest member, which can be stale'],
  ] as const;
  const { predicted, simulated } = operations;
  const rows = names.map(([of, name]) => ({
    cells: [name, ...pair(meanOf(needs, predicted[of]), meanOf(needs, simulated[of]))],
  }));
  return [
    { kind: 'table', caption: 'Mean latency of each operation', columns: columns('operation', '>predicted', '>simulated'), rows },
  ];
}

function latencyTable(needs: Needs, setup: Setup, best: Simulated): Table {
  const row = (name: string, of: (clientMs: readonly number[]) => number) => ({
    cells: [name, ...pair(of(setup.clientMs), of(best.clientMs)), ...pair(of(setup.worstLoss.clientMs), of(best.afterLossMs))],
  });
  return {
    kind: 'table',
    caption: `Latency ${loadText(needs)}, and after the worst loss (${lostText(needs, setup, setup.worstLoss)})`,
    columns: columns('client in', '>predicted', '>simulated', '>predicted after loss', '>simulated after loss'),
    rows: [
      ...needs.clients.map(({ site }, i) => row(needs.names[site] ?? '', (clientMs) => clientMs[i] ?? Number.NaN)),
      ...(needs.clients.length > 1 ? [row('mean', (clientMs) => meanOf(needs, clientMs))] : []),
    ],
  };
}

function timeoutTable(needs: Needs, setup: Setup, simulated: readonly Simulated[], best: Simulated | undefined): Table {
  return {
    kind: 'table',
    caption: `Systems and timeouts: the pause in writes after losing ${lostText(needs, setup, setup.leaderLoss)}`,
    pageOnly: best !== undefined && simulated.every(({ failure }) => failure === undefined),
    keys: 2,
    columns: columns('system', '>election timeout', '>mean latency', '>median pause', '>95 % interval', 'note'),
    rows: simulated.map((one) => {
      const { median, low, high } = medianInterval(one.pausesMs);
      const figures = [ms(meanOf(needs, one.clientMs)), exactMs(median, 0), interval(plain(low, 0), exactMs(high, 0))];
      const rest = one.failure === undefined ? [...figures, one === best ? 'advised' : ''] : ['', '', '', one.failure];
      return { cells: [one.system, exactMs(one.electionTimeoutMs), ...rest] };
    }),
  };
}

function method({ needs }: AdviceFindings): Section {
  const text = [
    "A prediction is the client's round trip to the leader, plus the leader's to the farthest member of its nearest quorum, which a lease saves a read.",
    'The simulator runs the real cores on a network without jitter; disks and CPU take no time.',
    `Each trial stalls the leader for ${exactMs(needs.stallMs)}, which must cause no election. Lost members fall silent, and their clients stay.`,
    'Latencies count as different from 5 % and 1 ms, and pauses from 10 % if chance does not explain the difference.',
  ];
  return { id: 'method', heading: 'Method', brief: false, blocks: [prose(text.join(' '))] };
}

function lostText(needs: Needs, setup: Setup, { members }: Loss): string {
  return listed(memberNames(needs, setup).filter((_, member) => members.includes(member)));
}

function letter(position: number): string {
  return position < 26 ? String.fromCodePoint(65 + position) : `${letter(Math.floor(position / 26) - 1)}${letter(position % 26)}`;
}

function ms(value: number): string {
  return exactMs(value, 1);
}

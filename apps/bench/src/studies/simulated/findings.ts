import { protocolName } from '../../report/systems.ts';
import { detectionOf, isAsPredicted } from './predictions.ts';
import type { Compared, FailoverRow, Finding, MeasuredVariant, RemainderRow, SimulatedResult } from './simulated-result.ts';
import { capital } from '../../report/format.ts';

/** The measurements that the findings are based on. */
export type Measured = Pick<SimulatedResult, 'commits' | 'failovers' | 'regions' | 'staleness' | 'remainders' | 'electability'>;

/** A latency that differs from the prediction by more than this share counts as a deviation. */
const deviationLimit = 0.05;

/** Compares the measurements with theory. Each deviation is reported with its known reason, or as unexplained. */
export function findingsOf(measured: Measured): readonly Finding[] {
  return [
    messages(measured),
    roundTrips(measured),
    staleness(measured),
    detection(measured),
    failoverOrder(measured),
    ...failoverSteps(measured),
    uncommittedTail(measured),
    laggingMember(measured),
    smallQuorum(measured),
    placement(measured),
  ];
}

function finding(name: string, prediction: string, holds: boolean, text: string): Finding {
  return { name, prediction, outcome: holds ? 'confirmed' : 'deviates', text };
}

function messages({ commits }: Measured): Finding {
  const wrong = commits.filter((row) => !isAsPredicted(row.messages) || !isAsPredicted(row.syncsPerMember));
  const text =
    wrong.length === 0
      ? `Confirmed in all ${commits.length} cases. ZAB sends COMMIT as a separate message even for batched commands.`
      : `Deviations: ${wrong.map((row) => `${nameOf(row)}, ${row.voters} members, ${row.together} together: ${row.messages.measured}`).join('; ')}.`;
  return finding(
    'messages per commit',
    '3 (N − 1) messages and N syncs per batch of commands; 2 (N − 1) messages if commit notices are piggybacked',
    wrong.length === 0,
    text,
  );
}

function roundTrips({ commits }: Measured): Finding {
  const wrong = commits.filter((row) => !isAsPredicted(row.commitDelays));
  const text =
    wrong.length === 0
      ? 'Confirmed for every protocol and size: they do not differ in steady state.'
      : `Deviations: ${wrong.map((row) => `${nameOf(row)} ${row.commitDelays.measured}`).join(', ')}.`;
  return finding('round trips per commit', 'one round trip from the leader to a majority', wrong.length === 0, text);
}

function staleness({ staleness: rows }: Measured): Finding {
  const holds = rows.every((row) => isAsPredicted(row.meanMs) && isAsPredicted(row.mostMs));
  const text = rows.map((row) => `${nameOf(row)} ${figure(row.meanMs.measured)} ms, at most ${figure(row.mostMs.measured)}`);
  return finding(
    'followers behind',
    'half a round trip if commit notices are sent at once; up to one heartbeat if they are piggybacked',
    holds,
    `${text.join('; ')}.`,
  );
}

function detection({ failovers }: Measured): Finding {
  const wrong = failovers.filter(({ loss, detectMs, ...variant }) => {
    const { least, most } = detectionOf(variant, loss);
    return detectMs.least < least - 1e-6 || detectMs.most > most + 1e-6;
  });
  const parts = wrong.map(
    (row) =>
      `${nameOf(row)}, ${row.voters} members, ${row.loss}: ${figure(row.detectMs.least)} to ${figure(row.detectMs.most)} ms`,
  );
  return finding(
    'detection of a lost leader',
    'within four message delays if its process is killed; 1 to 1.25 election timeouts after the last heartbeat if it falls silent',
    wrong.length === 0,
    wrong.length === 0
      ? 'Confirmed in every trial. ZAB reacts as soon as the connection closes; Raft and Multi-Paxos first try to reconnect. Raft without pre-vote waits for its election timeout.'
      : `Deviations: ${parts.join('; ')}.`,
  );
}

function failoverOrder({ failovers }: Measured): Finding {
  const sizes = [...new Set(failovers.map(({ voters }) => voters))];
  const ready = (voters: number, protocol: string, option = ''): number =>
    failovers.find((row) => row.loss === 'killed' && row.voters === voters && row.protocol === protocol && row.option === option)
      ?.ready.measured ?? Number.NaN;
  const holds = sizes.every(
    (voters) =>
      ready(voters, 'multi-paxos') < ready(voters, 'raft') &&
      ready(voters, 'raft') < ready(voters, 'zab') &&
      ready(voters, 'raft', 'no pre-vote') === ready(voters, 'multi-paxos'),
  );
  const text = sizes.map(
    (voters) =>
      `${voters} members: ${ready(voters, 'multi-paxos')}, ${ready(voters, 'raft')} (${ready(voters, 'raft', 'no pre-vote')} without pre-vote), ${ready(voters, 'zab')}`,
  );
  return finding(
    'failover order',
    'time from the suspicion until a leader can propose: Multi-Paxos is fastest, then Raft, then ZAB; Raft without pre-vote equals Multi-Paxos',
    holds,
    `In message delays, ${text.join('; ')}.`,
  );
}

const steps = ['elected', 'ready', 'settled', 'firstCommit', 'firstCommand'] as const;

/** Explanations of the known deviations from theory, by protocol and step. */
const reasons: Readonly<Record<string, string>> = {
  'zab elected':
    'ZAB’s leader reports itself as elected only once a quorum has acknowledged its epoch, which adds three delays (CEPOCH, NEWEPOCH, ACK-E). It is ready when theory predicts.',
};

function failoverSteps({ failovers }: Measured): readonly Finding[] {
  const findings: Finding[] = [];
  for (const protocol of ['raft', 'multi-paxos', 'zab'] as const) {
    const rows = failovers.filter((row) => row.protocol === protocol);
    const wrong = steps.filter((step) => rows.some((row) => !isAsPredicted(row[step])));
    const parts = wrong.map(
      (step) => `${capital(stepNames[step])} after ${differences(rows, step)}. ${reasons[`${protocol} ${step}`] ?? unexplained}`,
    );
    const text = wrong.length === 0 ? 'Every step matches the theory, at every size.' : parts.join(' ');
    const [row] = rows;
    const prediction = row === undefined ? '' : steps.map((step) => `${stepNames[step]} ${rangeText(row[step])}`).join(', ');
    findings.push(finding(`failover of ${protocolName(protocol)}`, prediction, wrong.length === 0, text));
  }
  return findings;
}

const unexplained = 'This deviation has no known explanation, and may be a bug.';

const stepNames: Readonly<Record<(typeof steps)[number], string>> = {
  elected: 'elected',
  ready: 'ready',
  settled: 'settled',
  firstCommit: 'first commit',
  firstCommand: 'first command',
};

function differences(rows: readonly FailoverRow[], step: (typeof steps)[number]): string {
  const parts = rows
    .filter((row) => !isAsPredicted(row[step]))
    .map((row) => `${row[step].measured} (theory ${rangeText(row[step])})`);
  return [...new Set(parts)].join(', ');
}

function rangeText({ least, most }: Compared): string {
  return least === most ? `${least}` : `${least}–${most}`;
}

/** Returns the bytes transferred before the leader is ready, per byte of backlog. */
function slopes(rows: readonly RemainderRow[], remainder: string, protocol: string): readonly number[] {
  const own = rows.filter((row) => row.remainder === remainder && row.protocol === protocol);
  const base = own.find(({ bytes }) => bytes === 0)?.bytesBeforeReady ?? 0;
  return own.filter(({ bytes }) => bytes > 0).map(({ bytes, bytesBeforeReady }) => (bytesBeforeReady - base) / bytes);
}

const isFlat = (values: readonly number[]): boolean => values.every((value) => value < 0.01);

function uncommittedTail({ remainders }: Measured): Finding {
  const of = (protocol: string): readonly number[] => slopes(remainders, 'tail', protocol);
  const [raft, paxos, zab] = [of('raft'), of('multi-paxos'), of('zab')];
  const grows = paxos.every((value) => value > 0.9 && value < 1.2);
  const parts = `Bytes before ready per byte of the tail: Multi-Paxos ${paxos.map(figure).join(', ')}; Raft ${raft.map(figure).join(', ')}; ZAB ${zab.map(figure).join(', ')}.`;
  return finding(
    'uncommitted tail',
    'Multi-Paxos promises carry the accepted values of open slots, once per responding member; Raft and ZAB transfer none of the tail before the leader is ready',
    grows && isFlat(raft) && isFlat(zab),
    parts,
  );
}

function laggingMember({ remainders }: Measured): Finding {
  const of = (protocol: string): readonly number[] => slopes(remainders, 'lag', protocol);
  const [raft, paxos, zab] = [of('raft'), of('multi-paxos'), of('zab')];
  const holds = isFlat(raft) && isFlat(paxos) && zab.every((value) => value > 0.9 && value < 1.2);
  return finding(
    'lagging member',
    'ZAB brings a quorum up to date before it is ready; Raft and Multi-Paxos do so afterwards',
    holds,
    `Bytes before ready per byte that a member lacks: ZAB ${zab.map(figure).join(', ')}; Raft ${raft.map(figure).join(', ')}; Multi-Paxos ${paxos.map(figure).join(', ')}.`,
  );
}

function smallQuorum({ regions, electability }: Measured): Finding {
  const own = (leader: string, option: string): number => {
    const row = regions.placements.find(
      (one) => one.protocol === 'multi-paxos' && one.option === option && one.leader === leader,
    );
    return row?.clients.find(({ region }) => region === leader)?.measuredMs ?? Number.NaN;
  };
  const gains = regions.names.map((leader) => 1 - own(leader, 'write quorum of 2') / own(leader, ''));
  const asExpected = electability.every(({ elects, expected }) => elects === expected);
  const lost = electability.find((row) => row.option === 'write quorum of 2' && !row.elects);
  const parts = `At the leader, a commit takes ${percent(Math.min(...gains))} to ${percent(Math.max(...gains))} less time, depending on the region.`;
  const price =
    lost === undefined
      ? ''
      : ` With ${lost.alive} of ${lost.voters} members alive it cannot elect a leader, while the other variants can.`;
  return finding(
    'write quorum of 2 of 5',
    'lower commit latency, and no leader once two of five are lost',
    gains.every((gain) => gain > 0) && asExpected,
    parts + price,
  );
}

function placement({ regions }: Measured): Finding {
  const wrong = regions.placements.flatMap((row) =>
    row.clients
      .filter(({ measuredMs, expectedMs }) => Math.abs(measuredMs / expectedMs - 1) > deviationLimit)
      .map(
        ({ region, measuredMs, expectedMs }) =>
          `${nameOf(row)}, leader ${row.leader}, client ${region}: ${measuredMs} for ${expectedMs} ms`,
      ),
  );
  const cases = regions.placements.reduce((sum, { clients }) => sum + clients.length, 0);
  return finding(
    'placement of the leader',
    'a write takes the round trip between client and leader, plus that between the leader and the farthest member of its quorum',
    wrong.length === 0,
    wrong.length === 0
      ? `Within ${percent(deviationLimit)} in all ${cases} cases.`
      : `Off by more than ${percent(deviationLimit)}: ${wrong.join('; ')}.`,
  );
}

function nameOf({ protocol, option }: MeasuredVariant): string {
  return option === '' ? protocolName(protocol) : `${protocolName(protocol)} (${option})`;
}

function figure(value: number): string {
  return `${Math.round(value * 100) / 100}`;
}

function percent(share: number): string {
  return `${Math.round(share * 1000) / 10} %`;
}

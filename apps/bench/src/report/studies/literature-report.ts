import { columns, prose } from '../document.ts';
import type { Cell, Section, Statement } from '../document.ts';
import { counted, duration, exactMs, interval, listed, percentage, plain as decimal, whole } from '../format.ts';
import { literatureCrashesSection } from './literature-crashes.ts';
import { omniPaxosSource, publishedPartitions } from './literature-published.ts';
import type { PublishedPartition } from './literature-published.ts';
import { partitionLength, partitionTimers } from './literature-result.ts';
import type { LiteratureFindings } from './literature-result.ts';
import type { StudyReport } from './study-report.ts';

/** The report of `literature`. */
export const literatureReport: StudyReport<LiteratureFindings> = {
  document: ({ seed, crashes, partitions }) => ({
    title: 'Published experiments, repeated',
    subtitle: `Virtual time; seeds from ${seed}; without the runtime’s replacement of slow leaders`,
    sections: [
      ...(crashes.length > 0 ? [literatureCrashesSection(crashes)] : []),
      ...(partitions.length > 0 ? [partitionSection(partitions)] : []),
    ],
  }),
  rows: ({ seed, crashes, partitions }) => {
    const lines = [
      ...crashes.map((line) => ({ ...line, experiment: 'leader crash' })),
      ...partitions.map(({ partition, ...line }) => ({ ...line, experiment: partition })),
    ];
    const blank = {
      electionTimeoutMs: undefined,
      electionJitterMs: undefined,
      broadcastMs: undefined,
      terms: undefined,
      leaderChanges: undefined,
      outcome: undefined,
    };
    return lines.flatMap(({ trials, plain: _plain, system, experiment, ...line }) =>
      trials.map(({ downtimeMs, ...trial }, i) => ({
        system,
        experiment,
        seed: seed + i,
        ...blank,
        ...line,
        ...trial,
        downtimeMs: downtimeMs ?? undefined,
      })),
    );
  },
};

type Case = LiteratureFindings['partitions'][number];

function publishedOf({ partition, plain }: Case): PublishedPartition | undefined {
  return plain && publishedPartitions[partition][plain];
}

/** True if every trial had the published outcome. */
function agrees(one: Case): boolean {
  return one.trials.every(({ outcome }) => outcome === publishedOf(one)?.outcome);
}

function outcomeText({ trials }: Case): string {
  const outcomes = [...new Set(trials.map(({ outcome }) => outcome))];
  const counts = outcomes.map((one) => `${one} in ${trials.filter(({ outcome }) => outcome === one).length}`);
  return outcomes.length === 1 ? outcomes.join('') : counts.join(', ');
}

function partitionSection(cases: readonly Case[]): Section {
  const compared = cases.filter((one) => publishedOf(one) !== undefined);
  const differing = compared.filter((one) => !agrees(one));
  const summary = {
    text: `The plain protocols agree with ${compared.length - differing.length} of ${counted(compared.length, 'published outcome')}.`,
    confidence: `An outcome agrees if every trial had it. Each row has ${counted(cases[0]?.trials.length ?? 0, 'trial')}.`,
  };
  const differences = differing.map((one) => ({
    text: `${one.partition}, ${one.system}: "${outcomeText(one)}" here, "${publishedOf(one)?.outcome}" in the paper.`,
    confidence: publishedOf(one)?.difference ?? 'The cause is not known.',
  }));
  const own = cases.filter(({ plain }) => plain === undefined);
  const verdicts = [...new Set(own.map(({ system }) => system))].map((name) => verdictOf(name, own));
  const method =
    'Only the links of one follower, the hub, remain. Quorum loss has five members. In the constrained election the hub also loses the ' +
    `leader, and lacks an entry. The chain has three members. The partition lasts ${partitionLength.timeouts} election timeouts of ` +
    `${exactMs(partitionTimers.electionTimeoutMs)}, in each of which a client writes ${partitionLength.writesPerTimeout} times to every leader. Downtime is the ` +
    'longest time without a successful write. In the second half, a system stalls if no write succeeds, and churns if the leader changes ' +
    'more than once. PV+CQ is PreVote and CheckQuorum; plain Multi-Paxos has no damping; no plain protocol reacts to closed connections.';
  const table = {
    kind: 'table',
    caption: 'Outcomes, with the means of downtime and leader changes',
    columns: columns('Partition', 'System', 'Paper', 'Here', '>Downtime', '>Range', '>Leader changes', 'Agrees'),
    keys: 2,
    rows: cases.map((one) => ({ cells: cellsOf(one) })),
  } as const;
  const statements = { kind: 'statements', items: [summary, ...differences, ...verdicts] } as const;
  const blocks = [statements, table, prose(method), prose(omniPaxosSource)];
  return { id: 'omni-paxos-paper', heading: 'The Omni-Paxos paper: partial connectivity', brief: true, blocks };
}

function verdictOf(name: string, cases: readonly Case[]): Statement {
  const own = cases.filter(({ system }) => system === name);
  const stable = own.filter(({ trials }) => trials.every(({ outcome }) => outcome === 'stable'));
  return {
    text: `${name} has a stable leader that accepts writes in ${stable.length} of ${counted(own.length, 'partition')}.`,
    confidence: `Outcomes: ${listed(own.map((one) => `${one.partition} (${outcomeText(one)})`))}.`,
  };
}

function cellsOf(one: Case): readonly Cell[] {
  const { partition, system, trials } = one;
  const published = publishedOf(one);
  const mean = (values: readonly number[]): number => values.reduce((a, b) => a + b) / values.length;
  const times = trials.map(({ downtimeMs }) => downtimeMs);
  const range = interval(whole(Math.min(...times)), exactMs(Math.max(...times), 0));
  const downtime = trials.every(({ outcome }) => outcome === 'stalls') ? ['–', '–'] : [duration(mean(times)), range];
  const changes = decimal(mean(trials.map(({ leaderChanges }) => leaderChanges)), 1);
  const verdict: Cell = published === undefined ? '–' : agrees(one) ? 'yes' : { text: 'no', flag: 'deviates' };
  const timeoutMs = trials[0]?.electionTimeoutMs ?? 0;
  const name = timeoutMs === partitionTimers.electionTimeoutMs ? system : `${system} (own timeout, ${exactMs(timeoutMs)})`;
  return [partition, name, published ? publishedText(published) : '–', outcomeText(one), ...downtime, changes, verdict];
}

function publishedText({ outcome, downtimeMs, throughput }: PublishedPartition): string {
  if (downtimeMs !== undefined) return `${outcome} after ${exactMs(downtimeMs)}`;
  return throughput === undefined ? outcome : `${outcome}, throughput ${percentage(throughput)}`;
}

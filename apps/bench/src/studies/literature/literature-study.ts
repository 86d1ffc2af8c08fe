import { usageExit } from '../../cli/exit-codes.ts';
import { integer, list, studyFlags } from '../../cli/flag-tables.ts';
import { publishedCrashes } from '../../report/studies/literature-published.ts';
import { crashTimes, literatureFormat, partitionNames, plainProtocols } from '../../report/studies/literature-result.ts';
import type { Crash, LiteratureFindings, PartitionRun } from '../../report/studies/literature-result.ts';
import { Refusal } from '../virtual/study.ts';
import type { StudyRun, VirtualStudy } from '../virtual/study.ts';
import { plainSystem } from './plain-protocols.ts';
import type { LiteratureAnswer, LiteraturePlan } from './run-trials.ts';

/** The subcommand `literature`. */
export const literatureStudy: VirtualStudy<LiteratureFindings> = {
  format: literatureFormat,
  subcommand: {
    description: 'repeats experiments of the Raft and Omni-Paxos papers, and shows their results beside ours',
    flags: [
      list('papers', ['raft', 'omni-paxos'], 'raft: downtime after the leader crashes; omni-paxos: three partial partitions'),
      integer(
        'crashes',
        { default: 1000, min: 1, max: 100_000 },
        'trials for a worst case of the Raft paper; other rows get a tenth',
      ),
      integer('partitions', { default: 8, min: 1, max: 1000 }, 'trials for each system and partial partition'),
      ...studyFlags,
    ],
    notes: [
      'Runs in virtual time: first the protocols as the papers describe them, then those of --protocols or --config. The default run takes',
      'under three minutes of CPU. A difference from a paper is reported, and is not an error.',
      'Exit codes: 0 success, 1 a system is faulty, 64 usage, 65 invalid config, 70 internal error, 74 file error, 130 interrupted.',
      '',
      'Example: quorate-bench literature --crashes 100 --html literature.html',
    ],
  },
  run: reproduce,
};

/** A row of the report, with the number of its trials. */
type Row = Omit<LiteraturePlan, 'seeds'> & { readonly count: number };

/** The trials of one request. Each request must end within the hang timeout. */
const batchSize = 10;

async function reproduce(run: StudyRun): Promise<LiteratureFindings> {
  const { values, given, trials } = run;
  const papers = values.get('papers') as readonly string[];
  for (const [paper, flag] of Object.entries({ raft: 'crashes', 'omni-paxos': 'partitions' }))
    if (given.has(flag) && !papers.includes(paper))
      throw new Refusal(`E_FLAG_CONFLICT: --${flag} has no effect unless --papers lists ${paper}. Leave it out.`, usageExit);
  const seed = Number(values.get('seed'));
  const rows = [...(papers.includes('raft') ? crashRows(run) : []), ...(papers.includes('omni-paxos') ? partitionRows(run) : [])];
  const plans = rows.flatMap(({ count, ...plan }, row) =>
    Array.from({ length: Math.ceil(count / batchSize) }, (_, batch) => {
      const first = batch * batchSize;
      return { ...plan, row, seeds: Array.from({ length: Math.min(batchSize, count - first) }, (_seed, i) => seed + first + i) };
    }),
  );
  const answers = await trials.map<(typeof plans)[number], LiteratureAnswer>('literature', plans, 0.5);
  const crashes: LiteratureFindings['crashes'][number][] = [];
  const partitions: LiteratureFindings['partitions'][number][] = [];
  for (const [row, { system, plain, experiment, text }] of rows.entries()) {
    const own = answers.filter(({ plan }) => plan.row === row).map(({ answer }) => answer);
    const skipped = own.find((answer) => 'skipped' in answer);
    if (skipped !== undefined) trials.leftOut.push({ what: `${system.name}, ${text}`, why: skipped.skipped });
    if (skipped !== undefined || own.length === 0) continue;
    const subject = { system: system.name, ...(plain && { plain }) };
    if (typeof experiment === 'string')
      partitions.push({ ...subject, partition: experiment, trials: own.flat() as PartitionRun[] });
    else crashes.push({ ...subject, ...experiment, trials: own.flat() as Crash[] });
  }
  return { seed, crashes, partitions };
}

function crashRows({ values, systems }: StudyRun): readonly Row[] {
  const all = Number(values.get('crashes'));
  const tenth = Math.ceil(all / 10);
  const { broadcastMs, controlBroadcastMs } = crashTimes;
  const plain = { system: plainSystem('plain Raft'), plain: 'plain Raft', text: 'leader crash' } as const;
  const published = publishedCrashes.flatMap(({ electionTimeoutMs, electionJitterMs, figures, hasControl }) => {
    const experiment = { electionTimeoutMs, electionJitterMs, broadcastMs };
    const control = { ...plain, experiment: { ...experiment, broadcastMs: controlBroadcastMs }, count: tenth };
    // A worst case depends on the number of trials, and a median does not.
    return [{ ...plain, experiment, count: figures.longest === undefined ? tenth : all }, ...(hasControl ? [control] : [])];
  });
  const advised = { electionTimeoutMs: 150, broadcastMs };
  return [
    ...published,
    { ...plain, experiment: { ...advised, electionJitterMs: 150 }, count: tenth },
    ...systems.map((system) => ({ system, text: plain.text, experiment: advised, count: tenth })),
  ];
}

function partitionRows({ values, systems }: StudyRun): readonly Row[] {
  const subjects = [
    ...plainProtocols.map((plain) => ({ system: plainSystem(plain), plain })),
    ...systems.map((system) => ({ system })),
  ];
  const count = Number(values.get('partitions'));
  return partitionNames.flatMap((experiment) => subjects.map((subject) => ({ ...subject, experiment, text: experiment, count })));
}

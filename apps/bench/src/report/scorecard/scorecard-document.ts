import type { BenchResult } from '../result/bench-result.ts';
import type { Scorecard } from '../result/scorecard.ts';
import { scoreRows } from '../../studies/versus/scorecard/rows.ts';
import { scoreOf } from '../../studies/versus/scorecard/score.ts';
import { prose } from '../document.ts';
import type { ReportDocument, Section } from '../document.ts';
import { counted, listed, percentage } from '../format.ts';
import { missingSection } from '../sections/machine.ts';
import { methodSection } from './method-section.ts';
import { scoreSections } from './score-sections.ts';
import { closingSections } from '../sections/closing.ts';
import { isDisturbed } from '../../measure/statistics/verdict.ts';

/** Builds the report of `versus --all`. */
export function scorecardDocument(result: BenchResult, card: Scorecard): ReportDocument {
  const { machine, settings } = result;
  const terms = { cores: machine.cores, lostShare: settings.limits.lostShare };
  const scores = scoreRows
    .filter(({ part }) => card.parts.includes(part))
    .flatMap((row) => scoreOf(row, card.slices, terms) ?? []);
  const others = ['etcd', 'ZooKeeper'].flatMap((name) =>
    card.versions[name] === undefined ? [] : `${name} ${card.versions[name]}`,
  );
  const disturbed = card.stages.filter((stage) => isDisturbed(stage, settings.limits));
  const shares = disturbed.map(
    ({ name, foreignCpuShare = 0, stealShare = 0 }) => `${name} ${percentage(foreignCpuShare + stealShare)}`,
  );
  const caveats = [
    settings.quick &&
      '--quick uses a tenth of the keys, watchers, leases and official client’s puts that the report names, and almost no warm-up',
    shares.length > 0 &&
      `other processes, the kernel and other guests took this share of the CPU in a stage’s worst start: ${shares.join('; ')}`,
  ].filter((sentence) => sentence !== false);
  const sections = [
    ...scoreSections(scores, { card, cores: machine.cores, disturbed: disturbed.map(({ name }) => name) }),
    missingSection(result.notMeasured),
    ...closingSections(result, caveats, [commandsSection(result), methodSection(card)]),
  ];
  return {
    title: 'Speed beside etcd and ZooKeeper',
    subtitle: `${listed([`Quorate (${card.protocol})`, ...others])}, three members each with synced files, measured in alternation on ${counted(machine.cores, 'core')} that members and clients share.`,
    sections: sections.flatMap((section) => section ?? []),
  };
}

function commandsSection({ commandLine, seconds }: BenchResult): Section {
  const blocks = [
    prose(
      `Run these in a built checkout. The first command installs etcd, etcdctl and ZooKeeper. The second produced this report, in ${counted(Math.ceil(seconds / 60), 'minute')}.`,
    ),
    {
      kind: 'commands',
      lines: ['npm run test:interop -- --clients oracle,zkcli --install-only', ['npx quorate-bench', ...commandLine].join(' ')],
    } as const,
    prose(
      'More starts narrow an interval. The first command measures one row with 16 starts, and the second renders a report from its JSON:',
    ),
    {
      kind: 'commands',
      lines: [
        'npx quorate-bench versus --parts control --starts 16 --rounds 160 --json versus.json',
        'npx quorate-bench report --measured versus.json --markdown versus.md',
      ],
    } as const,
  ];
  return { id: 'commands', heading: 'Commands', brief: false, blocks };
}

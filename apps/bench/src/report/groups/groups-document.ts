import { prose } from '../document.ts';
import type { ReportDocument, Section } from '../document.ts';
import { counted, exactMs, listed, whole } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { ManyGroups } from '../result/many-groups.ts';
import { busyText, missingSection } from '../sections/machine.ts';
import { protocolName } from '../systems.ts';
import { processSection } from './process-section.ts';
import { regionSection } from './region-section.ts';
import { closingSections } from '../sections/closing.ts';

/** Builds the report of `quorate-bench groups`. */
export function groupsDocument(result: BenchResult, study: ManyGroups): ReportDocument {
  const processes = study.processes.filter(({ idle }) => idle.length > 0);
  return studyDocument(result, study, {
    subject: 'many groups',
    subtitle: 'Each group has three replicas and a state that only counts its commands.',
    processes: processes.length === 0 ? undefined : processSection({ ...study, processes }),
    regions: study.regions.length === 0 ? undefined : regionSection(study),
    method: methodOf(study),
  });
}

type Facts = readonly { readonly name: string; readonly value: string }[];

/** What the report of one study of nodes has of its own. */
interface StudyParts extends Readonly<Record<'processes' | 'regions', Section | undefined>> {
  readonly subject: string;
  readonly subtitle: string;
  readonly method: Facts;
}

/** Builds the report of a study of nodes from its sections, and adds the caveats and the machine. */
export function studyDocument(
  result: BenchResult,
  study: Readonly<Record<'processes' | 'regions', readonly { readonly protocol: string }[]>>,
  { subject, subtitle, processes, regions, method }: StudyParts,
): ReportDocument {
  const names = [...new Set([...study.processes, ...study.regions].map(({ protocol }) => protocolName(protocol)))];
  const note = prose('In virtual time, code and disks take no time, and the result depends only on the seed.');
  const how: Section = { id: 'method', heading: 'Method', brief: false, blocks: [{ kind: 'facts', items: method }, note] };
  const sections = [
    missingSection(result.notMeasured),
    processes && { ...processes, blocks: [...busyText(result.machine).map(prose), ...processes.blocks] },
    regions,
    ...closingSections(processes === undefined ? { ...result, warnings: [] } : result, [], [how]),
  ];
  const title = `${names.length === 0 ? 'Nodes' : listed(names)} with ${subject}`;
  return { title, subtitle, sections: sections.flatMap((section) => section ?? []) };
}

function methodOf({ plan }: ManyGroups): Facts {
  return [
    {
      name: 'groups',
      value: `Commands of ${whole(plan.commandBytes)} bytes, an election timeout of 1 s, no TLS. Every group is written to once before it is measured.`,
    },
    { name: 'processes', value: 'Three with synced files. Each runs either one node, or one plain member of every group.' },
    {
      name: 'load',
      value: `${counted(plan.inFlight, 'write')} in flight, each to a random one of the busy groups and called in its leader’s process.`,
    },
    {
      name: 'rounds',
      value: `${counted(plan.rounds, 'round')} of ${exactMs(plan.sliceMs)} after a warm-up, nodes and plain members in random order. Idle clusters are measured at the same time.`,
    },
    {
      name: 'kill',
      value:
        'One trial. The groups are quiescent, and the node that leads the directory gets SIGKILL. The two others then write to every group, and repeat a write that fails.',
    },
  ];
}

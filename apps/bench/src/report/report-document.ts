import type { BenchResult } from './result/bench-result.ts';
import type { NotMeasured } from './result/warning.ts';
import type { SimulatedResult } from '../studies/simulated/simulated-result.ts';
import { withTrueNames } from '../studies/faults/fault-cases.ts';
import { cellText } from './document.ts';
import type { Cell, ReportDocument, Section } from './document.ts';
import { embeddedDocument } from './embedded-document.ts';
import { listed } from './format.ts';
import { groupsDocument } from './groups/groups-document.ts';
import { shardsDocument } from './groups/shards-document.ts';
import type { ReportSource } from './report-source.ts';
import { answerId, answerSection, foldedSections } from './answer/answer-section.ts';
import { scorecardDocument } from './scorecard/scorecard-document.ts';
import { calibrationSection } from './sections/calibration.ts';
import { callsId, callsSection } from './sections/calls.ts';
import { costSection } from './sections/cost.ts';
import { detectorSection, measuredDetectors, simulatedDetectors } from './sections/detectors.ts';
import { distanceSection } from './sections/distance.ts';
import { atFirstPoint, sweepSection } from './sections/distance-sweeps.ts';
import { checksOf, caveatsSection } from './sections/caveats.ts';
import { faultFiguresSection } from './sections/fault-figures.ts';
import { faultsId, faultsSection } from './sections/faults.ts';
import { hostsSection } from './sections/hosts.ts';
import { loadCurveSection, simulatedLoadSection } from './sections/load-curves.ts';
import { partsSection } from './sections/parts.ts';
import { simulatedSystemsSection } from './sections/simulated/simulated-systems.ts';
import { failoverSection } from './sections/failover.ts';
import { lockHandoverSection } from './sections/lock-handover.ts';
import { latencySection } from './sections/latency.ts';
import { checkPerfSection, machineSection, missingId, missingSection } from './sections/machine.ts';
import {
  simulatedCommits,
  simulatedFailovers,
  simulatedRegions,
  simulatedRemainders,
} from './sections/simulated/simulated-tables.ts';
import { simulatedFindings } from './sections/simulated/simulated-findings.ts';
import { throughputSection } from './sections/throughput.ts';
import { diskSection, simulatedDiskId } from './sections/disk.ts';
import { timersId, timersSection } from './sections/timers.ts';
import { studyDocument } from './studies/study-reports.ts';
import { protocolName, protocolsByName } from './systems.ts';
import { changesDocument } from './changes/changes-document.ts';
import { withJointVerdicts } from './result/joint-verdicts.ts';
import { provenanceSection } from './sections/provenance.ts';
import { matrixDocument } from './matrix/matrix-document.ts';

/**
 * Builds a report from results: the summary first, then the details, then the caveats. The same source always gives the same
 * document. Render it with {@link htmlReport}.
 *
 * @example
 * ```ts
 * const measured = JSON.parse(readFileSync('result.json', 'utf8')) as BenchResult;
 * writeFileSync('report.html', htmlReport(reportDocument({ measured })));
 * ```
 */
export function reportDocument(source: ReportSource): ReportDocument {
  const { measured, baseline } = source;
  const page = baseline
    ? changesDocument(source, baseline)
    : resultsDocument({ ...source, ...(measured && { measured: corrected(measured) }) });
  const disk = measured && diskSection(measured);
  // A reader must learn of a simulated disk before the first figure.
  const body = disk?.id === simulatedDiskId ? [disk, ...page.sections] : [...page.sections, disk];
  return { ...page, sections: [timersSection(source), ...body, provenanceSection(source)].flatMap((section) => section ?? []) };
}

function corrected(measured: BenchResult): BenchResult {
  return { ...withJointVerdicts(measured), ...(measured.faults && { faults: withTrueNames(measured.faults) }) };
}

function resultsDocument(source: ReportSource): ReportDocument {
  if (source.study === undefined) return comparisonDocument(source);
  const { study, ...rest } = source;
  const own = studyDocument(study);
  const page = Object.keys(rest).length === 0 ? { ...own, sections: [] } : comparisonDocument(rest);
  // Sections that both have get different ids.
  const isTaken = (id: string): boolean => page.sections.some((section) => section.id === id);
  const added = own.sections.map((section) => (isTaken(section.id) ? { ...section, id: `study-${section.id}` } : section));
  return { ...page, sections: [...page.sections, ...added.map(withoutEmptyColumns)] };
}

function comparisonDocument(source: ReportSource): ReportDocument {
  const { measured, simulated, detectors } = source;
  const page = measured && ownDocument(measured);
  if (page !== undefined) {
    const others = [...(simulated === undefined ? [] : simulatedSections(simulated)), detectors && detectorSection(detectors)];
    return { ...page, sections: [...page.sections, ...others.flatMap((section) => section ?? [])].map(withoutEmptyColumns) };
  }
  const systems = source.simulatedSystems ?? measured?.simulatedSystems;
  const load = systems?.load ?? simulated?.load;
  const leftOut = simulated?.leftOut ?? [];
  const answers = {
    measured: measured && atFirstPoint(measured),
    exact: simulated ?? measured?.simulated,
    systems,
    load,
    faults: measured?.faults,
  };
  const sections = [
    faultsSection([...(measured?.notMeasured ?? []), ...(systems?.leftOut ?? []), ...leftOut]),
    answerSection(answers, measured),
    ...foldedSections(answers, measured),
    callsSection(measured, systems),
    ...(measured === undefined ? [] : measuredSections(measured)),
    systems === undefined ? undefined : simulatedSystemsSection(systems, measured?.faults !== undefined),
    ...(simulated === undefined ? [] : simulatedSections(simulated)),
    load && simulatedLoadSection(load),
    detectors === undefined ? undefined : detectorSection(detectors),
    ...(measured === undefined ? [] : closingSections(measured)),
    measured === undefined && simulated !== undefined
      ? missingSection([...leftOut.filter(({ fault }) => !fault), ...notInVirtualTime(load !== undefined)])
      : undefined,
  ];
  return { ...headline(source), sections: sections.flatMap((section) => section ?? []).map(withoutEmptyColumns) };
}

/** Returns the report of `compare --matrix`, `groups`, `shards`, `versus --all` or `versus --embedded`, which have layouts of their own. */
function ownDocument(measured: BenchResult): ReportDocument | undefined {
  if (measured.settings.matrix === true) return matrixDocument(measured);
  if (measured.manyGroups !== undefined) return groupsDocument(measured, measured.manyGroups);
  if (measured.shards !== undefined) return shardsDocument(measured, measured.shards);
  if (measured.embedded !== undefined) return embeddedDocument(measured, measured.embedded);
  return measured.scorecard && scorecardDocument(measured, measured.scorecard);
}

/** Keeps only the warnings about timers and the disk, the faults, the summary, the types of calls and what was not measured. */
export function answersOnly(document: ReportDocument): ReportDocument {
  const kept = new Set([timersId, simulatedDiskId, faultsId, answerId, callsId, missingId]);
  return { ...document, sections: document.sections.filter(({ id }) => kept.has(id)) };
}

/** Removes the empty columns from a section's tables. */
function withoutEmptyColumns(section: Section): Section {
  const blocks = section.blocks.map((block) => {
    if (block.kind !== 'table') return block;
    const kept = block.columns.map((_, i) => block.rows.some(({ cells }) => !isEmpty(cells[i])));
    const rows = block.rows.map((row) => ({ ...row, cells: row.cells.filter((_, i) => kept[i]) }));
    return { ...block, columns: block.columns.filter((_, i) => kept[i]), rows };
  });
  return { ...section, blocks };
}

function isEmpty(cell: Cell | undefined): boolean {
  const text = cell === undefined ? '' : cellText(cell);
  return text === '' || text === '–';
}

function measuredSections(result: BenchResult): readonly (Section | undefined)[] {
  const hasCells = result.cells.length > 0;
  return [
    result.faults && faultFiguresSection(result.faults),
    hostsSection(result),
    distanceSection(result),
    sweepSection(result),
    partsSection(result),
    hasCells ? throughputSection(result) : undefined,
    loadCurveSection(result),
    hasCells ? latencySection(result) : undefined,
    lockHandoverSection(result),
    failoverSection(result, result.failovers),
    failoverSection(result, result.pauses ?? []),
    costSection(result),
    result.detectors === undefined ? undefined : measuredDetectors(result.detectors),
    checkPerfSection(result.checkPerf, result.checkPerfRatios),
  ];
}

function closingSections(result: BenchResult): readonly (Section | undefined)[] {
  return [
    caveatsSection(checksOf(result)),
    calibrationSection(result),
    machineSection(result),
    missingSection(result.notMeasured.filter(({ fault }) => fault === undefined)),
  ];
}

function simulatedSections(result: SimulatedResult): readonly (Section | undefined)[] {
  return [
    simulatedFindings(result),
    simulatedCommits(result),
    simulatedFailovers(result),
    simulatedRegions(result),
    simulatedRemainders(result),
    simulatedDetectors(result.detectors),
  ];
}

function headline({ measured, simulated, simulatedSystems }: ReportSource): Pick<ReportDocument, 'title' | 'subtitle'> {
  if (measured === undefined && simulatedSystems !== undefined) {
    const { rows, seed, version } = simulatedSystems;
    const names = listed([...new Set(rows.map(({ system }) => system))]);
    return { title: `${names === '' ? 'No system' : names} in virtual time`, subtitle: `Seed ${seed}, quorate-bench ${version}` };
  }
  if (measured === undefined)
    return {
      title: 'Raft, Multi-Paxos and ZAB in virtual time',
      subtitle: simulated === undefined ? '' : `Seed ${simulated.seed}, quorate-bench ${simulated.version}`,
    };
  const systems = [...measured.cells, ...measured.failovers].map(({ system }) => system);
  const names = systems.map(
    ({ product, protocol, label, name }) => name ?? (product === 'quorate' ? protocolName(protocol) : label),
  );
  const own = [...new Set(names)];
  const compared = (measured.simulated ?? simulated) === undefined || systems[0]?.name !== undefined ? own : protocolsByName;
  const title =
    own.length === 0
      ? measured.hosts !== undefined || measured.notMeasured.some(({ fault }) => fault)
        ? 'No system could be measured'
        : 'Calibration of this machine'
      : `${listed(compared)}${compared.length > 1 ? ', compared' : ''}`;
  return { title, subtitle: readableTime(measured.startedAt) };
}

/** Formats an ISO 8601 timestamp as `2026-01-01, 12:00 UTC`. */
function readableTime(iso: string): string {
  const parts = /^(\d{4}-\d{2}-\d{2})T(\d{2}:\d{2}):\d{2}(\.\d+)?Z$/.exec(iso);
  return parts === null ? iso : `${parts[1]}, ${parts[2]} UTC`;
}

const notInVirtualTime = (hasLoad: boolean): readonly NotMeasured[] => [
  {
    what: hasLoad ? 'CPU, memory, and the throughput that they allow' : 'throughput, CPU, memory',
    why: 'Code takes no virtual time to run. To measure real processes, run compare without --simulated.',
  },
  {
    what: 'sync latency',
    why: `Disks take no virtual time${hasLoad ? ', except under load' : ''}. Syncs are counted, but their latency depends on the machine.`,
  },
  { what: 'reads', why: 'All commands are writes. The cost of a read depends on its consistency level.' },
  {
    what: 'partial partitions, packet loss, slow disks',
    why: 'To compare the protocols under these, run quorate-bench faults.',
  },
];

import { answerSection } from '../answer/answer-section.ts';
import { listed } from '../format.ts';
import type { FaultStudy } from '../result/fault-study.ts';
import { faultFiguresSection } from '../sections/fault-figures.ts';
import { realColumns, realRunsSection } from './faults-real.ts';
import type { StudyReport } from './study-report.ts';

/** The report of `quorate-bench faults`. */
export const faultsReport: StudyReport<FaultStudy> = {
  document(study) {
    const names = listed(study.systems.map(({ name }) => name));
    const sections = [
      answerSection({ measured: undefined, exact: undefined, faults: study }),
      realRunsSection(study),
      faultFiguresSection(study),
    ];
    return {
      title: `${names === '' ? 'No system' : names} under faults`,
      subtitle: `Virtual time, quorate-bench ${study.version}`,
      sections: names === '' ? [] : sections.flatMap((section) => section ?? []),
    };
  },
  rows: ({ faults, settings }) =>
    faults.flatMap(({ name, cells, members = settings.members }) =>
      cells.flatMap(({ system, runs, real }) =>
        runs.map((run) => ({ system, fault: name, ...run, members, ...realColumns(real) })),
      ),
    ),
};

import { withTrueNames } from '../../studies/faults/fault-cases.ts';
import { answerSection } from '../answer/answer-section.ts';
import { slownessColumns } from '../answer/slow-members.ts';
import { listed } from '../format.ts';
import type { FaultStudy } from '../result/fault-study.ts';
import { faultFiguresSection } from '../sections/fault-figures.ts';
import { realColumns, realRunsSection } from './faults-real.ts';
import type { StudyReport } from './study-report.ts';

/** The report of `quorate-bench faults`. */
export const faultsReport: StudyReport<FaultStudy> = {
  document(saved) {
    const study = withTrueNames(saved);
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
      cells.flatMap(({ system, runs, real = [] }) =>
        runs.map((run) => {
          // The figures of slowness go last, so that the other columns are in the same places with and without them.
          const { medianMs: _medianMs, healMs: _healMs, ...figures } = run;
          const slowness = Object.fromEntries([run, ...real].flatMap((one) => Object.entries(slownessColumns(one))));
          return { system, fault: name, ...figures, members, ...realColumns(real), ...slowness };
        }),
      ),
    ),
};

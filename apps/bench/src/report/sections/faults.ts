import type { Section } from '../document.ts';
import { prose } from '../document.ts';
import { capital } from '../format.ts';
import type { FaultKind, NotMeasured } from '../result/warning.ts';

/** The id of the section that lists the faults. */
export const faultsId = 'faults';

const verbs: Readonly<Record<FaultKind, string>> = {
  threw: 'threw an error',
  hung: 'hung',
  'lost-writes': 'lost acknowledged writes',
  'violated-invariant': 'violated an invariant',
};

/** Builds the section that names the faulty systems and workloads. Returns undefined if there are none. */
export function faultsSection(notMeasured: readonly NotMeasured[]): Section | undefined {
  const items = notMeasured.flatMap(({ what, why, fault }) =>
    fault === undefined
      ? []
      : [
          {
            text: `The ${fault.of} “${fault.name}” ${verbs[fault.kind]}.`,
            confidence: `${capital(why.replace(/\.$/u, ''))}. Seen in: ${what}.`,
          },
        ],
  );
  if (items.length === 0) return undefined;
  const blocks = [{ kind: 'statements', items } as const, prose('This report has no figures for what is faulty.')];
  return { id: faultsId, heading: 'Faults', brief: true, blocks };
}

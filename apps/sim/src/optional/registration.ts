import type { KnownBug } from '../injected-bugs/injected-bug.ts';
import type { ServiceUnderTest } from '../service-under-test.ts';

/** What an optional part of Quorate adds to the simulator. */
export interface Registration {
  /** The workloads that a campaign runs. */
  readonly workloads: readonly ServiceUnderTest[];
  /** Those that run only if `--workload` names them. */
  readonly variants?: readonly ServiceUnderTest[];
  /** The bugs that those workloads must reveal. */
  readonly bugs: readonly KnownBug[];
}

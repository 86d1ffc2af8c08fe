import type { RemoteHost } from '../hosts/remote-host.ts';
import type { MeasuredHost } from '../report/result/machine.ts';
import type { RunSettings } from '../report/result/bench-result.ts';
import type { Cell } from '../report/result/cell.ts';
import type { DetectorStudy } from '../report/result/detectors.ts';
import type { EmbeddedComparison } from '../report/result/embedded.ts';
import type { FailoverCell } from '../report/result/failover.ts';
import type { FaultStudy } from '../report/result/fault-study.ts';
import type { Group } from '../report/result/group.ts';
import type { LoadCurve } from '../report/result/load-curve.ts';
import type { ManyGroups } from '../report/result/many-groups.ts';
import type { ShardStudy } from '../report/result/shard-study.ts';
import type { SimulatedSystems } from '../report/result/simulated-systems.ts';
import type { CheckPerf } from '../report/result/check-perf.ts';
import type { NotMeasured, Warning } from '../report/result/warning.ts';
import type { Scorecard } from '../report/result/scorecard.ts';
import type { SimulatedAnswers } from '../studies/simulated/simulated-result.ts';
import type { ChildProcesses } from './child-processes.ts';
import type { CpuReading } from './cpu-shares.ts';
import type { Progress } from './progress.ts';

/** The state of one command run: its settings, its child processes and the results so far. */
export interface BenchRun {
  readonly settings: RunSettings;
  /** The parent directory for the members' data. */
  readonly directory: string;
  readonly children: ChildProcesses;
  readonly progress: Progress;
  readonly wallMs: () => number;
  readonly cells: Cell[];
  readonly groups: Group[];
  readonly failovers: FailoverCell[];
  /** Present if the members run on other hosts. */
  hosts?: {
    readonly remotes: readonly RemoteHost[];
    readonly measured: MeasuredHost[];
    readCpu(): Promise<readonly CpuReading[]>;
    warn(text: string): void;
    isLost: boolean;
  };
  loadCurves?: LoadCurve[];
  simulatedSystems?: SimulatedSystems;
  faults?: FaultStudy;
  detectors: DetectorStudy | undefined;
  simulated: SimulatedAnswers | undefined;
  scorecard?: Scorecard;
  embedded?: EmbeddedComparison;
  manyGroups?: ManyGroups;
  shards?: ShardStudy;
  readonly checkPerf: CheckPerf[];
  readonly warnings: Warning[];
  readonly notMeasured: NotMeasured[];
  /** True if a requested measurement failed. */
  incomplete: boolean;
}

import type { RemoteHost } from '../hosts/remote-host.ts';
import type { MeasuredHost } from '../report/result/machine.ts';
import type { BenchResult, RunSettings } from '../report/result/bench-result.ts';
import type { Cell } from '../report/result/cell.ts';
import type { FailoverCell } from '../report/result/failover.ts';
import type { Group } from '../report/result/group.ts';
import type { LoadCurve } from '../report/result/load-curve.ts';
import type { CheckPerf } from '../report/result/check-perf.ts';
import type { NotMeasured, Warning } from '../report/result/warning.ts';
import type { ChildProcesses } from './child-processes.ts';
import type { CpuReading } from './cpu-shares.ts';
import type { Progress } from './progress.ts';

type Study = 'simulatedSystems' | 'faults' | 'detectors' | 'scorecard' | 'embedded' | 'manyGroups' | 'shards';
type Studies = { -readonly [Name in keyof Pick<BenchResult, Study>]: BenchResult[Name] };

/** The state of one command run: its settings, its child processes and the results so far. */
export interface BenchRun extends Studies {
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
  simulated: BenchResult['simulated'];
  readonly checkPerf: CheckPerf[];
  readonly warnings: Warning[];
  readonly notMeasured: NotMeasured[];
  /** True if a requested measurement failed. */
  incomplete: boolean;
}

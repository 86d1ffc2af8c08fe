import type { WorkloadDescription } from '../../config/describe-config.ts';
import { socketTransports } from '../../config/part-names.ts';
import { underLoad, warmUp } from '../../measure/under-load.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { attemptStep } from '../../measure/record-failure.ts';
import type { ExpectedSteps } from '../../measure/contest.ts';
import type { RunSettings } from '../../report/result/bench-result.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import type { WorkloadSizes } from '../../measure/workload/workload.ts';
import { detectorRows } from './detector-study.ts';
import { recordHeartbeats } from './record-heartbeats.ts';
import type { Contestant } from '../../measure/under-load.ts';

/** The load that runs while heartbeats are recorded. */
export interface DetectorOptions extends WorkloadDescription {
  readonly contestant: Contestant;
  readonly sizes: WorkloadSizes;
  readonly inFlight: number;
}

/** The number of processes that send heartbeats. */
const senders = 3;

/** Estimates the single progress step of the detector study. */
export function detectorSteps({ warmUp, electionTimeoutMs, detectorSeconds }: RunSettings): readonly ExpectedSteps[] {
  if (detectorSeconds === 0) return [];
  const cluster = warmUp.windowSeconds * (warmUp.windows + 2) + 1.5 + electionTimeoutMs / 500;
  return [{ steps: 1, secondsEach: cluster + 1 + detectorSeconds }];
}

/**
 * Records heartbeats between processes while a cluster runs under full load, evaluates all failure detectors on them, and adds
 * the results to the run.
 */
export async function measureDetectors(run: BenchRun, options: DetectorOptions): Promise<void> {
  const { settings, children } = run;
  const { contestant, inFlight, workload } = options;
  const { system } = contestant;
  const { label } = system;
  const transport = socketTransports.includes(system.transport) ? system.transport : 'tcp';
  const load = `${workload} of ${label}, ${inFlight} in flight`;
  if (settings.detectorSeconds === 0) {
    run.notMeasured.push({ what: 'failure detectors', why: 'not part of this run; --detector-seconds 30 adds them' });
    return;
  }
  const measure = async (): Promise<void> => {
    const traces = await underLoad(children, contestant, async (stage) => {
      await warmUp(settings, stage, { ...options, loop: { kind: 'closed', inFlight } });
      return recordHeartbeats({ transport, senders }, children, async () => {
        await stage.generator.ask('measure', { seconds: settings.detectorSeconds });
      });
    });
    const random = seededRandom(settings.seed);
    const rows = traces.flatMap((trace) => detectorRows({ scenario: 'this machine under load', trace }, random));
    run.detectors = { seconds: settings.detectorSeconds, peers: senders, load, rows };
  };
  await attemptStep(run, 'failure detectors', measure, { system, workload });
}

import { RequestChild } from '../child/request-child.ts';
import type { ChildProcesses } from '../child-processes.ts';
import { throwCoded } from '../faults.ts';
import { freePorts } from '../../systems/processes/free-ports.ts';
import type { LoopbackCalibration } from '../../report/result/calibration.ts';
import { quantile } from '../statistics/median.ts';
import type { EchoProcess } from './echo-process.ts';
import { bareSocket, dial, largeBytes } from './pipe.ts';
import type { Pipe } from './pipe.ts';

const smallBytes = 512;
/** The number of large frames in flight: enough that the sender never waits for a round trip. */
const outstanding = 32;

/** Measures round-trip time and bandwidth to another process over one transport. Rejects if the transport is not installed. */
export function loopback(kind: string, durationMs: number, children: ChildProcesses): Promise<LoopbackCalibration> {
  return children.using(
    () => new RequestChild<EchoProcess>({ module: 'measure/calibrate/echo-process', name: 'the echo process' }),
    async (echo) => {
      const [port = 0] = await freePorts(1);
      await echo.ask('listen', { kind, port }).catch(throwCoded);
      let arrived: () => void = () => undefined;
      const pipe = await dial(kind, port, () => arrived());
      const onFrame = (run: () => void): void => {
        arrived = run;
      };
      try {
        const times = await exchange(pipe, onFrame, { bytes: smallBytes, count: 1, durationMs });
        const gaps = await exchange(pipe, onFrame, { bytes: largeBytes, count: outstanding, durationMs });
        return {
          transport: kind === bareSocket ? 'tcp, bare socket' : kind,
          roundTripBytes: smallBytes,
          roundTripP50Ms: quantile(times, 0.5),
          roundTripP99Ms: quantile(times, 0.99),
          bytesPerSecond: (1000 * largeBytes * gaps.length) / gaps.reduce((sum, ms) => sum + ms, 0),
        };
      } finally {
        await pipe.close();
      }
    },
  );
}

type OnFrame = (run: () => void) => void;

/** Keeps `count` frames in flight for the given time, and returns the time before each reply since the previous one. */
function exchange(pipe: Pipe, onFrame: OnFrame, plan: Record<'bytes' | 'count' | 'durationMs', number>): Promise<number[]> {
  const times: number[] = [];
  let lastMs = performance.now();
  const endMs = lastMs + plan.durationMs;
  const send = (count: number): void => {
    for (let i = 0; i < count; i++) pipe.send(new Uint8Array(plan.bytes));
    pipe.flush();
  };
  return new Promise((resolve) => {
    onFrame(() => {
      const nowMs = performance.now();
      times.push(nowMs - lastMs);
      lastMs = nowMs;
      if (nowMs < endMs) send(1);
      else resolve(times);
    });
    send(plan.count);
  });
}

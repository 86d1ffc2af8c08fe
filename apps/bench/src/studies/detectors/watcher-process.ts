import { stallMeter, traceRecorder } from '@quorate/failure-detector';
import type { ArrivalTrace, TraceRecorder } from '@quorate/failure-detector';
import { listen } from '../../measure/calibrate/pipe.ts';
import { serveRequests } from '../../measure/child/serve-requests.ts';
import { decodeHeartbeat } from './heartbeat.ts';
import { machineClock } from './machine-clock.ts';

/** The requests of the watcher process, in the order of their use. */
export interface WatcherProcess {
  /** Listens on one port per sender. */
  readonly listen: { readonly plan: { readonly transport: string; readonly ports: readonly number[] }; readonly answer: null };
  /** Starts one trace for each interval, in milliseconds. */
  readonly record: { readonly plan: readonly number[]; readonly answer: null };
  readonly traces: { readonly plan: null; readonly answer: readonly ArrivalTrace[] };
}

const tickMs = 10;

let recorders: readonly TraceRecorder[] = [];
const meter = stallMeter({ tickMs, toleranceMs: tickMs });

serveRequests<WatcherProcess>({
  async listen({ transport, ports }) {
    for (const [i, port] of ports.entries()) await listen(transport, port, (frame) => onHeartbeat(`sender ${i + 1}`, frame));
    setInterval(tick, tickMs);
  },
  record(intervalsMs) {
    const fromMs = machineClock();
    recorders = intervalsMs.map((intervalMs) => traceRecorder({ intervalMs, fromMs }));
  },
  traces() {
    const nowMs = machineClock();
    return recorders.map((recorder) => recorder.trace(nowMs));
  },
});

function onHeartbeat(peer: string, frame: Uint8Array): void {
  // Record a stall of this process before the heartbeats that it delayed.
  tick();
  const { intervalId, sequence, sentMs } = decodeHeartbeat(frame);
  recorders[intervalId]?.heartbeat(peer, { sequence, sentMs, arrivedMs: machineClock() });
}

function tick(): void {
  const stall = meter.tick(machineClock());
  if (stall !== undefined) for (const recorder of recorders) recorder.stalled(stall.fromMs, stall.untilMs);
}

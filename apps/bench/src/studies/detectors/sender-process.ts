import { dial } from '../../measure/calibrate/pipe.ts';
import type { Pipe } from '../../measure/calibrate/pipe.ts';
import { serveRequests } from '../../measure/child/serve-requests.ts';
import { encodeHeartbeat, HeartbeatSchedule } from './heartbeat.ts';
import { machineClock } from './machine-clock.ts';

/** The requests of a sender process. */
export interface SenderProcess {
  /** Sends heartbeats at all intervals to the port, until the process is killed. */
  readonly send: {
    readonly plan: { readonly transport: string; readonly port: number; readonly intervalsMs: readonly number[] };
    readonly answer: null;
  };
}

serveRequests<SenderProcess>({
  async send({ transport, port, intervalsMs }) {
    const pipe = await dial(transport, port, () => undefined);
    for (const [intervalId, intervalMs] of intervalsMs.entries()) beatEvery(pipe, intervalMs, intervalId);
  },
});

function beatEvery(pipe: Pipe, intervalMs: number, intervalId: number): void {
  // A random phase keeps the senders unsynchronized, like independently started processes.
  const schedule = new HeartbeatSchedule(machineClock() + Math.random() * intervalMs, intervalMs);
  const beat = (): void => {
    const sentMs = machineClock();
    pipe.send(encodeHeartbeat({ intervalId, sequence: schedule.take(sentMs), sentMs }));
    pipe.flush();
    setTimeout(beat, Math.max(0, schedule.dueMs - machineClock()));
  };
  setTimeout(beat, Math.max(0, schedule.dueMs - machineClock()));
}

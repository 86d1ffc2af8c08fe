import type { ArrivalTrace } from '@quorate/failure-detector';
import { RequestChild } from '../../measure/child/request-child.ts';
import type { ChildProcesses } from '../../measure/child-processes.ts';
import { throwCoded } from '../../measure/faults.ts';
import { freePorts } from '../../systems/processes/free-ports.ts';
import { heartbeatIntervalsMs } from './detector-study.ts';
import type { SenderProcess } from './sender-process.ts';
import type { WatcherProcess } from './watcher-process.ts';

/** Transport of the recorded heartbeats, and the number of processes that send them. */
export interface HeartbeatOptions {
  /** The name of the member transport that carries the heartbeats. */
  readonly transport: string;
  readonly senders: number;
}

/**
 * Records heartbeats from several sender processes to one watcher process while `work` runs, and returns one trace per interval.
 * Each sender uses all intervals at once, so that all traces see the same disturbances.
 */
export async function recordHeartbeats(
  { transport, senders }: HeartbeatOptions,
  children: ChildProcesses,
  work: () => Promise<void>,
): Promise<readonly ArrivalTrace[]> {
  const ports = await freePorts(senders);
  return children.scope(async (own) => {
    const watcher = await own(
      () => new RequestChild<WatcherProcess>({ module: 'studies/detectors/watcher-process', name: 'the watcher' }),
    );
    await watcher.ask('listen', { transport, ports }).catch(throwCoded);
    for (const port of ports) {
      const sender = await own(
        () => new RequestChild<SenderProcess>({ module: 'studies/detectors/sender-process', name: 'a sender' }),
      );
      await sender.ask('send', { transport, port, intervalsMs: heartbeatIntervalsMs }).catch(throwCoded);
    }
    await watcher.ask('record', heartbeatIntervalsMs);
    await work();
    return watcher.ask('traces', null);
  });
}

import { Fault } from '../../measure/faults.ts';
import type { Times } from '../simulated/variants.ts';
import { runExperiment } from '../virtual/experiment.ts';
import type { ExperimentSetup } from '../virtual/experiment.ts';

/** With Raft's random timeouts, the mean of so many failovers is off by about 2 %. */
const failovers = 16;

/**
 * Measures for how long a cluster tolerates a silent leader: the mean time from the leader's last heartbeat until its successor suspects
 * it. The election that follows does not count, so a protocol that elects faster keeps that advantage. Returns undefined if the core does
 * not replace a silent leader, or does not report its suspicion.
 */
export function toleranceOf(system: Times & Pick<ExperimentSetup, 'parts' | 'voters'>): number | undefined {
  // The seed and the network are fixed, so that the result depends on the system alone.
  const setup = { ...system, seed: 1, delayMs: 0.1, jitterMs: 0.01 };
  try {
    return runExperiment(setup, (experiment) => {
      const sentMs = new Map<number, number>();
      experiment.onTurn = (member, { sends }) => sends.length > 0 && sentMs.set(member, experiment.nowMs);
      let sumMs = 0;
      for (let count = 0; count < failovers; count++) {
        const { id, process } = experiment.settle(3.5 * system.heartbeatMs);
        process?.hold(Number.POSITIVE_INFINITY);
        const silentMs = experiment.successor().suspectedMs - (sentMs.get(id) ?? 0);
        if (!(silentMs > 0)) return undefined;
        sumMs += silentMs;
        process?.release();
      }
      return Math.round(sumMs / failovers);
    });
  } catch (error) {
    if (error instanceof Fault && error.kind === 'hung') return undefined;
    throw error;
  }
}

/** Returns the timers with which a system tolerates `electionTimeoutMs` of silence, given what it tolerates with that timeout. */
export function equalTimers({ electionTimeoutMs, heartbeatMs }: Times, toleranceMs: number = electionTimeoutMs): Times {
  const percent = Math.round((100 * electionTimeoutMs) / toleranceMs);
  return { heartbeatMs, electionTimeoutMs: Math.max(Math.round((electionTimeoutMs * percent) / 100), 2 * heartbeatMs + 1, 50) };
}

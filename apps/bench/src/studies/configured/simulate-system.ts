import type { SystemDescription } from '../../config/describe-config.ts';
import { Fault } from '../../measure/faults.ts';
import { CallTally, mergeCalls } from '../../measure/load/call-tally.ts';
import type { SimulatedRow } from '../../report/result/simulated-systems.ts';
import { whyNoFailover } from '../../systems/no-failover.ts';
import { equalTerms } from '../faults/equal-terms.ts';
import { failoverPauseMs } from '../faults/fault-run.ts';
import { countCost } from '../simulated/commit-cost.ts';
import type { LeaderLoss } from '../simulated/failover-delay.ts';
import { defaultTimes } from '../simulated/variant-parts.ts';
import type { Times } from '../simulated/variants.ts';
import { rounded, runExperiment } from '../virtual/experiment.ts';
import type { ExperimentSetup } from '../virtual/experiment.ts';
import { withLoad } from '../virtual/simulated-load.ts';
import type { LoadDescription } from '../virtual/simulated-load.ts';
import { simulatedParts } from '../virtual/simulated-parts.ts';

/** One trial of a system in virtual time. It runs in a child process, and rejects with a `Fault`. */
export interface SimulationRequest extends LoadDescription, Pick<ExperimentSetup, 'voters' | 'seed'> {
  readonly system: SystemDescription;
  readonly times: Times;
}

/** The figures per operation. `noFailover` says why the system cannot replace its leader. */
export type SystemCost = Pick<SimulatedRow, 'latencyMs' | 'messages' | 'bytes' | 'syncs' | 'calls'> & {
  readonly noFailover: string | undefined;
};

const { delayMs } = defaultTimes;
const operations = 100;

/** Lets the leader serve operations one at a time. */
export async function simulateSystem({ system, voters, seed, times, ...described }: SimulationRequest): Promise<SystemCost> {
  const { of, core } = await simulatedParts(system, voters, times);
  return withLoad(described, seed, (load) => {
    const parts: ExperimentSetup['parts'] = (context) => ({ ...of(context), stateMachine: load.stateMachine() });
    return runExperiment({ parts, voters, seed, ...times, delayMs }, (experiment) => {
      const leader = experiment.settle(core.electionTimeoutMs ?? times.electionTimeoutMs);
      const costOf = countCost(experiment);
      const tally = new CallTally();
      let [sumMs, why] = [0, ''];
      for (let served = 0; served < operations; served++) {
        const operation = load.operation(false);
        const ms = experiment.call(leader, operation, (error, reply) => {
          if (error !== undefined) why = ` (${error.message})`;
          load.answered?.(operation, error, reply);
        });
        if (ms === undefined) throw new Fault('hung', `only ${served} operations succeeded${why}`);
        sumMs += ms;
        tally.add(operation, ms);
        // The pause lets the operation's last messages leave on their own, and not with those of the next.
        experiment.advance(2 * delayMs);
      }
      const { messages, bytes, syncs } = costOf(operations);
      const calls = mergeCalls([tally.samples()]);
      return {
        latencyMs: rounded(sumMs / operations),
        messages,
        bytes,
        syncs,
        ...calls,
        noFailover: whyNoFailover(core, voters),
      };
    });
  });
}

/** Returns the pause after the leader fails, as `faults` measures it. */
export async function simulateFailover(request: SimulationRequest & { readonly loss: LeaderLoss }): Promise<number> {
  const { system, voters, seed, times, loss } = request;
  const { timers } = await equalTerms(system, voters, times);
  const { of: parts } = await simulatedParts(system, voters, timers);
  return withLoad(request, seed, (load) => failoverPauseMs({ parts, voters, seed, ...timers, delayMs }, loss, load));
}

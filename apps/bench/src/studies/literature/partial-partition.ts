// The scenarios of "Omni-Paxos: Breaking the Barriers of Partial Connectivity" (Ng, Haridi and Carbone, 2023).
import type { SimMember } from '@quorate/simulator';
import { Fault } from '../../measure/faults.ts';
import { partitionLength, partitionTimers } from '../../report/studies/literature-result.ts';
import type { PartitionName, PartitionRun } from '../../report/studies/literature-result.ts';
import { putOf, rounded, runExperiment } from '../virtual/experiment.ts';
import type { Experiment, ExperimentSetup } from '../virtual/experiment.ts';
import type { SimulatedParts } from '../virtual/simulated-parts.ts';

/** Returns the size of the cluster in a scenario. */
export function partitionVoters(partition: PartitionName): number {
  return partition === 'chained' ? 3 : 5;
}

/** Cuts all links but those of one follower, the hub, while a client that reaches all members writes. */
export function partitionCluster({ of, core }: SimulatedParts, partition: PartitionName, seed: number): PartitionRun {
  const { heartbeatMs } = partitionTimers;
  const { electionTimeoutMs = partitionTimers.electionTimeoutMs } = core;
  const lengthMs = partitionLength.timeouts * electionTimeoutMs;
  const setup: ExperimentSetup = {
    // The paper's servers do not replace a slow leader.
    parts: (context) => ({ ...of(context), keepSlowLeader: true }),
    voters: partitionVoters(partition),
    seed,
    electionTimeoutMs,
    heartbeatMs,
    delayMs: 0.5,
    jitterMs: 0.05,
  };
  return runExperiment(setup, (experiment) => {
    const { cluster, world } = experiment.context;
    experiment.leader(lengthMs);
    experiment.advance(electionTimeoutMs);
    const leader = experiment.leader(lengthMs);
    if (leader === undefined) throw new Fault('hung', `no first leader was elected (seed ${seed})`);
    // Ids break ties in some protocols, so the hub changes with the seed.
    const followers = cluster.members.filter((member) => member !== leader);
    const hub = followers[seed % followers.length] as SimMember;
    if (partition === 'constrained election') {
      // The hub misses an entry, and its link to the leader stays cut.
      const ends = new Set([leader.id, hub.id]);
      world.network.block('lag', (from, to) => from !== to && ends.has(from) && ends.has(to));
      experiment.send(leader, [putOf()]);
      experiment.advance(heartbeatMs / 10);
    }
    world.network.block('partition', (from, to) => from !== to && from !== hub.id && to !== hub.id);
    return { electionTimeoutMs, ...observeWrites(experiment, lengthMs, electionTimeoutMs / partitionLength.writesPerTimeout) };
  });
}

function observeWrites(experiment: Experiment, lengthMs: number, writeEveryMs: number): Omit<PartitionRun, 'electionTimeoutMs'> {
  const { context, leaders, nowMs: startMs } = experiment;
  let succeededMs = startMs;
  let downtimeMs = 0;
  const succeeded = (): void => {
    downtimeMs = Math.max(downtimeMs, experiment.nowMs - succeededMs);
    succeededMs = experiment.nowMs;
  };
  const writeForHalf = (): number => {
    const before = leaders.length;
    for (let ms = 0; ms < lengthMs / 2; ms += writeEveryMs) {
      for (const member of context.cluster.members)
        if (member.record.role?.role === 'leader') experiment.send(member, [putOf()], (error) => error ?? succeeded());
      experiment.advance(writeEveryMs);
    }
    return leaders.length - before;
  };
  const [early, late] = [writeForHalf(), writeForHalf()];
  const silentMs = experiment.nowMs - succeededMs;
  const outcome = silentMs >= lengthMs / 2 ? 'stalls' : late > 1 ? 'churns' : 'stable';
  return { downtimeMs: rounded(Math.max(downtimeMs, silentMs)), leaderChanges: early + late, outcome };
}

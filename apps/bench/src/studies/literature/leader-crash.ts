// The experiment of "In Search of an Understandable Consensus Algorithm" (Ongaro and Ousterhout, 2014), §9.3 and figure 16.
import type { CoreInput, RoleChange } from '@quorate/interface';
import { createRandomSource } from '@quorate/simulator';
import type { SimMember } from '@quorate/simulator';
import { crashTimes } from '../../report/studies/literature-result.ts';
import type { Crash, CrashSetting } from '../../report/studies/literature-result.ts';
import type { Times } from '../simulated/variants.ts';
import { putOf, rounded, runExperiment } from '../virtual/experiment.ts';
import type { Experiment, ExperimentSetup } from '../virtual/experiment.ts';
import type { SimulatedParts } from '../virtual/simulated-parts.ts';
import { ignoring } from './plain-protocols.ts';

/** The size of the paper's cluster. */
export const crashVoters = 5;
const phaseDraw = 101;

/** The paper's heartbeat interval is half of the shortest timeout. Our cores accept only less than half. */
export function crashTimers({ electionTimeoutMs }: CrashSetting): Times {
  return { electionTimeoutMs, heartbeatMs: electionTimeoutMs / 2 - 0.001 };
}

/**
 * Gives the followers logs of different lengths, kills the leader within a heartbeat interval, and waits for the next one. Returns
 * undefined if the cluster could not be brought into that state.
 */
export function crashLeader({ of }: SimulatedParts, setting: CrashSetting, seed: number): Crash | undefined {
  const { broadcastMs } = setting;
  const timers = crashTimers(setting);
  // These followers receive heartbeats, but no entries until a new leader may send them.
  const lagging = new Set<number>();
  let crashed = 0;
  const isLost = (input: CoreInput<never>, self: number): boolean =>
    input.type === 'message' && input.entries.length > 0 && lagging.has(self) && (crashed === 0 || input.from === crashed);
  // The paper's servers do not replace a slow leader.
  const parts: ExperimentSetup['parts'] = (context) => {
    const own = of(context);
    return { ...own, core: ignoring(own.core, isLost), keepSlowLeader: true };
  };
  // With these shares, the slowest of four round trips takes the broadcast time on average.
  const network = { delayMs: 0.47 * broadcastMs, jitterMs: 0.017 * broadcastMs };
  return runExperiment({ parts, voters: crashVoters, seed, ...timers, ...network }, (experiment) => {
    const { cluster } = experiment.context;
    const isFollowed = (): boolean => {
      const { leader } = cluster;
      return leader?.record.role?.settled === true && cluster.members.every(({ record }) => record.role?.leader === leader.id);
    };
    if (!experiment.until(60 * crashTimes.limitMs, isFollowed)) return undefined;
    const leader = cluster.leader as SimMember;
    const followers = cluster.members.filter((member) => member !== leader);
    experiment.advance(3 * broadcastMs);
    for (const { id } of followers) {
      lagging.add(id);
      experiment.send(leader, [putOf()]);
      experiment.advance(1.5 * broadcastMs);
    }
    stopAfterHeartbeat(experiment, leader, timers);
    experiment.advance(createRandomSource(seed).draw(phaseDraw, 0) * timers.heartbeatMs);
    const lengths = new Set(followers.map(({ record }) => record.latest.last));
    if (!isFollowed() || cluster.leader !== leader || lengths.size < followers.length) return undefined;
    const crashedMs = experiment.nowMs;
    const epochs = new Set([epochKey(leader.record.role)]);
    experiment.onTurn = (_member, { role }) => void (role && epochs.add(epochKey(role)));
    crashed = leader.id;
    experiment.fail(leader, false);
    const isElected = experiment.until(crashTimes.limitMs, () => cluster.leader !== undefined);
    return { downtimeMs: isElected ? rounded(experiment.nowMs - crashedMs) : null, terms: epochs.size - 1 };
  });
}

function epochKey(role: RoleChange | undefined): string {
  return `${role?.epoch.round} ${role?.epoch.owner}`;
}

/**
 * Makes the next heartbeat the leader's last message. Otherwise it would probe the lagging followers, and so restart their timers at
 * different times, which prevents the split votes that the paper provokes.
 */
function stopAfterHeartbeat(experiment: Experiment, leader: SimMember, { electionTimeoutMs }: Times): void {
  let isSent = false;
  experiment.onTurn = (member, { sends }) => (isSent ||= member === leader.id && sends.some(({ lane }) => lane === 'control'));
  experiment.until(electionTimeoutMs, () => isSent);
  experiment.advance(0);
  leader.process?.hold(experiment.nowMs + electionTimeoutMs);
}

import { protobufCodec } from '@quorate/codec-protobuf';
import { quiescing } from '@quorate/groups/assembly';
import { invariant } from '@quorate/interface';
import type { CoreKind, MemberId, MessageCodec } from '@quorate/interface';
import type { Observer, Plan, SimulationContext } from '@quorate/simulator';
import type { CoverageCounts } from '../coverage.ts';
import type { ProtocolUnderTest } from '../protocols.ts';

/** Returns the protocol inside the wrapper that lets idle members quiesce, if the plan asks for that. */
export function protocolFor(protocol: ProtocolUnderTest, plan: Plan): ProtocolUnderTest {
  if (plan.quiesce === undefined) return protocol;
  const { afterMs } = plan.quiesce;
  const codec = (protocol.codec ?? protobufCodec(protocol.core(plan).protocol)) as MessageCodec<never> | undefined;
  invariant(codec !== undefined, 'a protocol under test must have a codec');
  const wrapped = (each: Plan): ReturnType<typeof quiescing<never>> => quiescing(protocol.core(each), codec, { afterMs });
  return {
    ...protocol,
    core: (each) => wrapped(each).core as CoreKind<never>,
    codec: wrapped(plan).codec,
  };
}

/** Returns the observers that a plan with quiescing members needs. */
export function quiesceObservers(scene: SimulationContext, counts: CoverageCounts): readonly Observer[] {
  return scene.plan.quiesce === undefined ? [] : [pauseDetector(scene), quiesceCoverage(scene, counts)];
}

/**
 * Closes the links of a member that is paused for longer than the idle timeout, as the failure detectors of the other nodes would.
 * The simulated network does that by itself only for partitions and lost power.
 */
function pauseDetector({ cluster, nemesis, plan, world }: SimulationContext): Observer {
  return {
    struck({ kind, forMs, amount, slows }, target) {
      if ((kind !== 'pause' && kind !== 'stall') || (slows === undefined ? forMs : amount) <= plan.idleMs) return;
      nemesis.later(plan.idleMs, () => {
        if (cluster.member(target).process?.isPaused !== true) return;
        world.network.breakLinks((a, b) => (a === target || b === target) && Math.max(a, b) <= cluster.members.length);
      });
    },
  };
}

function quiesceCoverage({ cluster }: SimulationContext, counts: CoverageCounts): Observer {
  const quiescent = new Set<MemberId>();
  const hasQuiesced = new Set<MemberId>();
  return {
    drained({ id, role }, effects) {
      if (hasQuiesced.has(id) && effects.reads.some(({ method }) => method === 'lease'))
        counts['lease read after quiescing'] += 1;
      if (effects.quiescent !== true) quiescent.delete(id);
      if (effects.quiescent !== true || quiescent.has(id)) return;
      quiescent.add(id);
      hasQuiesced.add(id);
      if (role?.role !== 'leader') counts[role?.role === 'learner' ? 'learner quiesced' : 'follower quiesced'] += 1;
      else counts[cluster.present.every(({ isUp }) => isUp) ? 'group quiesced' : 'group quiesced with a member down'] += 1;
    },
    event({ id, role }, event) {
      if (event.type !== 'link' || !quiescent.has(id)) return;
      if (event.stage === 'up') counts['quiescent member woken by a new link'] += 1;
      else if (role?.role === 'leader') counts['quiescent leader lost a link'] += 1;
      else if (event.peer === role?.leader) counts['quiescent follower lost its leader'] += 1;
    },
    ended({ id }) {
      quiescent.delete(id);
      hasQuiesced.delete(id);
    },
  };
}

import type { CoreInput, CoreKind, MemberId } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import type { System } from '../../config/bench-config.ts';
import { describeSystems } from '../../config/describe-config.ts';
import type { SystemDescription } from '../../config/describe-config.ts';
import type { PlainProtocol } from '../../report/studies/literature-result.ts';
import type { Times } from '../simulated/variants.ts';
import { simulatedParts } from '../virtual/simulated-parts.ts';
import type { SimulatedParts } from '../virtual/simulated-parts.ts';

type Timers = Times & { readonly electionJitterMs?: number };

const protocols: Record<PlainProtocol, { readonly builtIn: System['core']; readonly core: (timers: Timers) => unknown }> = {
  'plain Raft': {
    builtIn: 'raft',
    core: (timers) => raft({ ...timers, preVote: false, checkQuorum: false, voteStickiness: false }),
  },
  'plain Raft with PV+CQ': { builtIn: 'raft', core: raft },
  'plain Multi-Paxos': { builtIn: 'multi-paxos', core: (timers) => multiPaxos({ ...timers, damping: false }) },
  'plain ZAB': { builtIn: 'zab', core: zab },
};

/** Describes a protocol of the papers as a system. */
export function plainSystem(name: PlainProtocol): SystemDescription {
  return describeSystems({ [name]: { core: protocols[name].builtIn } as System })[0] as SystemDescription;
}

/**
 * Creates the parts of a protocol of the papers. Its core is never told that the leader's connections have closed or that it has
 * stepped down, which turns off the fast failover and the early retry after a split vote.
 */
export async function plainParts(name: PlainProtocol, voters: number, timers: Timers): Promise<SimulatedParts> {
  const { electionTimeoutMs, heartbeatMs } = timers;
  const { of, codec } = await simulatedParts(plainSystem(name), voters, { electionTimeoutMs, heartbeatMs });
  const core = ignoring<never>(protocols[name].core(timers) as CoreKind<never>, reportsLostLeader);
  return { core, codec, of: (context) => ({ ...of(context), core }) };
}

function reportsLostLeader(input: CoreInput<{ readonly resigned?: boolean }>): boolean {
  return input.type === 'suspect' || (input.type === 'message' && input.message.resigned === true);
}

/** Wraps a core so that some inputs do not reach it. */
export function ignoring<M>(kind: CoreKind<M>, isIgnored: (input: CoreInput<M>, self: MemberId) => boolean): CoreKind<M> {
  return {
    ...kind,
    create: (setup) => {
      const core = kind.create(setup);
      return {
        step: (input, now) => (isIgnored(input, setup.self) ? undefined : core.step(input, now)),
        drain: (now) => core.drain(now),
        cached: (from, maxBytes) => core.cached(from, maxBytes),
        metaAt: (index) => core.metaAt(index),
        status: () => core.status(),
      };
    },
  };
}

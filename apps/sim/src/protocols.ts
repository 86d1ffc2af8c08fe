import { invariant } from '@quorate/interface';
import type { Observer, Plan, SimulationContext } from '@quorate/simulator';
import { builtInProtocols, multiPaxosOptions } from '@quorate/testing/internal';
import type { SimulatedProtocol } from '@quorate/testing/seeds';
import { multiPaxosInvariants } from './invariants/multi-paxos/index.ts';
import { raftInvariants } from './invariants/raft/index.ts';
import type { RecordedGroup } from './invariants/recorded-group.ts';
import { zabInvariants } from './invariants/zab/index.ts';

/** A consensus protocol as the simulation sees it: its core, its codec and its own invariants. */
export interface ProtocolUnderTest extends SimulatedProtocol {
  /** The invariants that only this protocol guarantees. */
  readonly invariants: (scene: SimulationContext) => readonly Observer[];
  /** The same invariants for one of the groups on a cluster of nodes. Default: none. */
  readonly groupInvariants?: GroupInvariants;
}

type GroupInvariants = (group: RecordedGroup, plan: Plan) => readonly Observer[];

const invariants: Readonly<Record<string, GroupInvariants>> = {
  raft: raftInvariants,
  'multi-paxos': (group, plan) => multiPaxosInvariants(group, multiPaxosOptions(plan).q2Size),
  zab: zabInvariants,
};

const protocols = builtInProtocols.map((protocol): ProtocolUnderTest => {
  const own = invariants[protocol.name];
  invariant(own !== undefined, 'every built-in protocol must have invariants');
  return {
    ...protocol,
    invariants: ({ world, cluster, plan }) => own({ ledger: world.ledger, configs: cluster.configs }, plan),
    groupInvariants: own,
  };
});

/** The values of `--protocol`. */
export const protocolNames: readonly string[] = protocols.map(({ name }) => name);

/** Returns the protocol with this name, such as `raft`, or undefined if there is none. */
export function protocolNamed(name: string): ProtocolUnderTest | undefined {
  return protocols.find((protocol) => protocol.name === name);
}

import { invariant } from '@quorate/interface';
import { heavyPlan } from './cluster/heavy-plan.ts';
import type { NodeBugs } from './cluster/node-cluster.ts';
import { nodePlan } from './cluster/node-plan.ts';
import { GroupsWorkload } from './groups/groups-workload.ts';
import { appendCommand, ListMachine } from './groups/list-machine.ts';
import { shardPlan } from './shards/shard-plan.ts';
import { ShardsWorkload } from './shards/shards-workload.ts';
import type { ShardBugs } from './shards/shards-workload.ts';
import type { ServiceUnderTest } from '../../service-under-test.ts';

/** Returns the service of many groups on whole nodes. `bugs` is called for each run. */
export function groupsUnderTest(bugs: () => NodeBugs = () => ({})): ServiceUnderTest {
  return {
    name: 'groups',
    seconds: 8,
    adaptPlan: nodePlan,
    stateMachine: () => new ListMachine(0, () => undefined),
    // This concerns the directory, whose commands are repeated.
    isUnique: () => false,
    loadCommand: appendCommand,
    workload(scene, protocol) {
      invariant(protocol !== undefined, 'nodes need a protocol');
      return new GroupsWorkload(scene, protocol, bugs());
    },
  };
}

/** Returns the service of spaces on whole nodes. */
export function shardsUnderTest(bugs: ShardBugs = {}): ServiceUnderTest {
  return {
    ...groupsUnderTest(),
    name: 'shards',
    seconds: 3,
    adaptPlan: shardPlan,
    workload(scene, protocol) {
      invariant(protocol !== undefined, 'nodes need a protocol');
      return new ShardsWorkload(scene, protocol, bugs);
    },
  };
}

/** These check ten times as many calls in a seed, during rolling upgrades and rollbacks. */
export const heavyServices: readonly ServiceUnderTest[] = [
  { ...groupsUnderTest(), name: 'groups-heavy', seconds: 15, adaptPlan: (plan) => heavyPlan(nodePlan(plan), 8) },
  { ...shardsUnderTest(), name: 'shards-heavy', seconds: 15, adaptPlan: (plan) => heavyPlan(shardPlan(plan), 6) },
];

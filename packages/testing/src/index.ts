/**
 * Tests for your own replicated state: a cluster in virtual time, and fuzzing with faults.
 *
 * @packageDocumentation
 */

// A cluster in virtual time.
export { testCluster } from './cluster/test-cluster.ts';
export type { MachineTestCluster, MemberName, Named, StateTestCluster, TestCluster } from './cluster/cluster-types.ts';
export type { DeployLoad } from './deploy/deploy-options.ts';
export type { StateMachineFactory } from './engines/machine-factory.ts';
export type { TestClusterOptions, TestMemberOptions } from './cluster/options.ts';

// Nodes with groups and spaces in virtual time.
export { testNodes } from './nodes/test-nodes.ts';
export type { TestNodeParts, TestNodes, TestNodesOptions } from './nodes/node-types.ts';

// Fuzzing a state under faults.
export { fuzz } from './fuzz/fuzz.ts';
export { FuzzError } from './fuzz/failure/fuzz-error.ts';
export type {
  FuzzCall,
  FuzzClient,
  FuzzOptions,
  FuzzProtocol,
  FuzzResult,
  MachineFuzzOptions,
  StateFuzzOptions,
} from './fuzz/options.ts';
export type { Random } from './fuzz/random.ts';

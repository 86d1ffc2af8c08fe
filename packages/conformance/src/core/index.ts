/**
 * The conformance suite for consensus cores, and the test cluster in which it runs them.
 *
 * @packageDocumentation
 */

// Run the suite against a core.
export { coreManifest } from './core-subject.ts';
export type { CoreCapability, CoreSubject, ImpossibleMessage } from './core-subject.ts';
export { coreSuite } from './core-suite.ts';

// Run a core through every placement of a few faults.
export { exploreCore } from './exploration/explore-core.ts';
export type { Exploration, ExplorationOptions } from './exploration/explore-core.ts';
export type { FaultKind } from './exploration/faults.ts';
export { replayFaults } from './exploration/replay-faults.ts';

// Write further tests for your core, with a group of members whose disks, links and messages the test controls.
export { runChaos } from './group/chaos.ts';
export type { ChaosKind, ChaosSetup } from './group/chaos.ts';
export type { CoreMember } from './group/core-member.ts';
export type { GroupRecord } from './group/group-record.ts';
export { Group } from './group/group.ts';
export type { Flight, GroupSetup } from './group/group.ts';
export type { ProtocolRules } from './group/protocol-rules.ts';

import { lifecycleKinds, protocolSteps, steps } from './lifecycle-plan.ts';
import type { LifecycleKind, Step } from './lifecycle-plan.ts';

const situations = [
  'volumes swapped',
  'stale copy put back',
  'old data set aside',
  'standby took a vote',
  'empty volumes founded a second cluster',
  'healed without an operator',
  'waited without a quorum, and said so',
  'waited beside a quorum, and gave advice',
  'pending change shown',
  'operator mounted the right volume',
  'operator replaced a machine',
  'backup checked',
  'ran with engines',
  'protocol changed',
  'protocol changed without a member',
  'new era entered with a snapshot',
  'started with misplaced files',
  'slow leader handed over',
  'withdrew without its files',
  'local backups had every write',
] as const;

/** A coverage point of the lifecycle workloads. The names are keys of JSON reports, so they must not change. */
export type LifecycleMark = (typeof situations)[number] | `fault: ${LifecycleKind}` | `second fault at ${Step}`;

/** Nodes have no standbys, their directory gives up a pending vote by itself, and a second cluster of them has no lists. They keep their protocol. */
export const memberOnlyMarks: readonly LifecycleMark[] = [
  'fault: change-protocol',
  ...protocolSteps.map((step) => `second fault at ${step}` as const),
  'protocol changed',
  'protocol changed without a member',
  'new era entered with a snapshot',
  'standby took a vote',
  'pending change shown',
  'empty volumes founded a second cluster',
  'local backups had every write',
];

export const lifecycleMarks: readonly LifecycleMark[] = [
  ...lifecycleKinds.map((kind) => `fault: ${kind}` as const),
  ...steps.map((step) => `second fault at ${step}` as const),
  ...situations,
];

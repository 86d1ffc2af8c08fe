import { invariant } from '@quorate/interface';
import { kvStateMachine, Method } from '@quorate/kv/state-machine';
import { lockCommands, lockStateMachine } from '@quorate/lock/state-machine';
import { encodeCommand, wholeState } from '@quorate/member/internal';
import { lifecycleNames } from './lifecycle/lifecycle-plan.ts';
import { scheduleNarrowLinks } from './narrow/narrow-links.ts';
import { narrowPlan } from './narrow/narrow-plan.ts';
import { scheduleLastingPartition } from './partitions/lasting-partition.ts';
import { partitionPlan } from './partitions/partition-plan.ts';
import { encodeNoopTxn, encodeWholeRange } from './workloads/kv/kv-codec.ts';
import { KvWorkload } from './workloads/kv/kv-workload.ts';
import { lightPlan } from './workloads/light-plan.ts';
import { LockWorkload } from './workloads/lock/lock-workload.ts';
import { bankMachine } from './workloads/mutations/bank-machine.ts';
import { bankPlan } from './workloads/mutations/bank-plan.ts';
import { MutationsWorkload } from './workloads/mutations/mutations-workload.ts';
import type { MutationBugs } from './workloads/mutations/mutations-workload.ts';
import { withRecovery } from './workloads/recovery/with-recovery.ts';
import type { ServiceUnderTest } from './service-under-test.ts';
import { registered } from './optional/registered.ts';

/** The key-value store, which is the default service. */
export const kvUnderTest: ServiceUnderTest = {
  name: 'kv',
  // The step sizes are tiny, so that responses and commands take several steps even though the store holds little data.
  stateMachine: () => kvStateMachine({ keys: 4, bytes: 256 }),
  isUnique: (command) => command[0] === Method.put || command[0] === Method.txn,
  wholeRead: encodeWholeRange,
  loadCommand: (ordinal, bytes) => encodeNoopTxn(`load ${ordinal} `.padEnd(bytes, '.')),
  workload: (scene) => new KvWorkload(scene),
};

/** The first byte of an acquire command. Every acquire has its own request number and attempt, so no two are equal. */
const acquireTag = 42;

/** The lock service, including its znodes. */
export const lockUnderTest: ServiceUnderTest = {
  name: 'lock',
  stateMachine: lockStateMachine,
  isUnique: (command) => command[0] === acquireTag,
  // No session has this id, so the command changes nothing.
  loadCommand: (request, bytes) =>
    lockCommands.acquire({ session: Number.MAX_SAFE_INTEGER, lock: 'load', request, metadata: new Uint8Array(bytes) }),
  workload: (scene, protocol) => withRecovery(new LockWorkload(scene), { scene, protocol }),
};

/** Returns the service of a plain state with mutations. */
export function mutationsUnderTest(bugs: MutationBugs = {}): ServiceUnderTest {
  return {
    name: 'mutations',
    seconds: 20,
    adaptPlan: bankPlan,
    // The workload assembles the members, with the random numbers of its seed.
    stateMachine: () => bankMachine(() => 0.5, { version: 1, hasCommands: false }),
    // A call that ran twice has two different patches, so the workload checks this itself.
    isUnique: () => false,
    wholeRead: () => wholeState,
    loadCommand: (ordinal, bytes) => encodeCommand({ type: 'load', text: `${ordinal} `.padEnd(bytes, '.') }),
    workload(scene, protocol) {
      invariant(protocol !== undefined, 'the members need a protocol');
      return new MutationsWorkload(scene, protocol, bugs);
    },
  };
}

const services: readonly ServiceUnderTest[] = [
  kvUnderTest,
  lockUnderTest,
  ...registered.flatMap(({ workloads }) => workloads),
  mutationsUnderTest(),
];

/** The store under a partition that does not heal, but leaves a majority fully connected. */
export const partitionsUnderTest: ServiceUnderTest = {
  ...kvUnderTest,
  name: 'kv-partitions',
  seconds: 20,
  adaptPlan: partitionPlan,
  workload(scene) {
    scheduleLastingPartition(scene);
    return new KvWorkload(scene);
  },
};

/** The store with large values on narrow links, besides the other faults. */
export const narrowUnderTest: ServiceUnderTest = {
  ...kvUnderTest,
  name: 'kv-narrow',
  seconds: 20,
  adaptPlan: narrowPlan,
  workload(scene) {
    const workload = new KvWorkload(scene);
    scheduleNarrowLinks(scene, workload);
    return workload;
  },
};

const allServices: readonly ServiceUnderTest[] = [
  ...services,
  { ...kvUnderTest, name: 'kv-light', adaptPlan: lightPlan },
  partitionsUnderTest,
  narrowUnderTest,
  ...registered.flatMap(({ variants = [] }) => variants),
];

/** The workloads of a campaign, the default first. */
export const serviceNames: readonly string[] = services.map(({ name }) => name);

/** The values of `--workload`. */
export const workloadNames: readonly string[] = [...allServices.map(({ name }) => name), ...lifecycleNames];

/** Returns the service with this name (see {@link serviceNames}), or undefined if there is none. */
export function serviceNamed(name: string): ServiceUnderTest | undefined {
  return allServices.find((service) => service.name === name);
}

/** Returns the prefix for a run's file names. It includes the service unless that is the default one. */
export function runName(protocol: string, service: string): string {
  // The names in a config may contain any character.
  return (service === kvUnderTest.name ? protocol : `${protocol}-${service}`).replaceAll(/[^\w.-]+/gu, '-').slice(0, 100);
}

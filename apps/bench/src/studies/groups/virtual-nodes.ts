import type { CoreKind } from '@quorate/interface';
import { hostsWithFaults } from '@quorate/member/internal';
import { openNode } from '@quorate/shards';
import type { NodeOptions, ShardNode } from '@quorate/shards';
import type { Distances } from '@quorate/simulator';
import { VirtualNodes } from '@quorate/simulator/internal';
import { memorySharedStorage } from '@quorate/storage-memory';
import { Interrupted } from '../../measure/child-processes.ts';
import { records } from '../shards/accounts.ts';
import { counter } from './subjects.ts';

const machines: { readonly counter: typeof counter } = { counter };

/** A node of the study. */
export type VirtualNode = ShardNode<typeof records, typeof machines>;

/** The nodes of one trial. */
export type TrialNodes = VirtualNodes<VirtualNode, Pick<NodeOptions<typeof records>, 'region' | 'partitionBytes'>>;

/** What the nodes of one trial share. */
export interface VirtualSetup {
  readonly core: CoreKind<never>;
  readonly seed: number;
  readonly isInterrupted: () => boolean;
}

/** The virtual time after which a step counts as failed. */
const limitMs = 600_000;
/** The resolution of all times that are measured: a promise continues at most this long after the event that settles it. */
const stepMs = 0.5;

/** Creates machines whose disks and code take no time. The nodes n1, n2 and n3 found the cluster. */
export function trialNodes({ core, seed, isInterrupted }: VirtualSetup, distancesMs: Distances = []): TrialNodes {
  return new VirtualNodes({
    seed,
    distancesMs,
    limitMs,
    founders: ['n1', 'n2', 'n3'],
    open(options, { host }, own) {
      hostsWithFaults.add(host);
      return openNode({ ...options, ...own, machines, records, core, storage: memorySharedStorage({ host }) });
    },
    step(time, endMs) {
      if (isInterrupted()) throw new Interrupted('the command was interrupted');
      if (!time.step(endMs)) throw new Error(`the nodes did not finish within ${limitMs / 1000} s of virtual time`);
      time.runUntil(time.nowMs + stepMs);
      return true;
    },
  });
}

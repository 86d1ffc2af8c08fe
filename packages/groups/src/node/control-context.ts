import type { ReplicaSet } from '../replicas/replica-set.ts';
import type { HostingContext } from './hosting-context.ts';

/** What the directory's leader on this node has started, since the process did. */
export interface PlacementCounters {
  moves: number;
  canceledMoves: number;
  transfers: number;
}

/** The parts of a running node that the code above its replicas uses: routing, placement and the operator's calls. */
export interface ControlContext extends HostingContext {
  readonly replicas: ReplicaSet;
  readonly placementCounters: PlacementCounters;
}

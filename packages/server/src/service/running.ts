import type { Failure } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import type { ServiceContext, ServiceListener, StateMachineContext } from './service-definition.ts';

/** A member's replica, or that of a node's directory. */
export interface StartedReplica {
  readonly context: StateMachineContext;
  readonly replica: Replica;
}

/** A started member or node, as its process uses it. */
export interface Running extends StartedReplica, Pick<ServiceListener, 'memoryStatus'> {
  readonly minVersionInForce?: number | undefined;
  notReadyReason(service: ServiceContext): string | undefined;
  openDoors(service: ServiceContext): Promise<readonly ServiceListener[]>;
  /** Transfers leaderships, and closes files and sockets. */
  stop(deadlineMs: number): Promise<Failure | undefined>;
}

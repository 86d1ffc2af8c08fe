import type { ConsensusError } from '@quorate/interface';
import type { WorkloadSettings } from '../../report/result/cell.ts';
import type { Random } from '../statistics/random.ts';
import { mixes } from './mixes.ts';

/** One operation on the store. `body` is a `Method` byte followed by the etcd request; the gRPC client omits that byte. */
export interface Operation {
  readonly body: Uint8Array;
  readonly isRead: boolean;
  /** In virtual time: the read is served from the member's local state. */
  readonly isLocal?: boolean;
  /** A request that the same client sends once this one has succeeded. Both count as one operation. */
  readonly next?: Operation;
  /** Only for a user's workload: the type under which reports list the operation. `decode` sets the other fields. */
  readonly call?: { readonly type: string; isRefused: boolean; warning?: string };
}

/** Source of the operations that clients send. One object serves one load process. */
export interface Workload {
  readonly settings: WorkloadSettings;
  /** Operations to send before the measured ones, such as a write of every key that will be read. */
  prepare(): Iterable<Operation>;
  /** Returns the next operation, in a new buffer. */
  operation(random: Random): Operation;
  /** True if a reply to the native client reports success. A refusal by a user's state is a success of the system. */
  decode(reply: Uint8Array, operation: Operation): boolean;
  /** Receives each error of the native client. */
  rejected?(error: ConsensusError): void;
}

/** The number and sizes of a workload's keys and values. */
export interface WorkloadSizes {
  readonly keyBytes: number;
  readonly valueBytes: number;
  readonly keys: number;
  /** Replaces the share of reads in `mixed`. */
  readonly readShare?: number;
}

/** The workloads that `--workloads` takes. */
export const workloadNames: readonly string[] = [...mixes.keys(), 'lock', 'lock-handover'];

/** The service that a workload is for. */
export function serviceOf(name: string): 'kv' | 'lock' {
  return name.startsWith('lock') ? 'lock' : 'kv';
}

import type { SourceAccess } from '@quorate/server/internal';
import type { TlsOptions } from '@quorate/transport-tcp';
import type { Operation } from '../measure/workload/workload.ts';

/** How to reach a running cluster. */
export interface ClusterAccess extends Pick<SourceAccess, 'login' | 'secureContext'> {
  /** All `tcp://`, for the native client, or all `http://` or `https://`. */
  readonly endpoints: readonly string[];
  /** The same files as in `secureContext`, for the native client. Undefined without TLS. */
  readonly tls: TlsOptions | undefined;
  readonly timeoutMs: number;
  readonly inFlight: number;
}

/** A workload on a running cluster. It touches only what it has created. */
export interface RemoteLoad {
  readonly text: string;
  /** Checks that the cluster is the expected kind and admits this client, and creates what the operations need. */
  prepare(): Promise<void>;
  /**
   * Performs one operation, or rejects with the reason. A user's workload resolves with the operation. Calls with the same `slot`, from 0 to
   * `inFlight`, never overlap.
   */
  operation(slot: number): Promise<Operation | void>;
  /** True once another operation could harm the cluster. */
  isSpent(): boolean;
  /** Returns what the reader of the result must know about this run. */
  notes(): readonly string[];
  /** Removes what the load has created, even if `prepare` failed. Rejects with advice if it cannot. */
  cleanUp(): Promise<void>;
  close(): Promise<void>;
}

/** True if the endpoints are those of the native client. */
export function isNative({ endpoints }: Pick<ClusterAccess, 'endpoints'>): boolean {
  return endpoints.every((url) => url.startsWith('tcp:'));
}

/** Calls `work` with each number below `count`, with at most `width` calls at a time. After a failure it starts no more, and rejects. */
export async function inParallel(count: number, width: number, work: (number: number) => Promise<void>): Promise<void> {
  let next = 0;
  const errors: Error[] = [];
  const worker = async (): Promise<void> => {
    while (next < count && errors.length === 0) await work(next++).catch((error: Error) => errors.push(error));
  };
  await Promise.all(Array.from({ length: Math.min(count, width) }, worker));
  if (errors[0] !== undefined) throw errors[0];
}

/** The message of an error, on one line. */
export function reasonOf(error: unknown): string {
  const { message, code } = error as { readonly message?: string; readonly code?: string };
  return (message || (code ?? String(error))).replaceAll(/\s+/gu, ' ').trim();
}

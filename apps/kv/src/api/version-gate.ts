import type { Host } from '@quorate/interface';
import { Code, rpcStatus } from '../grpc/rpc-status.ts';
import type { RpcStatus } from '../grpc/rpc-status.ts';
import type { KvReplica } from './context.ts';
import { etcdErrors } from './etcd-errors.ts';

const pollMs = 20;
/**
 * How long to wait for an unreachable member, which may just be starting. It is below etcdctl's 5 s timeout, so that the user
 * sees our error.
 */
const unreachableTimeoutMs = 3000;
const features = { 2: 'leases, alarms and users', 3: 'txns of more than 128 operations' } as const;

/** Keeps commands that need a newer state machine version out of the log until all members can apply them. */
export class VersionGate {
  private readonly replica: KvReplica;
  private readonly host: Pick<Host, 'monotonicMs' | 'at'>;
  private readonly version: keyof typeof features;
  private wasOpen = false;

  constructor(replica: KvReplica, host: VersionGate['host'], version: keyof typeof features = 2) {
    this.version = version;
    this.replica = replica;
    this.host = host;
  }

  get isOpen(): boolean {
    return (this.wasOpen ||= this.replica.status().machine.versionInForce >= this.version);
  }

  /**
   * Calls `done` once the version is active in the cluster, or with an error: a timeout, or one that names the members that are
   * behind.
   */
  pass(deadlineMs: number, done: (failure?: RpcStatus) => void, waitedMs = 0): void {
    if (this.isOpen) return done();
    const { leader, behind: { older = [], unlinked = [] } = {} } = this.replica.status();
    if (older.length > 0) return done(refusal(this.version, `runs an older release: ${older.join(', ')}. Upgrade it`));
    if (leader !== undefined && unlinked.length > 0 && waitedMs >= unreachableTimeoutMs)
      return done(refusal(this.version, `has not reported its version yet: ${unlinked.join(', ')}. Start or remove it`));
    const now = this.host.monotonicMs();
    if (now >= deadlineMs) return done(etcdErrors.timedOut);
    this.host.at(now + pollMs, () => this.pass(deadlineMs, done, waitedMs + pollMs));
  }
}

function refusal(version: keyof typeof features, what: string): RpcStatus {
  return rpcStatus(
    Code.failedPrecondition,
    `E_VERSION: all members must support ${features[version]}, but at least one ${what}.`,
  );
}

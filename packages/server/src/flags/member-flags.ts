import type { LeaseOptions } from '@quorate/interface';
import type { ClusterMember } from '@quorate/member/internal';
import type { TlsOptions } from '@quorate/transport-tcp';
import type { FlagValue } from '../cli/flag-table.ts';
import type { LogLevel } from '../observability/logger.ts';

export type { ClusterMember };

/** The flags of a member, validated and with their defaults filled in. URLs are normalised and have no path. */
export interface MemberFlags {
  readonly name: string;
  readonly dataDir: string;
  readonly protocol: string;
  /** The values of `--protocol-options`; absent if there are none. */
  readonly protocolOptions?: Readonly<Record<string, string | number | boolean>>;
  readonly transport: string;
  readonly storage: 'file' | 'memory';
  readonly listenClientUrls: readonly string[];
  readonly advertiseClientUrls: readonly string[];
  readonly listenPeerUrls: readonly string[];
  readonly initialAdvertisePeerUrls: readonly string[];
  readonly initialCluster: readonly ClusterMember[];
  /**
   * The advertised and initial peer URLs that were written with `https`, in that spelling. The other fields list them with `tcp`.
   */
  readonly httpsPeerUrls?: readonly string[];
  readonly initialClusterToken: string;
  readonly initialClusterState: 'new' | 'existing';
  readonly forceNewCluster?: boolean;
  /** The names of the voters that should lead, the best first; absent if any may. */
  readonly preferredLeaders?: readonly string[];
  readonly keepSlowLeader?: boolean;
  /** The names of learners that may replace a dead voter. Self-healing is off if this is absent or empty. */
  readonly standbys?: readonly string[];
  readonly healAfterMs?: number;
  /** Present with `--self-repair`. `wiped` is true with `--self-repair-wiped`. */
  readonly selfRepair?: { readonly wiped: boolean };
  readonly heartbeatMs: number;
  readonly electionTimeoutMs: number;
  /** The leader lease for reads. If absent, reads use no lease. */
  readonly lease?: LeaseOptions;
  readonly snapshotCount: number;
  /** The pause before each pass of the scrub; 0 turns it off. Default: an hour. */
  readonly scrubIntervalMs?: number;
  readonly maxRequestBytes: number;
  readonly logFormat: 'text' | 'json';
  /** The lowest level that is logged. Default `info`. */
  readonly logLevel?: LogLevel;
  /** The destinations of the log: `stderr`, `stdout` or file paths. Default `stderr`. */
  readonly logOutputs?: readonly string[];
  /** The URLs of the service's HTTP API; empty if the service has none. */
  readonly listenApiUrls: readonly string[];
  /** The URLs of a separate listener for probes and metrics; absent or empty if there is none. */
  readonly listenMetricsUrls?: readonly string[];
  /** The URLs of the listener for native clients; empty if there is none. */
  readonly listenNativeUrls: readonly string[];
  /** Origins of web pages that may send HTTP requests; `*` allows all. */
  readonly cors: readonly string[];
  /** Additional host names that HTTP requests may use: those of `--host-whitelist` and of the advertised URLs. */
  readonly hostWhitelist: readonly string[];
  /** True if `--host-whitelist` is set, so that listeners with TLS or a login check the host name too. */
  readonly alwaysCheckHost?: boolean;
  readonly insecure: boolean;
  /** The TLS settings for `https` URLs and native clients; absent without TLS. */
  readonly clientTls?: TlsOptions | undefined;
  /** The TLS settings between members; absent without TLS. */
  readonly peerTls?: TlsOptions | undefined;
  /** The CURVE settings between members over ZeroMQ; absent without CURVE. */
  readonly peerCurve?: CurveOptions | undefined;
  /** The names of the flags that were given, on the command line or as variables. */
  readonly given?: ReadonlySet<string>;
  /** The values of the service's own flags, by name without the leading dashes. */
  readonly extra: ReadonlyMap<string, FlagValue>;
}

/**
 * The key files for CURVE, ZeroMQ's encryption. The ZeroMQ transport declares the same type, but that package may not be
 * installed.
 */
export interface CurveOptions {
  /** This member's private X25519 key in PEM format. */
  readonly keyFile: string;
  /** A file with one line `NAME PUBLIC-KEY URL` for each member. */
  readonly trustedKeysFile: string;
}

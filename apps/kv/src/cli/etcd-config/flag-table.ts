/** How the store treats one of etcd's flags: it honours it, ignores it with a log line, or refuses to start. */
export type EtcdFlag = { readonly name: string; readonly isSwitch: boolean } & (
  | { readonly handling: 'honoured'; /** The name of our flag, if it differs. */ readonly as?: string }
  | { readonly handling: 'ignored'; readonly reason: string }
  | {
      readonly handling: 'refused';
      readonly reason: string;
      /** Matches the values that are accepted because they change nothing. */ readonly harmless?: RegExp;
    }
);

const off = /^(?:false|f|0|no|off)$/iu;

const noHashCheck = 'members do not compare hashes automatically. Remove it, and schedule "etcdctl endpoint hashkv --cluster"';
const noCheckpoints =
  'leases are not checkpointed: changes of leader extend a lease by about a minute in all. Remove it if that is acceptable';
const checkedAtStart = 'every start verifies the checksums of the snapshot and the journal';
const noBackend = "it tunes etcd's storage engine";

/**
 * Every flag of etcd 3.4 to 3.7. A trailing `?` marks a boolean flag. `--logger` and `--feature-gates` are classified by value,
 * in classify-settings.ts.
 */
export const etcdFlags: ReadonlyMap<string, EtcdFlag> = new Map(
  [
    ...honoured(`name data-dir config-file snapshot-count heartbeat-interval election-timeout quota-backend-bytes max-txn-ops
      max-request-bytes listen-peer-urls listen-client-urls listen-metrics-urls advertise-client-urls initial-advertise-peer-urls
      initial-cluster initial-cluster-state initial-cluster-token force-new-cluster? auto-compaction-mode auto-compaction-retention
      watch-progress-notify-interval auth-token auth-token-ttl cors host-whitelist metrics logger log-level log-format log-outputs
      feature-gates cert-file key-file trusted-ca-file client-cert-auth? client-cert-file client-key-file client-crl-file
      client-cert-allowed-hostname peer-cert-file peer-key-file peer-trusted-ca-file peer-client-cert-auth? peer-client-cert-file
      peer-client-key-file peer-crl-file peer-cert-allowed-cn peer-cert-allowed-hostname cipher-suites tls-min-version
      tls-max-version auto-tls? peer-auto-tls?`),
    ...honoured('experimental-watch-progress-notify-interval', 'watch-progress-notify-interval'),

    ...ignored('experimental-initial-corrupt-check?', checkedAtStart),
    ...ignored('unsafe-no-fsync?', 'the journal is always synced'),
    ...ignored(
      'pre-vote? initial-election-tick-advance?',
      'elections have no equivalent setting, and Raft always uses pre-votes',
    ),
    ...ignored(
      'strict-reconfig-check? max-learners experimental-max-learners',
      'the checks on membership changes are not configurable',
    ),
    ...ignored(
      'peer-skip-client-san-verification? experimental-peer-skip-client-san-verification?',
      "a peer's certificate is checked against its peer URL, never against its source address",
    ),
    ...ignored('self-signed-cert-validity', 'no certificates are generated'),
    ...ignored(
      'max-snapshots max-wals snapshot-catchup-entries experimental-snapshot-catchup-entries',
      'old snapshots and journal segments are deleted automatically',
    ),
    ...ignored(
      `backend-batch-interval backend-batch-limit backend-bbolt-freelist-type experimental-backend-bbolt-freelist-type
      bootstrap-defrag-threshold-megabytes experimental-bootstrap-defrag-threshold-megabytes compaction-batch-limit
      experimental-compaction-batch-limit compaction-sleep-interval experimental-compaction-sleep-interval memory-mlock?
      experimental-memory-mlock? experimental-txn-mode-write-with-shared-buffer? experimental-stop-grpc-service-on-defrag?`,
      noBackend,
    ),
    ...ignored(
      `max-concurrent-streams grpc-keepalive-min-time grpc-keepalive-interval grpc-keepalive-timeout raft-read-timeout
      raft-write-timeout socket-reuse-port? socket-reuse-address? experimental-set-member-localaddr?
      experimental-wait-cluster-ready-timeout`,
      'connections have fixed limits, timeouts and socket options',
    ),
    ...ignored(
      `debug? log-package-levels log-rotation-config-json warning-apply-duration experimental-warning-apply-duration
      warning-unary-request-duration experimental-warning-unary-request-duration`,
      "the store's logger has no equivalent setting",
    ),
    ...ignored(
      `enable-pprof? enable-distributed-tracing? experimental-enable-distributed-tracing? distributed-tracing-address
      experimental-distributed-tracing-address distributed-tracing-service-name experimental-distributed-tracing-service-name
      distributed-tracing-instance-id experimental-distributed-tracing-instance-id distributed-tracing-sampling-rate
      experimental-distributed-tracing-sampling-rate`,
      'there is no profiling or tracing endpoint',
    ),
    ...ignored('enable-v2? experimental-enable-v2v3 v2-deprecation', 'the v2 API is not served'),
    ...ignored(
      'downgrade-check-time experimental-downgrade-check-time next-cluster-version-compatible?',
      "it applies only to etcd's own upgrades and downgrades",
    ),
    ...ignored(
      `compact-hash-check-time experimental-compact-hash-check-time discovery-fallback discovery-proxy discovery-srv-name
      discovery-dial-timeout discovery-request-timeout discovery-keepalive-time discovery-keepalive-timeout
      discovery-insecure-transport? discovery-insecure-skip-tls-verify? discovery-cert discovery-key discovery-cacert discovery-user
      discovery-password proxy-failure-wait proxy-refresh-interval proxy-dial-timeout proxy-write-timeout proxy-read-timeout`,
      'it tunes a feature that the store does not have',
    ),

    ...refused(
      'wal-dir',
      'the journal is always in the data directory. Remove it, and put --data-dir on the fast disk. If etcd has data there, copy it with "quorate-kv migrate" first',
    ),
    ...refused(
      'discovery discovery-srv discovery-token discovery-endpoints',
      'discovery is not supported. List the members in --initial-cluster',
    ),
    ...refused('proxy', 'proxy mode is not supported. Connect clients directly to the members', off),
    ...refused('listen-client-http-urls', 'every client URL serves both gRPC and HTTP. Add these URLs to --listen-client-urls'),
    ...refused(
      'enable-grpc-gateway?',
      'the gateway cannot be turned off. Remove it; the gateway checks the same permissions as gRPC',
      /^(?:true|t|1|yes|on)$/iu,
    ),
    ...refused(
      'bcrypt-cost',
      'passwords are hashed with scrypt at a fixed cost, similar to bcrypt cost 10. Remove the setting if that cost is acceptable',
      /^(?:\d|10)$/u,
    ),
    ...refused('enable-log-rotation?', 'log files are not rotated. Remove it, and use logrotate with copytruncate', off),
    ...refused('corrupt-check-time experimental-corrupt-check-time', noHashCheck, /^(?:0+[a-z]*)+$/u),
    ...refused('experimental-compact-hash-check-enabled?', noHashCheck, off),
    ...refused('experimental-enable-lease-checkpoint? experimental-enable-lease-checkpoint-persist?', noCheckpoints, off),
  ].map((flag) => [flag.name, flag]),
);

/** The gates of `--feature-gates` in etcd 3.6 and 3.7. */
export const etcdFeatureGates: ReadonlyMap<string, EtcdFlag> = new Map(
  [
    ...ignored('InitialCorruptCheck', checkedAtStart),
    ...ignored('StopGRPCServiceOnDefrag TxnModeWriteWithSharedBuffer', noBackend),
    ...ignored('SetMemberLocalAddr FastLeaseKeepAlive PriorityRequest AllBeta', "it tunes etcd's implementation"),
    ...refused('CompactHashCheck', noHashCheck, off),
    ...refused('LeaseCheckpoint LeaseCheckpointPersist', noCheckpoints, off),
    ...refused('AllAlpha', 'it would enable unsupported feature gates. List the gates you need individually', off),
  ].map((gate) => [gate.name, gate]),
);

/**
 * The rule for `force-new-cluster` in an environment variable or the config file, where it would take effect again at every
 * restart.
 */
export const storedForceNewCluster: EtcdFlag = {
  name: 'force-new-cluster',
  isSwitch: true,
  handling: 'refused',
  reason: 'it would remove all other members at every start. Remove it, and give the flag --force-new-cluster for one start',
  harmless: off,
};

/** The numbers and durations for which etcd takes 0 as its default. */
const defaultIfZero = /^(?:snapshot-count|auth-token-ttl|(?:experimental-)?watch-progress-notify-interval)$/u;

/**
 * The flags whose empty value stays an error: those that are not text, as in etcd, and the three whose default would found a new
 * cluster.
 */
const neverEmpty: ReadonlySet<string> = new Set(
  namesIn(`snapshot-count heartbeat-interval election-timeout quota-backend-bytes max-txn-ops max-request-bytes auth-token-ttl
    initial-cluster initial-cluster-state data-dir`).map(({ name }) => name),
);

/** True if a value of one of etcd's flags stands for "not set". Templates produce such values for the features that are off. */
export function meansUnset(name: string, text: string): boolean {
  const flag = etcdFlags.get(name);
  if (flag === undefined) return false;
  if (text !== '') return defaultIfZero.test(name) && /^0+(?:[num]?s|m|h)?$/u.test(text);
  return flag.handling !== 'honoured' || !(flag.isSwitch || neverEmpty.has(name));
}

function namesIn(words: string): readonly { readonly name: string; readonly isSwitch: boolean }[] {
  return words.split(/\s+/u).map((word) => ({ name: word.replace('?', ''), isSwitch: word.endsWith('?') }));
}

function honoured(words: string, as?: string): readonly EtcdFlag[] {
  return namesIn(words).map((flag) => ({ ...flag, handling: 'honoured', ...(as !== undefined && { as }) }));
}

function ignored(words: string, reason: string): readonly EtcdFlag[] {
  return namesIn(words).map((flag) => ({ ...flag, handling: 'ignored', reason }));
}

function refused(words: string, reason: string, harmless?: RegExp): readonly EtcdFlag[] {
  return namesIn(words).map((flag) => ({ ...flag, handling: 'refused', reason, ...(harmless !== undefined && { harmless }) }));
}

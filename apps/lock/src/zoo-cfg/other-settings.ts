import { nearest } from '@quorate/server/internal';
import type { Setting } from './read-settings.ts';
import { isOff, isOn } from './translation.ts';
import type { Translation } from './translation.ts';

/** A list of zoo.cfg keys, separated by spaces. A trailing `*` matches any suffix. */
type Keys = string;

/**
 * The settings that stop a member from starting, because ignoring them would silently change security or quorum behaviour. They
 * are checked before the `ignored` lists, whose wildcards would also match them.
 */
const refused: readonly (readonly [Keys, isRefused: (setting: Setting) => boolean, advice: string])[] = [
  ['skipACL', (setting) => !isOff(setting), 'ACLs are always checked: remove the setting, and use --super-digest to bypass them'],
  ['group.* oraclePath', () => true, 'A quorum is always a majority of the voters: remove the setting'],
  [
    'weight.*',
    ({ value }) => value !== '1',
    'Each voter has exactly one vote: remove the setting, or make the server an observer',
  ],
  [
    'superUser superUser.* X509AuthenticationProvider.superUser SASLAuthenticationProvider.superPassword letAnySaslUserDoX',
    () => true,
    'Remove it, and give --super-digest',
  ],
  [
    'authProvider.*',
    ({ value }) => !/^org\.apache\.zookeeper\.server\.auth\.(SASL|X509|IP|Digest)AuthenticationProvider$/u.test(value),
    'Only the schemes ip, digest, sasl and x509 exist: remove the setting',
  ],
  [
    'ssl.authProvider',
    ({ value }) => value !== 'x509',
    'A client certificate always authenticates with the scheme x509: remove the setting',
  ],
  [
    'requireClientAuthScheme',
    () => true,
    'ZooKeeper ignores it too: use sessionRequireClientSASLAuth=true instead, or remove the setting',
  ],
  ['DigestAuthenticationProvider.enabled', (setting) => !isOn(setting), 'The scheme digest is always on: remove the setting'],
  [
    'DigestAuthenticationProvider.digestAlg',
    ({ value }) => !/^SHA-?1$/iu.test(value),
    'Digests always use SHA-1: remove the setting',
  ],
  ['ensembleAuthName', () => true, 'Clients cannot check the name of the ensemble: remove the setting'],
  ['audit.enable', (setting) => !isOff(setting), 'There is no audit log: remove the setting'],
  [
    'emulate353TTLNodes',
    (setting) => !isOff(setting),
    'TTL znodes always behave as in ZooKeeper 3.5.4 and later: remove the setting',
  ],
  [
    'portUnification client.portUnification admin.portUnification',
    (setting) => !isOff(setting),
    'One port cannot serve both TLS and plaintext: remove the setting',
  ],
  ['admin.forceHttps admin.needClientAuth', (setting) => !isOff(setting), 'Remove it, and give --listen-api-urls with https'],
  [
    'admin.snapshot.enabled',
    isOff,
    'The HTTP API always serves backups: remove the setting, and give --require-sasl or admin.enableServer=false',
  ],
  ['metricsProvider.httpsPort', () => true, 'Remove it, and give --listen-metrics-urls with https'],
  ['ssl.crl ssl.ocsp', (setting) => !isOff(setting), 'Remove it, and give --client-crl-file'],
  ['ssl.quorum.crl ssl.quorum.ocsp', (setting) => !isOff(setting), 'Remove it, and give --peer-crl-file'],
  ['ssl.clientHostnameVerification', (setting) => !isOff(setting), 'Remove it, and give --client-cert-allowed-hostname'],
  [
    'ssl.context.supplier.class ssl.quorum.context.supplier.class',
    () => true,
    'Java classes cannot be loaded: remove the setting',
  ],
  ['fips-mode', (setting) => !isOff(setting), 'There is no FIPS mode: remove the setting'],
  ['db.autocreate', (setting) => !isOn(setting), 'Remove it, and give --initial-cluster-state existing once the cluster runs'],
];

const tlsKeys =
  'keyStore.* trustStore.* protocol enabledProtocols ciphersuites clientAuth hostnameVerification allowReverseDnsLookup handshakeDetectionTimeoutMillis sslProvider';

/** The settings that are safe to ignore, keyed by the reason that is logged for them. */
const ignored: Readonly<Record<string, Keys>> = {
  'member timeouts are set by --election-timeout and --heartbeat-interval':
    'initLimit syncLimit connectToLearnerMasterLimit cnxTimeout quorumCnxnTimeoutMs electionAlg electionPortBindRetry fastleader.* leaderConnectDelayDuringRetryMs maxTimeToWaitForEpoch',
  'a member removes old snapshots and logs by itself': 'autopurge.snapRetainCount autopurge.purgeInterval',
  'every write is synced before it is answered': 'forceSync syncEnabled observer.syncEnabled',
  'that feature is always on':
    'extendedTypesEnabled enforceQuota multiAddress.* client.certReload sslQuorumReloadCertFiles datadir.autocreate',
  'all sessions are global': 'localSessionsEnabled localSessionsUpgradingEnabled',
  'the server.N lines decide which members vote': 'peerType standaloneEnabled version',
  'a client that fails SASL is always refused, and there is no Kerberos':
    'allowSaslFailedClients jaasLoginRenew kerberos.* kinit requireKerberosConfig security.auth_to_local sasl.*',
  'it has no effect in this configuration': `quorum.auth.learner.* quorum.auth.server.* quorum.auth.kerberos.* enforce.auth.schemes audit.impl.class ${['ssl.', 'ssl.quorum.'].map((prefix) => tlsKeys.replaceAll(/(?<=^| )/gu, prefix)).join(' ')} ssl.quorum.clientHostnameVerification`,
  'the service has its own overload limits':
    'globalOutstandingLimit maxCnxns connection_throttle_* request_* throttled_op_wait_time largeRequestMaxBytes largeRequestThreshold clientPortListenBacklog',
  "only ZooKeeper's clients read it": 'request.timeout disableAutoWatchReset',
  "it concerns ZooKeeper's logs, metrics or AdminServer":
    'log.* root.logger console.* tracelog.* traceFile jmx.* metricsProvider.* pathStats.* messageTracker.* admin.commandURL admin.idleTimeout admin.rateLimiterIntervalInMS admin.restore.enabled admin.ssl.* IPAuthenticationProvider.usexforwardedfor jvm.pause.*',
  "it tunes ZooKeeper's implementation": [
    'preAllocSize snapSizeLimitInKb txnLogSizeLimitInKb snapshotSizeFactor commitLogCount snapshot.* fsync.warningthresholdms forceSnapshotSync',
    'flushDelay maxWriteQueuePollTime maxBatchSize commitProcessor.* nio.* netty.* serverCnxnFactory clientCnxnSocket client.secure tcpKeepAlive',
    'clientTcpKeepAlive leaderServes leader.* learner.* follower.* observer.* observerMaster.* observerMasterPort quorum.cnxn.threads.size',
    'maxResponseCacheSize maxGetChildrenResponseCacheSize watchManagerName watcherClean* maxInProcessingDeadWatchers bitHashCacheSize',
    'intBufferStartingSizeBytes digest.enabled closeSessionTxn.enabled serializeLastProcessedZxid.enabled enableEagerACLCheck',
    'forward_learner_requests_to_commit_processor_disabled znode.container.* jute.maxbuffer.extrasize',
    'maxConcurrentSnapSyncs maxConcurrentDiffSyncs advancedFlowControlEnabled outstandingHandshake.limit',
  ].join(' '),
};

function matches(keys: Keys, key: string): boolean {
  return keys.split(' ').some((known) => (known.endsWith('*') ? key.startsWith(known.slice(0, -1)) : key === known));
}

/**
 * Ignores or rejects each setting that was not translated into a flag. Unknown keys are rejected, because one could be a mistyped
 * security setting.
 */
export function checkOtherSettings(translation: Translation, supported: readonly string[]): void {
  for (const setting of translation.left.values()) {
    const [, isRefused, advice] = refused.find(([keys]) => matches(keys, setting.key)) ?? [];
    const reason = Object.entries(ignored).find(([, keys]) => matches(keys, setting.key))?.[0];
    if (isRefused?.(setting) === true) translation.refuse(setting, `is not supported. ${advice}`);
    else if (isRefused !== undefined) translation.ignore(setting, "this value matches the service's built-in behaviour");
    else if (reason !== undefined) translation.ignore(setting, reason);
    else {
      const known = [...supported, ...refused.map(([keys]) => keys), ...Object.values(ignored)].flatMap((keys) =>
        keys.split(' '),
      );
      const guess = nearest(setting.key, known);
      translation.refuse(
        setting,
        `is not a known setting. ${guess === undefined ? 'Remove it' : `Did you mean ${guess}? If not, remove it`}`,
      );
    }
  }
}

import { readFileSync } from 'node:fs';
import type { Metrics, ServiceContext, ServiceDefinition, ServiceListener, StateMachineContext } from '@quorate/server/service';
import { requestTimeoutOf } from '@quorate/server/internal';
import { gatedUrls } from './api/auth/login-gate.ts';
import { storeClientGuard } from './api/auth/store-client-guard.ts';
import { publishMember } from './api/cluster/member-publisher.ts';
import { schemeRecord } from './api/cluster/peer-url-schemes.ts';
import { serviceOf, startEtcdServer } from './api/etcd-server.ts';
import { storeBackups } from './backup/store-backups.ts';
import { etcdImporter } from './cli/etcd-config/importer.ts';
import { kvFlags, readKvFlags } from './cli/kv-flags.ts';
import { basicMetrics, callMetrics, syncDurations } from './metrics/member-metrics.ts';
import { kvStateMachine, StoreMachine } from './store/kv-state-machine.ts';
import type { KvStateMachine } from './store/kv-state-machine.ts';

/**
 * The etcd version reported to clients. Go clients and Kubernetes enable features by it, and Patroni can parse only plain
 * numbers.
 */
const etcdVersion = '3.7.0';

// Allowing more concurrent calls per connection gains nothing: they would queue here instead of at the client, and shedding them
// would cost more.
const maxConcurrentCalls = 250;

/**
 * Defines the key-value store as a service: a replicated store behind etcd's API. Pass it to `runService` to run a member with
 * the flags of `quorate-kv`. By default it serves clients on `http://127.0.0.1:2379` and peers on `tcp://127.0.0.1:2380`.
 *
 * @example
 * ```ts
 * import { kvService } from '@quorate/kv';
 * import { runService } from '@quorate/server';
 *
 * process.exitCode = await runService(kvService());
 * ```
 */
export function kvService(): ServiceDefinition {
  // One definition may run several members. Each has its own metrics registry, which therefore serves as the key to its state
  // machine.
  const machines = new WeakMap<Metrics, KvStateMachine>();
  return {
    name: 'quorate-kv',
    version: packageVersion(),
    description: "A member of a replicated key-value store that speaks etcd's API.",
    defaults: {
      listenClientUrls: 'http://127.0.0.1:2379',
      listenPeerUrls: 'tcp://127.0.0.1:2380',
      clientSchemes: ['http', 'https'],
      // The wildcard opens only probes and metrics, which contain no secrets. The gateway serves only origins that are listed
      // explicitly.
      cors: '*',
      // Until authentication is enabled, the listeners beyond loopback refuse all calls.
      login: { isRequired: (_, { insecure }) => !insecure },
    },
    extraFlags: kvFlags,
    importer: etcdImporter,
    checkFlags: (flags, problems) => void readKvFlags(flags, problems),
    createStateMachine: (context?: StateMachineContext) => {
      const machine = kvStateMachine();
      if (context !== undefined) machines.set(context.metrics, machine);
      return machine;
    },
    backup: storeBackups,
    // The store raises etcd's NOSPACE alarm at the same limit.
    limitsOwnMemory: true,
    createClientGuard: ({ metrics, flags }) => {
      const isGated = gatedUrls(flags.listenNativeUrls, flags).length > 0;
      const machine = machines.get(metrics);
      return machine instanceof StoreMachine ? storeClientGuard(machine, () => serviceOf(machine), isGated) : undefined;
    },
    observeSyncs: ({ metrics }) => syncDurations(metrics),
    openDoors: (context) => startServer(context, machines.get(context.metrics)),
  };
}

async function startServer(context: ServiceContext, machine: KvStateMachine | undefined): Promise<readonly ServiceListener[]> {
  const { replica, host, self, clusterId, genesis, flags, logger, metrics } = context;
  const server = await startEtcdServer({
    replica,
    host,
    machine,
    settings: readKvFlags(flags, []),
    self: self.id,
    clusterId,
    genesis,
    httpsPeerUrls: flags.httpsPeerUrls,
    maxRequestBytes: flags.maxRequestBytes,
    requestTimeoutMs: requestTimeoutOf(flags),
    version: etcdVersion,
    observe: callMetrics(metrics),
    listenUrls: flags.listenClientUrls,
    gatedUrls: gatedUrls(flags.listenClientUrls, flags),
    tls: flags.clientTls,
    hosts: flags.hostWhitelist,
    alwaysCheckHost: flags.alwaysCheckHost,
    origins: flags.cors,
    maxConcurrentCalls,
    http2Server: flags.extra.get('http2-server') === 'node' ? 'node' : 'own',
    health: () => context.health(),
    metrics: () => metrics.render(),
    registry: flags.extra.get('metrics') === 'basic' ? basicMetrics(metrics) : metrics,
    trouble: (text) => logger.warn(text),
  });
  const service = machine instanceof StoreMachine ? serviceOf(machine) : undefined;
  reportLimits(context, service);
  logger.info('serving clients', { urls: server.urls.join(',') });
  if (service?.store.auth.enabled !== true)
    for (const url of gatedUrls([...flags.listenClientUrls, ...flags.listenNativeUrls], flags))
      logger.info(`${url} refuses calls for as long as authentication is not enabled`);
  const attributes = { name: self.name, clientUrls: flags.advertiseClientUrls };
  const ownHttpsUrls = flags.httpsPeerUrls?.filter((url) =>
    flags.initialAdvertisePeerUrls.includes(url.replace('https:', 'tcp:')),
  );
  const records = [{ id: self.id, attributes }, ...(ownHttpsUrls ?? []).map(schemeRecord)];
  const publishers = records.map((record) => publishMember({ replica, host, self: record.id, attributes: record.attributes }));
  const close = (deadlineMs: number): Promise<void> => {
    for (const stop of publishers) stop();
    return server.close(deadlineMs);
  };
  return [{ ...server, close, memoryStatus: () => service?.space.memoryStatus() }];
}

function reportLimits({ logger }: ServiceContext, service: ReturnType<typeof serviceOf>): void {
  if (service === undefined) return;
  const { space, settings, options } = service;
  logger.info('limits', {
    memoryBytes: options.memory?.totalBytes,
    quotaBytes: space.quotaBytes,
    quotaSetBy: space.quotaBytes < settings.quotaBytes ? 'memory' : '--quota-backend-bytes',
    storeHeapBytes: space.heapLimitBytes,
    streams: settings.maxStreams,
    connections: settings.maxConnections,
  });
}

function packageVersion(): string {
  const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')) as { version: string };
  return version;
}

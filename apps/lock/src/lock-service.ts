import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { invariant } from '@quorate/interface';
import { prefixedGauge, processMemory, requestTimeoutOf } from '@quorate/server/internal';
import type { Counter, ServiceListener, MemberFlags, Metrics, ServiceContext, ServiceDefinition } from '@quorate/server/service';
import { createAuthenticator, type Authenticator } from './access/authenticator.ts';
import { lockClientGuard } from './access/native-guard.ts';
import { isAuthenticationOn } from './access/policy.ts';
import { lockBackup, restoreMarginFlag } from './backup/backup-definition.ts';
import { openHttpListener, type HttpListener } from './http/http-listener.ts';
import { hidesTree } from './http/tree-access.ts';
import { decodeLockReply, lockQueries } from './machine/lock-commands.ts';
import { lockStateMachine, type LockStateMachine } from './machine/lock-state-machine.ts';
import { seedTextHashes } from './machine/znodes/text-hash.ts';
import { memberLimits, type MemberLimits } from './memory/member-limits.ts';
import { guardMemory, type MemoryGuard } from './memory/memory-guard.ts';
import { zooCfgImporter } from './zoo-cfg/importer.ts';
import { treeVersion } from './machine/znodes/tree-commands.ts';
import { openZooKeeperListener, type ZooKeeperListener } from './zookeeper/sockets/zookeeper-listener.ts';
import { checkZooKeeperFlags, saslUsers, zooKeeperFlags, zooKeeperSettings } from './zookeeper/sockets/zookeeper-flags.ts';

const requestArrivesMs = 10_000;

/**
 * Defines the lock service: replicated locks and znodes behind an HTTP/JSON API and a ZooKeeper-compatible port. By default they
 * listen on `http://127.0.0.1:2281` and `zk://127.0.0.1:2181`.
 *
 * @example
 * ```ts
 * import { lockService } from '@quorate/lock';
 * import { runService } from '@quorate/server';
 *
 * process.exit(await runService(lockService()));
 * ```
 */
export function lockService(): ServiceDefinition {
  let machine: LockStateMachine | undefined;
  let listener: HttpListener | undefined;
  let guard: MemoryGuard | undefined;
  let running: ServiceContext | undefined;
  return {
    name: 'quorate-lock',
    version: packageVersion(),
    description: "A member of a replicated lock service that also speaks ZooKeeper's protocol.",
    defaults: {
      listenClientUrls: 'zk://127.0.0.1:2181',
      listenApiUrls: 'http://127.0.0.1:2281',
      listenPeerUrls: 'tcp://127.0.0.1:2888',
      clientSchemes: ['zk', 'zks'],
      // --super-digest alone is no login, because anonymous clients are admitted beside the administrator.
      login: {
        isRequired: (_, { extra }) => extra.get('require-sasl') === true,
        advice: 'Set --require-sasl and --sasl-users-file',
      },
    },
    extraFlags: [...zooKeeperFlags, restoreMarginFlag],
    backup: lockBackup,
    minVersionInForce: treeVersion,
    notifyFollowersFirst: true,
    importer: zooCfgImporter,
    checkFlags: checkZooKeeperFlags,
    largestRequestBytes: ({ extra }) => Number(extra.get('jute-maxbuffer')),
    // The limit is part of the replicated state, so that a refusal keeps its place among a session's requests.
    limitsOwnMemory: true,
    createStateMachine: ({ flags }) => {
      const reapMs = Number(flags.extra.get('container-check-interval'));
      seedTextHashes(randomInt(2 ** 32));
      const restoreMargin = Number(flags.extra.get(restoreMarginFlag.name));
      return (machine = withRestoreCallback(lockStateMachine({ reapMs, restoreMargin }), () => listener?.restored()));
    },
    createClientGuard: ({ flags }) => {
      const checksUsers = isAuthenticationOn(zooKeeperSettings(flags, 0));
      return (
        machine &&
        lockClientGuard({ authenticator: authenticatorOf(flags, machine), checksUsers, machine, running: () => running })
      );
    },
    openDoors: async (context) => {
      running = context;
      invariant(machine !== undefined, 'the state machine must be created before the listeners are opened');
      const requestTimeoutMs = requestTimeoutOf(context.flags);
      const limits = memberLimits(processMemory(), Number(context.flags.extra.get('jute-maxbuffer')));
      // Open the ZooKeeper port first, so that it already accepts clients when the HTTP API reports the member as ready.
      const zooKeeper = await openZooKeeperListener(context, machine, requestTimeoutMs, {
        limits: limits.zooKeeper,
        beforeLargeWrite: () => guard?.expectGrowth(),
      });
      listener = await openHttp(context, machine, { requestTimeoutMs, ...limits.http });
      context.logger.info('serving clients', { urls: [...listener.urls, ...zooKeeper.clientUrls].join(',') });
      measure(context.metrics, { machine, listener, zooKeeper });
      guard = guardMemory(context, machine, limits);
      return [listener, zooKeeper, guard];
    },
  };
}

function openHttp(
  context: ServiceContext,
  machine: LockStateMachine,
  bounds: MemberLimits['http'] & { readonly requestTimeoutMs: number },
): Promise<HttpListener & ServiceListener> {
  const { replica, host, flags, logger, metrics } = context;
  return openHttpListener({
    replica,
    machine,
    authenticator: isAuthenticationOn(zooKeeperSettings(flags, 0)) ? authenticatorOf(flags, machine) : undefined,
    hidesTree: hidesTree(flags),
    host,
    logger,
    ...bounds,
    electionTimeoutMs: flags.electionTimeoutMs,
    maxBodyBytes: Math.min(bounds.maxBodyBytes, flags.maxRequestBytes),
    requestArrivesMs,
    version: packageVersion(),
    listenUrls: flags.listenApiUrls,
    tls: flags.clientTls,
    hosts: flags.hostWhitelist,
    alwaysCheckHost: flags.alwaysCheckHost,
    hasLogin: () => flags.extra.get('require-sasl') === true,
    origins: flags.cors,
    observe: requestMetrics(metrics),
    health: () => context.health(),
    metrics: () => metrics.render(),
  });
}

function authenticatorOf(flags: MemberFlags, machine: LockStateMachine): Authenticator {
  const users = saslUsers(flags);
  return createAuthenticator(zooKeeperSettings(flags, 0), typeof users === 'object' ? users : new Map(), machine);
}

/** Wraps a state machine so that `restored` is called after a snapshot was installed. */
function withRestoreCallback(machine: LockStateMachine, restored: () => void): LockStateMachine {
  const restore = machine.restore.bind(machine);
  return Object.assign(machine, {
    restore: () => {
      const sink = restore();
      return {
        write: (chunk: Uint8Array) => sink.write(chunk),
        finish: () => {
          sink.finish();
          restored();
        },
      };
    },
  });
}

interface Measured {
  readonly machine: LockStateMachine;
  readonly listener: HttpListener;
  readonly zooKeeper: ZooKeeperListener;
}

function measure(metrics: Metrics, { machine, listener, zooKeeper }: Measured): void {
  metrics.collect(() => {
    const totals = decodeLockReply(machine.query(lockQueries.totals()));
    const { waits, observers } = listener.waiting();
    const { connections, requests, watches } = zooKeeper.load();
    const gauge = prefixedGauge('quorate_lock');
    const here = [
      gauge('waiting_requests', 'Requests that wait for locks at this member.', waits),
      gauge('observers', 'Observers of elections at this member.', observers),
      gauge('zookeeper_connections', "Connections of ZooKeeper's clients at this member.", connections),
      gauge('zookeeper_requests', 'Unanswered requests of ZooKeeper clients at this member.', requests),
      gauge('watches', 'Watches of ZooKeeper clients at this member.', watches),
      gauge('nodes', 'Znodes in the tree.', machine.tree.size),
      gauge('tree_bytes', 'The size of the znode tree, as counted against its limit.', machine.tree.bytes),
    ];
    if (totals.kind !== 'totals') return here;
    return [
      ...here,
      gauge('sessions', 'Sessions that are open.', totals.sessions),
      gauge('names', 'Names of locks in use.', totals.locks),
      gauge('claims', 'Requests that hold or wait for a lock.', totals.claims),
      gauge('newest_token', 'The token of the newest grant.', totals.token),
    ];
  });
}

/**
 * Counts responses by route and status. All unknown paths share one series, so that clients cannot inflate the label cardinality.
 */
function requestMetrics(metrics: Pick<Metrics, 'counter'>): (id: string, status: number) => void {
  const counters = new Map<string, Map<number, Counter>>();
  return (id, status) => {
    let byStatus = counters.get(id);
    if (byStatus === undefined) counters.set(id, (byStatus = new Map()));
    let counter = byStatus.get(status);
    if (counter === undefined) {
      const labels = { route: id, status: String(status) };
      counter = metrics.counter('quorate_lock_requests_total', 'HTTP requests answered.', labels);
      byStatus.set(status, counter);
    }
    counter.add(1);
  };
}

function packageVersion(): string {
  const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')) as { version: string };
  return version;
}

import { readFileSync } from 'node:fs';
import { invariant } from '@quorate/interface';
import type { ServiceContext, ServiceDefinition } from '@quorate/server/service';
import { descriptorCounts, requestTimeoutOf, watchCertificates } from '@quorate/server/internal';
import { startAgent, type Agent } from './agent/start-agent.ts';
import { DeadlineFile } from './checks/deadline-file.ts';
import { probe } from './checks/probe.ts';
import { openConsul } from './consul/open-consul.ts';
import { openDns } from './dns/open-dns.ts';
import { healthBackup } from './health-backup.ts';
import { imageVariables } from './image-variables.ts';
import { healthStateMachine, type HealthStateMachine } from './machine/health-state-machine.ts';
import { dialRedis } from './redis/dial-redis.ts';
import type { RunningMember } from './running-member.ts';
import { openSentinel, type SentinelListener } from './sentinel/open-sentinel.ts';
import { healthFlags, readSettings, type Settings } from './settings.ts';
import { healthSamples } from './status/health-samples.ts';

/** The listeners open after this time in any case, so that an operator can reach a member that cannot write. */
const maxVerifyMs = 5000;

/**
 * Defines the health-check service. By default it serves Consul's API on `http://127.0.0.1:8500`, DNS on port 8600, and Sentinel's
 * protocol on port 26379.
 *
 * @example
 * ```ts
 * import { healthService } from '@quorate/health';
 * import { runService } from '@quorate/server/service';
 *
 * process.exit(await runService(healthService()));
 * ```
 */
export function healthService(): ServiceDefinition {
  const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')) as { version: string };
  let settings: Settings | undefined;
  let machine: HealthStateMachine | undefined;
  let agent: Agent | undefined;
  let sentinel: SentinelListener | undefined;
  return {
    name: 'quorate-health',
    version,
    description: "A member of a health-check service with Consul's API and DNS, and Redis failover behind Sentinel's port.",
    defaults: {
      listenClientUrls: 'http://127.0.0.1:8500,dns://127.0.0.1:8600,redis://127.0.0.1:26379',
      listenPeerUrls: 'tcp://127.0.0.1:8300',
      clientSchemes: ['http', 'https', 'dns', 'redis', 'rediss'],
      readOnlySchemes: ['dns'],
      login: {
        isRequired: (scheme, flags) => readSettings(flags, []).access.requiresLogin(scheme === 'rediss' ? 'sentinel' : 'http'),
        advice: "Set --token-file for Consul's API, and requirepass in --sentinel-config for Sentinel's port",
      },
      // A native client could submit commands that no listener has validated or authorised.
      nativeClients: false,
    },
    extraFlags: healthFlags,
    importer: imageVariables,
    checkFlags: (flags, problems) => void (settings = readSettings(flags, problems)),
    backup: healthBackup,
    notifyFollowersFirst: true,
    createStateMachine: () => (machine = healthStateMachine()),
    notReadyReason: () => agent?.node.notReadyReason() ?? sentinel?.notReadyReason(),
    openDoors: async (context) => {
      invariant(machine !== undefined && settings !== undefined, 'the listeners are opened last');
      const running = runningMember(context, machine, { ...settings, version });
      agent = running.agent;
      await verifyIfAlone(running);
      sentinel = await openSentinel(running);
      context.metrics.collect(() => healthSamples(running.member.machine.state, running.agent));
      return [{ close: async () => running.agent.stop() }, await openConsul(running), await openDns(running), sentinel];
    },
  };
}

function runningMember(
  context: ServiceContext,
  machine: HealthStateMachine,
  settings: Settings & { readonly version: string },
): RunningMember {
  const { self, replica, host, logger, flags } = context;
  const member = {
    self,
    clientUrls: flags.advertiseClientUrls,
    requestTimeoutMs: requestTimeoutOf(flags),
    // Most open files are left to the clients. The fixed bound limits the memory of the probes.
    maxProbes: Math.min(8192, Math.floor((descriptorCounts()?.max || 4096) / 3)),
    machine,
    replica,
    host,
    logger,
  };
  const deadlines = flags.storage === 'file' ? new DeadlineFile(flags.dataDir, (text) => logger.warn(text)) : undefined;
  const tls = settings.redisTls?.((text) => logger.warn(text));
  watchCertificates(replica, 'redis', tls?.listCertificates);
  const agent = startAgent(member, probe, (address, onClose) => dialRedis(address, onClose, tls), deadlines);
  const stop = (): void => {
    agent.stop();
    deadlines?.close();
  };
  return { ...settings, context, member, agent: { ...agent, stop } };
}

/** Nobody marks a cluster's only member as failed while it is down, so its services are offered as soon as it listens. */
async function verifyIfAlone({ member: { replica, host }, agent }: RunningMember): Promise<void> {
  if (replica.status().config.members.length > 1) return;
  await new Promise<void>((resolve) => {
    const timer = host.at(host.monotonicMs() + maxVerifyMs, resolve);
    agent.checks.whenVerified(() => {
      timer.cancel();
      resolve();
    });
  });
}

import { readFileSync } from 'node:fs';
import { invariant } from '@quorate/interface';
import type { ServiceContext, ServiceDefinition, ServiceListener } from '@quorate/server/service';
import { Access } from './access/access.ts';
import { healthStateMachine, type HealthStateMachine } from './machine/health-state-machine.ts';
import type { RunningMember } from './running-member.ts';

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
  let machine: HealthStateMachine | undefined;
  return {
    name: 'quorate-health',
    version,
    description: "A member of a health-check service with Consul's API and DNS, and Redis failover behind Sentinel's port.",
    defaults: {
      listenClientUrls: 'http://127.0.0.1:8500,dns://127.0.0.1:8600,redis://127.0.0.1:26379',
      listenPeerUrls: 'tcp://127.0.0.1:8300',
      clientSchemes: ['http', 'https', 'dns', 'redis', 'rediss'],
    },
    extraFlags: [{ name: 'datacenter', kind: 'text', default: 'dc1', help: "the datacenter's name in Consul's API and in DNS" }],
    notifyFollowersFirst: true,
    createStateMachine: () => (machine = healthStateMachine()),
    openDoors: (context) => {
      invariant(machine !== undefined, 'the state machine is created before the listeners are opened');
      return openListeners(runningMember(context, machine, version));
    },
  };
}

function runningMember(context: ServiceContext, machine: HealthStateMachine, version: string): RunningMember {
  const { self, replica, host, logger, flags } = context;
  return {
    member: { self, clientUrls: flags.advertiseClientUrls, machine, replica, host, logger },
    context,
    access: new Access({ tokens: [], password: undefined, insecure: flags.insecure }),
    datacenter: String(flags.extra.get('datacenter')),
    version,
  };
}

async function openListeners(running: RunningMember): Promise<readonly ServiceListener[]> {
  const listeners: ServiceListener[] = [];
  void running;
  return listeners;
}

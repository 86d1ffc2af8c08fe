import type { Command, startAgent } from '@quorate/health/internal';
import type { MemberId } from '@quorate/interface';
import type { SimProcess } from '@quorate/simulator';
import { pick } from '../../workloads/pick.ts';
import type { HealthClient, RunningNode } from './client.ts';
import type { HealthState } from './health-machine.ts';
import type { Setting } from './setting.ts';

type Check = Command<'registerCheck'>['check'];
type Health = Check['status'] | 'silent';

const service = {
  id: 'web',
  name: 'web',
  tags: [],
  address: '',
  port: 80,
  meta: [],
  weights: { passing: 1, warning: 1 },
  enableTagOverride: false,
};
const common = { name: '', notes: '', serviceId: service.id, status: 'critical', deregisterAfterMs: 0 } as const;
const heartbeatMs = 300;

/** The checks of the service. */
export const serviceChecks: readonly Check[] = [
  { ...common, id: 'ttl', source: { kind: 'ttl', ttlMs: 1000 } },
  { ...common, id: 'tcp', source: { kind: 'tcp', host: 'localhost', port: service.port, intervalMs: 300, timeoutMs: 500 } },
];

/** An instance of a service on each member's machine. Its health changes during the fault phase, and two checks follow it. */
export class Services {
  private readonly setting: Setting;
  private readonly random: () => number;
  private readonly health = new Map<MemberId, Health>();

  constructor(setting: Setting) {
    this.setting = setting;
    this.random = setting.newRandom();
  }

  /** Changes the health of instances at random until the fault phase ends. */
  begin(): void {
    const { world, plan, cluster, later } = this.setting;
    later(this.random() * 1000, () => {
      if (world.time.nowMs >= plan.chaosMs) return;
      const health = pick(['passing', 'passing', 'warning', 'critical', 'silent'] as const, this.random());
      this.health.set(pick(cluster.members, this.random()).id, health);
      this.begin();
    });
  }

  /** Registers or deregisters the instance at some member. */
  act(client: HealthClient): void {
    client.moveOn();
    const { node, random } = client;
    if (random() < 0.15) return client.submit({ op: 'deregisterService', node, id: service.id });
    const deregisterAfterMs = random() < 0.2 ? 1500 : 0;
    const checks = serviceChecks.map((check) => ({ ...check, deregisterAfterMs }));
    client.submit({ op: 'registerService', node, service, checks, replaceChecks: false });
  }

  proberOf(member: MemberId, { host }: SimProcess): Parameters<typeof startAgent>[1] {
    return (_probe, done) => {
      const status = this.healthOf(member);
      if (status === 'silent') return () => undefined;
      const answer = host.at(host.monotonicMs() + this.random() * 50, () => done({ status, output: '' }));
      return () => answer.cancel();
    };
  }

  /** Sends the instance's heartbeats to its member for as long as this incarnation lives. */
  sendHeartbeats(node: RunningNode): void {
    const { process, member, agent } = node;
    const status = this.healthOf(member.self.id);
    if (status !== 'silent') agent.checks.report('ttl', { status, output: '' }, () => undefined);
    process.host.at(process.host.monotonicMs() + heartbeatMs, () => this.sendHeartbeats(node));
  }

  applied(command: Command): void {
    const { count } = this.setting;
    if (command.op === 'failNode') count('node failed');
    else if (command.op === 'removeNode') count('node of a former member removed');
    else if (command.op === 'reapService') count('critical service deregistered');
    else if (command.op === 'setCheckStatus' && command.output !== '')
      count(command.id === 'ttl' ? 'TTL of a check expired' : 'probe timed out');
  }

  /** After the faults have ended: returns a check that does not show the truth, or undefined if all do. */
  untruth({ catalog }: HealthState): string | undefined {
    const { cluster, nemesis } = this.setting;
    for (const member of cluster.members) {
      const name = `n${member.id}`;
      if (!cluster.present.includes(member) && catalog.node(name)) return `${name} is no member, but still a node`;
      const isAlive = !nemesis.supervisor.retired.has(member.id);
      if (catalog.isAlive(name) !== isAlive) return `serfHealth calls ${name} ${isAlive ? 'failed' : 'alive'}`;
      const health = this.healthOf(member.id);
      const status = health === 'silent' ? 'critical' : health;
      const wrong = catalog.checksOf(name, service.id).find((check) => check.status !== status);
      if (isAlive && wrong) return `check ${wrong.id} on ${name} is ${wrong.status}, but its service is ${health}`;
    }
    return undefined;
  }

  private healthOf(member: MemberId): Health {
    return this.health.get(member) ?? 'passing';
  }
}

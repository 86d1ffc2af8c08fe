import { startAgent } from '@quorate/health/internal';
import type { Command, HealthStateMachine } from '@quorate/health/internal';
import { encodeText } from '@quorate/interface';
import { healthUnderTest } from './health-under-test.ts';
import type { ServiceUnderTest } from '../../service-under-test.ts';
import { commandOf, hashedHealthMachine } from './health-machine.ts';
import { HealthWorkload } from './health-workload.ts';
import { baselinePlan } from '../../injected-bugs/baseline-plan.ts';
import { decorateMachine, withFastClock } from '../../injected-bugs/decorate-machine.ts';
import type { KnownBug } from '../../injected-bugs/injected-bug.ts';

/** The members suffer no faults in these runs, but the services and the Redis servers do. */
const common = {
  workload: 'health',
  plants: () => ({}),
  seconds: 6,
  change: (plan) => baselinePlan(plan, { workload: { clients: 3, operationsPerSecond: 40, keys: 3 } }),
} satisfies Partial<KnownBug>;

/** Returns the service with a state machine that passes each command to `around`, which may change it, or the state. */
function aroundCommands(
  around: (command: Command, apply: (command: Command) => void, state: HealthStateMachine['state']) => void,
): ServiceUnderTest {
  const stateMachine: ServiceUnderTest['stateMachine'] = () => {
    const machine = hashedHealthMachine();
    const apply = machine.apply.bind(machine);
    machine.apply = (bytes, stamp, out) =>
      around(commandOf(bytes), (command) => apply(encodeText(JSON.stringify(command)), stamp, out), machine.state);
    return machine;
  };
  return { ...healthUnderTest, stateMachine };
}

const stolenKey: KnownBug = {
  ...common,
  name: 'stolen-key',
  text: 'an acquire takes a key that another session holds',
  service: aroundCommands((command, apply, { keys, sessions }) => {
    const isAcquire = command.op === 'writeKey' && command.verb === 'lock' && sessions.table.get(command.session ?? '');
    const entry = isAcquire ? keys.get(command.key) : undefined;
    if (entry !== undefined) keys.table.set({ ...entry, session: undefined });
    apply(command);
  }),
};

const noLockDelay: KnownBug = {
  ...common,
  name: 'no-lock-delay',
  text: 'the keys of a session that has ended can be acquired at once',
  service: aroundCommands((command, apply) =>
    apply(command.op === 'createSession' ? { ...command, session: { ...command.session, lockDelayMs: 0 } } : command),
  ),
};

const singleTtl: KnownBug = {
  ...common,
  name: 'single-ttl',
  text: 'a session expires after its TTL, not after twice that time',
  plants: () => ({
    machine: (machine) => decorateMachine(machine, { duties: (tenure) => machine.duties?.(tenure && withFastClock(tenure, 2)) }),
  }),
};

const reusedEpoch: KnownBug = {
  ...common,
  name: 'reused-epoch',
  text: 'a switch names a new primary without raising the epoch',
  service: aroundCommands((command, apply, { redis }) => {
    apply(command);
    const group = command.op === 'switchPrimary' ? redis.get(command.name) : undefined;
    if (group !== undefined) redis.set({ ...group, epoch: 0 });
  }),
};

const endlessPlan: KnownBug = {
  ...common,
  name: 'endless-plan',
  text: 'a plan whose candidate has failed is never dropped',
  service: aroundCommands((command, apply) => apply(command.op === 'dropPlan' ? { ...command, revision: -1 } : command)),
};

const stuckCheck: KnownBug = {
  ...common,
  name: 'stuck-check',
  text: 'a check that has passed once never becomes critical again',
  service: aroundCommands((command, apply) =>
    apply(command.op === 'setCheckStatus' && command.status === 'critical' ? { ...command, registration: -1 } : command),
  ),
};

const promotingAgent: typeof startAgent = (member, prober, dial) => {
  const agent = startAgent(member, prober, dial);
  agent.redis.subscribe(({ channel, text }) => {
    const [kind, name = ''] = text.split(' ');
    const replica = member.machine.state.redis.get(name)?.replicas[0];
    if (channel !== '+sdown' || kind !== 'master' || replica === undefined) return;
    dial(replica, () => undefined).send(['REPLICAOF', 'NO', 'ONE'], () => undefined);
  });
  return agent;
};

const hastyPromotion: KnownBug = {
  ...common,
  name: 'hasty-promotion',
  text: 'a member that finds the primary down promotes a replica before a plan is committed',
  service: { ...healthUnderTest, workload: (scene) => new HealthWorkload(scene, promotingAgent) },
};

/** Returns the service with agents that get altered answers to `INFO`. */
function misreadingInfo(alter: (text: string) => string): ServiceUnderTest {
  const start: typeof startAgent = (member, prober, dial) =>
    startAgent(member, prober, (address, onClose) => {
      const connection = dial(address, onClose);
      return {
        send: (command, done) => connection.send(command, (reply) => done(typeof reply === 'string' ? alter(reply) : reply)),
        close: () => connection.close(),
      };
    });
  return { ...healthUnderTest, workload: (scene) => new HealthWorkload(scene, start) };
}

const needlessFailover: KnownBug = {
  ...common,
  name: 'needless-failover',
  text: 'a Redis primary that has restarted from its append-only file is taken for empty',
  service: misreadingInfo((text) => text.replace('aof_enabled:1', 'aof_enabled:0')),
};

const blindDemotion: KnownBug = {
  ...common,
  name: 'blind-demotion',
  text: 'a second Redis primary is demoted whatever it holds',
  service: misreadingInfo((text) => text.replaceAll(/^(master_replid|master_repl_offset):.*/gmu, '$1:0')),
};

/** Bugs of the health-check service. */
export const healthBugs: readonly KnownBug[] = [
  stolenKey,
  noLockDelay,
  singleTtl,
  reusedEpoch,
  hastyPromotion,
  needlessFailover,
  blindDemotion,
  endlessPlan,
  stuckCheck,
];

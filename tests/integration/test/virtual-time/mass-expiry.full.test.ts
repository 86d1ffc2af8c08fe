import { healthStateMachine, type Command } from '@quorate/health/internal';
import type { CoreKind, StateMachine, Tenure } from '@quorate/interface';
import { decodeLockReply, lockCommands, lockStateMachine } from '@quorate/lock/state-machine';
import { lockQueries } from '@quorate/lock/internal';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { testCluster } from '@quorate/testing';
import { zab } from '@quorate/zab';
import { assert, describe, expect, onTestFinished, test } from 'vitest';

const [abandoned, live, batch] = [4000, 10, 500];
const lifetimeMs = 4000;

type Execute = (command: Uint8Array) => Promise<Uint8Array>;

interface Service {
  /** Returns a state machine, and a function that counts its sessions and its locks. */
  create(): { machine: StateMachine; count(): number[] };
  readonly setup: readonly Uint8Array[];
  /** Opens a session that holds a lock, and returns the command that renews it. */
  open(execute: Execute, name: string): Promise<Uint8Array>;
}

const lock: Service = {
  create() {
    const machine = lockStateMachine();
    const count = (): number[] => {
      const totals = decodeLockReply(machine.query(lockQueries.totals()));
      assert(totals.kind === 'totals');
      return [totals.sessions, totals.locks];
    };
    return { machine, count };
  },
  setup: [],
  async open(execute, name) {
    const reply = decodeLockReply(await execute(lockCommands.openSession(lifetimeMs)));
    assert(reply.kind === 'session-opened');
    await execute(lockCommands.acquire({ session: reply.session, lock: name, request: 1, delayMs: 10 }));
    return lockCommands.keepAlive([reply.session]);
  },
};

const json = (command: Command): Uint8Array => Buffer.from(JSON.stringify(command));

const health: Service = {
  create() {
    const machine = healthStateMachine();
    return { machine, count: () => [machine.state.sessions.table.size, machine.state.keys.table.size] };
  },
  setup: [json({ op: 'announceNode', node: { name: 'n1', clusterId: 'c', memberId: 1, clientUrls: [], peerUrls: [] } })],
  async open(execute, id) {
    const settings = { name: '', node: 'n1', lockDelayMs: 10, ttl: '', ttlMs: lifetimeMs / 2, nodeChecks: [], serviceChecks: [] };
    await execute(json({ op: 'createSession', session: { ...settings, id, behavior: 'delete' } }));
    await execute(json({ op: 'writeKey', verb: 'lock', key: id, session: id }));
    return json({ op: 'renewSession', id });
  },
};

const keyOf = (command: Uint8Array): string => Buffer.from(command).toString('latin1');

/** Counts the tenures of all members, and the commands that their leader tasks have proposed and not yet applied. */
class LeaderTasks {
  tenures = 0;
  proposed = 0;
  mostInFlight = 0;

  observe(machine: StateMachine): StateMachine {
    const inFlight = new Set<string>();
    const [apply, duties] = [machine.apply.bind(machine), machine.duties?.bind(machine)];
    const counting = (tenure: Tenure): Tenure => ({
      number: tenure.number,
      now: () => tenure.now(),
      at: (atMs, run) => tenure.at(atMs, run),
      propose: (command) => {
        this.proposed += 1;
        this.mostInFlight = Math.max(this.mostInFlight, inFlight.add(keyOf(command)).size);
        tenure.propose(command);
      },
    });
    machine.duties = (tenure) => {
      this.tenures += Number(tenure !== undefined);
      duties?.(tenure && counting(tenure));
    };
    machine.apply = (command, ...rest) => {
      if (inFlight.size > 0) inFlight.delete(keyOf(command));
      return apply(command, ...rest);
    };
    return machine;
  }
}

describe.each(Object.entries({ lock, health }))('4,000 sessions of the %s service that expire together', (_, service) => {
  test.each(Object.entries({ raft, multiPaxos, zab }))(
    'all end, and disturb neither clients nor the leader: %s',
    async (__, core) => {
      const tasks = new LeaderTasks();
      const counters = new Map<string, () => number[]>();
      const cluster = await testCluster({
        core: core() as unknown as CoreKind<never>,
        stateMachine: ({ name }) => {
          const created = service.create();
          counters.set(name, () => created.count());
          return tasks.observe(created.machine);
        },
      });
      onTestFinished(() => cluster.close());
      const first = await cluster.leader();
      const open = (count: number, prefix: string) =>
        Promise.all(
          Array.from({ length: count }, (___, i) => service.open((command) => first.execute(command), `${prefix}/${i}`)),
        );
      for (const command of service.setup) await first.execute(command);
      for (let i = 0; i < abandoned; i += batch) await open(batch, `abandoned${i}`);
      const renewals = await open(live, 'live');

      // A new leader restarts all timeouts together.
      await cluster.restart(first);
      const leader = await cluster.leader();
      const startMs = cluster.now();
      const members = Object.values(cluster.members);
      expect(counters.get(leader.name)?.()).toEqual([abandoned + live, abandoned + live]);
      await cluster.advance(lifetimeMs / 2);
      const renew = () => Promise.all(members.flatMap((member) => renewals.map((command) => member.execute(command))));
      await renew();
      await cluster.until(() => tasks.proposed > 0);

      // While the followers are paused, nothing commits, and so only the limit holds the expiries back.
      for (const member of members) if (member !== leader) cluster.pause(member, 350);
      await cluster.advance(300);
      const counts = (): number[] => [...counters.values()].flatMap((count) => count());
      while (counts().some((count) => count > live)) {
        const sentMs = cluster.now();
        await renew();
        expect(cluster.now() - sentMs).toBeLessThan(200);
        expect(cluster.now() - startMs).toBeLessThan(lifetimeMs + 2000);
        await cluster.advance(20);
      }
      expect(new Set(counts())).toEqual(new Set([live]));
      expect(tasks.mostInFlight).toBeGreaterThanOrEqual(256);
      expect(tasks.mostInFlight).toBeLessThanOrEqual(512);
      expect(tasks.tenures).toBe(2);
      expect(await cluster.leader()).toBe(leader);
    },
  );
});

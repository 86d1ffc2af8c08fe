import { describe, expect, test } from 'vitest';
import type { CoreKind, Disk, Host, StateMachine, Transport } from '../../../../packages/interface/src/index.ts';
import { defineState, openMember } from '../../../../packages/member/src/index.ts';
import type { ShardNode } from '../../../../packages/shards/src/index.ts';
import { VirtualNodes } from '../../../../packages/simulator/src/internal.ts';
import { fileSharedStorage, fileStorage } from '../../../../packages/storage-file/src/index.ts';
import { protocols } from '../../../support/node-cluster.ts';
import { start as startNode } from '../../../support/shard-cluster.ts';
import { countBuffers } from './count-work.ts';

// What a write costs three processes, counted in virtual time where they meet the operating system. A change that raises a count makes
// writes slower on every machine. tests/support/processes/bench/write-path.bench.mjs measures the time. The
// simulated disk completes its syncs later, as the thread pool does, which takes a further turn each.

const founders = ['n1', 'n2', 'n3'];
const rounds = 20;
const nothing = new Uint8Array(0);
const stateMachine: StateMachine = {
  name: 'empty',
  version: 1,
  apply: (_command, _stamp, out) => out.reply(nothing),
  query: () => nothing,
  snapshot: () => ({ next: () => undefined, close() {} }),
  restore: () => ({ write() {}, finish() {} }),
};

type Counts = Record<'messages' | 'socketWrites' | 'syncs' | 'turns', number>;
type Parts = { name: string; members: Record<string, string>; host: Host; core: CoreKind<unknown>; transport: Transport };
type Files = { disk: Disk; host: Host; directory: string };

/** A transport writes to each socket that has frames when it is flushed. */
function count(transport: Transport, counts: Counts): Transport {
  const links = new Set();
  const [send, flush] = [transport.send.bind(transport), transport.flush.bind(transport)];
  transport.send = (link, ...rest) => (counts.messages++, links.add(link), send(link, ...rest));
  transport.flush = () => ((counts.socketWrites += links.size), links.clear(), flush());
  return transport;
}

async function start<Process>(core: () => CoreKind<unknown>, open: (parts: Parts, files: Files) => Promise<Process>) {
  const counts: Counts = { messages: 0, socketWrites: 0, syncs: 0, turns: 0 };
  const cluster = new VirtualNodes<Process>({
    seed: 1,
    founders,
    open({ name, members, transport }, boot) {
      const host: Host = { ...boot.host, endOfTurn: (run) => (counts.turns++, boot.host.endOfTurn(run)) };
      const disk: Disk = { ...boot.disk, sync: (file, done) => (counts.syncs++, boot.disk.sync(file, done)) };
      const files = { disk, host, directory: '/data', segmentBytes: 8 * 2 ** 20 };
      return open({ name, members, host, core: core(), transport: count(transport, counts) }, files);
    },
  });
  const processes = await cluster.run(Promise.all(founders.map((name) => cluster.open(name))));
  /** Each round begins its writes in one turn. The heartbeats during the rounds count too. */
  async function perRound(write: (i: number) => Promise<unknown>, together: number) {
    const round = () => Promise.all(Array.from({ length: together }, (_, i) => write(i)));
    // The first rounds measure the state's growth, which limits their batches.
    for (let i = 0; i < 5; i++) await cluster.run(round());
    for (const name of Object.keys(counts)) Object.assign(counts, { [name]: 0 });
    for (let i = 0; i < rounds; i++) await cluster.run(round());
    return Object.fromEntries(Object.entries(counts).map(([name, total]) => [name, total / rounds]));
  }
  return { cluster, processes, perRound };
}

/** The lower bound shows that the counter works, and asks for a new figure after a gain. */
function expectCounts(measured: Record<string, number>, expected: Record<string, number>) {
  for (const [name, figure] of Object.entries(expected)) {
    expect.soft(measured[name], name).toBeLessThanOrEqual(figure * 1.1);
    expect.soft(measured[name], name).toBeGreaterThanOrEqual(figure * 0.8);
  }
}

describe.each(protocols)('%s', (_, core) => {
  test('a command creates few buffers, and drains the cores a few times', async () => {
    let drains = 0;
    const kind = core();
    const create: typeof kind.create = (...given) => {
      const created = kind.create(...given);
      const drain = created.drain.bind(created);
      return Object.assign(created, { drain: (now: number) => (drains++, drain(now)) });
    };
    const { cluster, processes } = await start(
      () => ({ ...kind, create }),
      (options, files) =>
        openMember({ ...options, stateMachine: { ...stateMachine }, onEvent() {}, storage: fileStorage(files) }),
    );
    await cluster.until(() => processes.some((member) => member.status().settled));
    const leader = processes.find((member) => member.status().settled) ?? expect.unreachable();
    const work = async () => {
      for (let i = 0; i < rounds; i++) await cluster.run(leader.execute(nothing));
    };
    await cluster.advance(5000);
    await work();
    drains = 0;
    const buffers = await countBuffers(work);
    expectCounts({ buffers: buffers / rounds, drains: drains / rounds }, { buffers: 49, drains: 13 });
  });

  test('a member takes as many messages, socket writes, syncs and turns for 64 commands as for one', async () => {
    const { cluster, processes, perRound } = await start(core, (options, files) =>
      openMember({ ...options, stateMachine: { ...stateMachine }, onEvent() {}, storage: fileStorage(files) }),
    );
    await cluster.until(() => processes.some((member) => member.status().settled));
    const leader = processes.find((member) => member.status().settled) ?? expect.unreachable();
    const follower = processes.find((member) => member !== leader) ?? expect.unreachable();
    for (const together of [1, 64]) {
      expectCounts(await perRound(() => leader.execute(nothing), together), {
        messages: 6,
        socketWrites: 6,
        syncs: 3,
        turns: 11,
      });
      expectCounts(await perRound(() => follower.execute(nothing), together), {
        messages: 7,
        socketWrites: 7,
        syncs: 3,
        turns: 11,
      });
    }
    // A caller that sends its next command at once saves the socket writes of the commit notices, which travel with that command.
    const inSequence = (left: number, done: (error: unknown) => void): void =>
      leader.submit(nothing, Number.MAX_SAFE_INTEGER, (error) =>
        error || left === 1 ? done(error) : inSequence(left - 1, done),
      );
    const ten = await perRound(() => new Promise((done) => inSequence(10, done)), 1);
    expectCounts(ten, { messages: 60, socketWrites: 42, syncs: 30, turns: 102 });
  });

  test('64 mutations take about as many as one, and one creates few buffers', async () => {
    const initial: { tries: Record<string, number> } = { tries: {} };
    const state = defineState({
      name: 'jobs',
      initial,
      mutations: { attempt: ({ tries }, { key }: { key: string }) => (tries[key] = (tries[key] ?? 0) + 1) },
    });
    const { cluster, processes, perRound } = await start(core, (options, files) =>
      openMember({ ...options, state, onEvent() {}, storage: fileStorage(files) }),
    );
    await cluster.until(() => processes.some((member) => member.status().settled));
    const leader = processes.find((member) => member.status().settled) ?? expect.unreachable();
    const follower = processes.find((member) => member !== leader) ?? expect.unreachable();
    const attemptAt = (member: typeof leader) => (i: number) => member.execute({ type: 'attempt', key: `k${i}` });
    await cluster.advance(5000);
    for (const [member, together, messages, socketWrites] of [
      [leader, 1, 6.2, 6.2],
      [follower, 1, 7.2, 7.2],
      [leader, 64, 7.5, 6.5],
      [follower, 64, 8.8, 7.5],
    ] as const)
      expectCounts(await perRound(attemptAt(member), together), { messages, socketWrites, syncs: 3, turns: 11.5 });
    const buffers = await countBuffers(async () => {
      for (let i = 0; i < rounds; i++) await cluster.run(attemptAt(leader)(i));
    });
    expectCounts({ buffers: buffers / rounds }, { buffers: 60 });
  });

  test('a node takes about as many for 64 writes into a space as for one', async () => {
    const records = { account: { apply: (balance = 0, amount: number) => ({ record: balance + amount }) } };
    const { cluster, processes, perRound } = await start(core, (options, files) =>
      startNode({ ...options, records, storage: fileSharedStorage(files) }).then(({ node }) => node),
    );
    const create = (node: unknown) => (node as ShardNode<typeof records>).createSpace('accounts', { records: 'account' });
    const spaces = await cluster.run(Promise.all(processes.map((node) => create(node))));
    await cluster.advance(5000);
    await cluster.run(Promise.all(spaces.map((space) => space.execute('first', 1))));
    const leader = spaces.find((space) => space.ledRanges().length > 0) ?? expect.unreachable();
    for (const together of [1, 64])
      expectCounts(await perRound((i) => leader.execute(`k${i}`, 1), together), {
        // Each link adds an empty fragment per 16 KiB, and a receipt per 64 KiB.
        messages: together === 1 ? 6 : 6.7,
        socketWrites: 6,
        syncs: 3,
        turns: 11,
      });
  });
});

import { describe, expect, test } from 'vitest';
import { openMember } from '../../../../packages/member/src/index.ts';
import { VirtualNodes } from '../../../../packages/simulator/src/internal.ts';
import { fileSharedStorage, fileStorage } from '../../../../packages/storage-file/src/index.ts';
import { protocols } from '../../../support/node-cluster.ts';
import { start as startNode } from '../../../support/shard-cluster.ts';

// What a write costs three processes, counted in virtual time where they meet the operating system. A change that raises a count makes
// writes slower on every machine. tests/support/processes/bench/write-path.bench.mjs measures the time. The
// simulated disk completes its syncs later, as the thread pool does, which takes a further turn each.

const founders = ['n1', 'n2', 'n3'];
const rounds = 20;
const nothing = new Uint8Array(0);
const stateMachine = {
  name: 'empty',
  version: 1,
  apply: (_command, _stamp, out) => out.reply(nothing),
  query: () => nothing,
  snapshot: () => ({ next() {}, close() {} }),
  restore: () => ({ write() {}, finish() {} }),
};

/** A transport writes to each socket that has frames when it is flushed. */
function counted(transport, counts) {
  const links = new Set();
  const send = (link, ...rest) => (counts.messages++, links.add(link), transport.send(link, ...rest));
  const flush = () => ((counts.socketWrites += links.size), links.clear(), transport.flush());
  const own = (name) => (typeof transport[name] === 'function' ? transport[name].bind(transport) : transport[name]);
  return new Proxy(transport, { get: (_, name) => ({ send, flush })[name] ?? own(name) });
}

async function start(core, open) {
  const counts = { messages: 0, socketWrites: 0, syncs: 0, turns: 0 };
  const cluster = new VirtualNodes<any>({
    seed: 1,
    founders,
    open({ name, members, transport }, boot) {
      const { monotonicMs, wallMs, random, at, crc32, endOfTurn } = boot.host;
      const host = { monotonicMs, wallMs, random, at, crc32, endOfTurn: (run) => (counts.turns++, endOfTurn(run)) };
      const disk = { ...boot.disk, sync: (file, done) => (counts.syncs++, boot.disk.sync(file, done)) };
      const files = { disk, host, directory: '/data', segmentBytes: 8 * 2 ** 20 };
      return open({ name, members, host, core: core(), transport: counted(transport, counts), onEvent() {} }, files);
    },
  });
  const processes = await cluster.run(Promise.all(founders.map((name) => cluster.open(name))));
  /** Each round begins its writes in one turn. The heartbeats during the rounds count too. */
  async function perRound(write: (i: number) => Promise<unknown>, together: number) {
    const round = () => Promise.all(Array.from({ length: together }, (_, i) => write(i)));
    // The first rounds measure the state's growth, which limits their batches.
    for (let i = 0; i < 5; i++) await cluster.run(round());
    const before = { ...counts };
    for (let i = 0; i < rounds; i++) await cluster.run(round());
    return Object.fromEntries(Object.entries(counts).map(([name, count]) => [name, (count - before[name]) / rounds]));
  }
  return { cluster, processes, perRound };
}

/** The lower bound shows that the counter works, and asks for a new figure after a gain. */
function expectCounts(measured, expected) {
  for (const [name, count] of Object.entries<number>(expected)) {
    expect.soft(measured[name], name).toBeLessThanOrEqual(count * 1.1);
    expect.soft(measured[name], name).toBeGreaterThanOrEqual(count * 0.8);
  }
}

describe.each(protocols)('%s', (_, core) => {
  test('a member takes as many messages, socket writes, syncs and turns for 64 commands as for one', async () => {
    const { cluster, processes, perRound } = await start(core, (options, files) =>
      openMember({ ...options, stateMachine, storage: fileStorage(files) }),
    );
    await cluster.until(() => processes.some((member) => member.status().settled));
    const leader = processes.find((member) => member.status().settled);
    const follower = processes.find((member) => member !== leader);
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
    const inSequence = (left: number, done) =>
      leader.submit(nothing, Number.MAX_SAFE_INTEGER, (error) =>
        error || left === 1 ? done(error) : inSequence(left - 1, done),
      );
    const ten = await perRound(() => new Promise((done) => inSequence(10, done)), 1);
    expectCounts(ten, { messages: 60, socketWrites: 42, syncs: 30, turns: 102 });
  });

  test('a node takes as many for 64 writes into a space as for one', async () => {
    const records = { account: { apply: (balance = 0, amount: number) => ({ record: balance + amount }) } };
    const { cluster, processes, perRound } = await start(core, (options, files) =>
      startNode({ ...options, records, storage: fileSharedStorage(files) }).then(({ node }) => node),
    );
    const create = (node) => node.createSpace('accounts', { records: 'account' });
    const spaces = await cluster.run(Promise.all(processes.map((node) => create(node))));
    await cluster.advance(5000);
    await cluster.run(spaces[0].execute('first', 1));
    const leader = spaces.find((space) => space.ledRanges().length > 0);
    for (const together of [1, 64])
      expectCounts(await perRound((i) => leader.execute(`k${i}`, 1), together), {
        messages: 6,
        socketWrites: 6,
        syncs: 3,
        turns: 11,
      });
  });
});

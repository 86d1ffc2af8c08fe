// A program that embeds a member or a node of any release. `GET /?inFlight=N&count=N` makes so many writes in this process.
// With `&retry`, a write that fails is repeated.
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

const { checkout, kind, port, tunesHeap, stateStyle, ...options } = JSON.parse(process.argv[2]);
const { defineState, openMember, openNode, tuneHeap } = await import(
  pathToFileURL(join(checkout, 'packages/server/dist/index.js')).href
);
if (tunesHeap) tuneHeap();

const open = {
  async member() {
    const [nothing, command] = [new Uint8Array(0), Uint8Array.from({ length: 256 }, (_, i) => i * 131)];
    const stateMachine = {
      name: 'empty',
      version: 1,
      apply: (_command, _stamp, out) => out.reply(nothing),
      query: () => nothing,
      snapshot: () => ({ next() {}, close() {} }),
      restore: () => ({ write() {}, finish() {} }),
    };
    const member = await openMember({ ...options, snapshotCount: 100_000, stateMachine });
    return { isCaller: () => member.status().ready, write: () => member.execute(command) };
  },

  /** A write changes one of 100 000 records, which the first write creates. */
  async records() {
    const [count, batch] = [100_000, 5000];
    const functions = {
      fill(state, { from }) {
        for (let id = from; id < from + batch; id++) state.records[`r${id}`] = { id, owner: 'ann', writes: 0 };
      },
      change: (state, { id }) => ++state.records[`r${id}`].writes,
    };
    const state = defineState({ name: 'records', initial: { records: {} }, [stateStyle]: functions });
    const member = await openMember({ ...options, state });
    const fill = async () => {
      for (let from = 0; from < count; from += batch) await member.execute({ type: 'fill', from });
    };
    let [filled, writes] = [undefined, 0];
    return {
      isCaller: () => member.status().ready,
      async write() {
        await (filled ??= fill());
        return member.execute({ type: 'change', id: (writes++ * 7919) % count });
      },
    };
  },

  /** Each caller has a group, which the first node creates. */
  async groups() {
    const counter = { name: 'counter', initial: { total: 0 }, apply: (state) => ++state.total };
    const node = await openNode({ ...options, region: options.name, machines: { counter } });
    const groups = [];
    let created = Promise.resolve();
    const create = (caller) =>
      (created = created.then(() => node.createGroup(`g${caller}`, { machine: 'counter', placement: { survive: 'region' } })));
    return {
      isCaller: () => options.name === 'n1',
      write: async (caller) => (await (groups[caller] ??= create(caller))).execute({}),
    };
  },

  async space() {
    const counted = { apply: (old, text) => ({ record: { writes: (old?.writes ?? 0) + 1, text }, reply: true }) };
    const node = await openNode({ ...options, records: { counted } });
    const space = await node.createSpace('records', { records: 'counted' });
    const text = 'x'.repeat(256);
    // No two callers share a key, so nothing conflicts.
    return { isCaller: () => true, write: (caller, call) => space.execute(`${options.name}-${caller}-${call % 100}`, text) };
  },
};

const { isCaller, write } = await open[kind]();
let calls = 0;

const writeUntilDone = (caller, call) => write(caller, call).catch(() => sleep(5).then(() => writeUntilDone(caller, call)));

async function load(inFlight, count, send) {
  let left = count;
  const keepWriting = async (_, caller) => {
    for (let call = calls; left-- > 0; call++) await send(caller, call);
  };
  await Promise.all(Array.from({ length: inFlight }, keepWriting));
  calls += Math.ceil(count / inFlight);
}

createServer(({ url }, response) => {
  const query = new URL(url, 'http://localhost').searchParams;
  if (!query.has('count')) return void response.end(String(isCaller()));
  return void load(Number(query.get('inFlight')), Number(query.get('count')), query.has('retry') ? writeUntilDone : write).then(
    () => response.end(),
    (error) => response.writeHead(500).end(String(error)),
  );
}).listen(port, '127.0.0.1');

// A program that embeds a member of any checkout. `GET /run/NAME` uses one feature in this process, with 16 calls in flight.
import { createServer } from 'node:http';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const { checkout, port, records, clientUrls, options } = JSON.parse(process.argv[2]);
const { connect, defineState, openMember } = await import(pathToFileURL(join(checkout, 'packages/server/dist/index.js')).href);

const shop = defineState({
  name: 'shop',
  initial: { orders: {}, queue: [], count: 0 },
  mutations: {
    fill(state, { from, to }) {
      for (let i = from; i < to; i++) {
        state.orders[`o${i}`] = { id: i, total: i % 100, note: 'twenty characters...' };
        state.queue.push(`job ${i}`);
      }
    },
    update: (state, { i }) => ++state.orders[`o${i}`].total,
    deleteAndAdd(state, { i }) {
      delete state.orders[`o${i}`];
      state.orders[`o${i}`] = { id: i, total: 0, note: '' };
    },
    pushAndShift(state, { i }) {
      state.queue.push(`job ${i}`);
      return state.queue.shift();
    },
    announce(state, { i }, _stamp, out) {
      out.emit({ i, count: ++state.count });
    },
  },
  queries: { order: (state, { i }) => state.orders[`o${i}`] },
});
const member = await openMember({ ...options, state: shop, clientUrl: clientUrls[options.name] });
let connected;
const client = () => (connected ??= connect(Object.values(clientUrls).join(), { state: shop }));
const patient = { timeoutMs: 60_000 };

async function repeat(count, call, callers = 16) {
  let done = 0;
  const keepCalling = async () => {
    while (done < count) await call((done++ * 7919) % records);
  };
  await Promise.all(Array.from({ length: callers }, keepCalling));
}

const execute = (type, count, at = member) => repeat(count, (i) => at.execute({ type, i }, patient));
const query = (count, at = member) => repeat(count, (i) => at.read({ type: 'order', i }));

async function beside200(subscribe, work) {
  const stop = new AbortController();
  const listen = (_, i) =>
    Array.fromAsync(subscribe(i, { signal: stop.signal }), () => 0).catch((error) => {
      if (!stop.signal.aborted) throw error;
    });
  await Promise.all([...Array.from({ length: 200 }, listen), work().finally(() => stop.abort())]);
}

async function besideSnapshots(work) {
  const done = new AbortController();
  const keepTakingSnapshots = async () => {
    while (!done.signal.aborted) await member.execute({ type: 'update', i: 0 }, patient).then(() => member.snapshot());
  };
  await Promise.all([keepTakingSnapshots(), work().finally(() => done.abort())]);
}

const order = (i) => ({ type: 'order', i });
const features = {
  leader: {
    async fill() {
      for (let from = 0; from < records; from += 2000) await member.execute({ type: 'fill', from, to: from + 2000 }, patient);
    },
    'update-cold': () => execute('update', 20_000),
    update: () => execute('update', 20_000),
    'update-during-snapshots': () => besideSnapshots(() => execute('update', 20_000)),
    'update-one-caller': () => repeat(2000, (i) => member.execute({ type: 'update', i }), 1),
    'update-with-an-id': () =>
      repeat(10_000, (i) => member.execute({ type: 'update', i }, { id: crypto.randomUUID(), ...patient })),
    'delete-and-add': () => execute('deleteAndAdd', 10_000),
    'push-and-shift': () => execute('pushAndShift', 10_000),
    query: () => query(30_000),
    selector: () => repeat(30_000, (i) => member.read((state) => state.orders[`o${i}`])),
  },
  follower: {
    'update-at-a-follower': () => execute('update', 10_000),
    'update-from-a-client': () => execute('update', 10_000, client()),
    'query-at-a-follower': () => query(30_000),
    'query-from-a-client': () => query(20_000, client()),
    'update-with-200-watches': () =>
      beside200(
        (i, until) => member.watch(order(i), until),
        () => execute('update', 5000),
      ),
    'update-with-200-watches-of-a-client': () =>
      beside200(
        (i, until) => client().watch(order(i), until),
        () => execute('update', 5000),
      ),
    'event-to-200-listeners': () =>
      beside200(
        (_, until) => member.events(until),
        () => execute('announce', 3000),
      ),
    'event-to-200-listeners-of-a-client': () =>
      beside200(
        (_, until) => client().events(until),
        () => execute('announce', 3000),
      ),
  },
};

async function answer([, path, name]) {
  if (path === 'leads') return member.status().ready;
  if (path === 'features')
    return Object.entries(features).flatMap(([at, all]) => Object.keys(all).map((key) => ({ name: key, at })));
  if (path === 'run') await (features.leader[name] ?? features.follower[name])();
  return true;
}

createServer(({ url }, response) => {
  answer(url.split('/')).then(
    (body) => response.end(JSON.stringify(body)),
    (error) => response.writeHead(500).end(String(error)),
  );
}).listen(port, '127.0.0.1');

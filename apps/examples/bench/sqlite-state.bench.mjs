// Measures three members with a state in SQLite, each in a process: writes per second through a native client, their CPU time, and how long
// a checkpoint blocks the event loop. Each write inserts a row of 200 bytes under a random key.
// Run after a build: node apps/examples/bench/sqlite-state.bench.mjs [--seconds 10] [--writers 128] [--rows 200000]
// With --dates, it compares the CPU time of functions for dates over 100,000 rows with that of plain SQLite instead.
import { fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { parseArgs } from 'node:util';
import { freePorts } from '@quorate/processes';
import { connect, openMember } from '@quorate/server';
import Sqlite from 'better-sqlite3';
import { restrictFunctions } from '../sqlite-state/src/functions.mjs';
import { sqliteClient, sqliteState } from '../sqlite-state/src/state.mjs';

const flag = (value) => ({ type: 'string', default: value });
const { values } = parseArgs({
  options: { seconds: flag('10'), writers: flag('128'), rows: flag('200000'), member: flag(''), dates: { type: 'boolean' } },
});
const value = 'x'.repeat(200);
const rows = {
  name: 'rows',
  migrations: [(sql) => sql.run('CREATE TABLE rows (key TEXT PRIMARY KEY, value TEXT)')],
  commands: {
    put: (sql, row) => sql.run('INSERT INTO rows VALUES (?, ?)', row.key, row.value),
    load: (sql, keys) => sql.run('INSERT INTO rows SELECT value, ? FROM json_each(?)', value, JSON.stringify(keys)),
  },
  queries: {},
};
const cpuMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000;
const quantile = (samples, share) => samples.toSorted((a, b) => a - b)[Math.ceil(samples.length * share) - 1]?.toFixed(1) ?? '-';
const spread = (samples) => `p50 ${quantile(samples, 0.5)}, p99 ${quantile(samples, 0.99)} ms`;

/** Runs a member, and answers each message with what it has measured since the last one. */
async function serve({ folder, ...options }) {
  const stateMachine = sqliteState(rows, { directory: join(folder, 'state') });
  const { durable } = stateMachine;
  const checkpoint = durable.checkpoint.bind(durable);
  const pauses = [];
  durable.checkpoint = (head, done) => {
    const [wall, cpu] = [performance.now(), cpuMs()];
    checkpoint(head, done);
    pauses.push({ wall: performance.now() - wall, cpu: cpuMs() - cpu });
  };
  await openMember({ ...options, directory: join(folder, 'log'), stateMachine });
  const delay = monitorEventLoopDelay({ resolution: 1 });
  delay.enable();
  process.on('disconnect', () => process.exit());
  process.on('message', () => {
    process.send({ pauses: pauses.splice(0), cpuMs: cpuMs(), delayMs: delay.percentile(99) / 1e6 });
    delay.reset();
  });
  process.send('open');
}

async function measure(children, client) {
  const timeout = { timeoutMs: 60_000 };
  const report = () => Promise.all(children.map(async (child) => child.send('report') && (await once(child, 'message'))[0]));
  for (let loaded = 0; loaded < Number(values.rows); loaded += 2000)
    await client.execute(
      'load',
      Array.from({ length: 2000 }, () => randomUUID()),
      timeout,
    );
  const before = await report();
  const startMs = performance.now();
  let writes = 0;
  const write = async () => {
    for (; performance.now() - startMs < values.seconds * 1000; writes++)
      await client.execute('put', { key: randomUUID(), value }, timeout);
  };
  await Promise.all(Array.from({ length: Number(values.writers) }, write));
  const rate = (writes / (performance.now() - startMs)) * 1000;
  const after = await report();
  const pauses = after.flatMap((one) => one.pauses);
  const costs = after.map((one, i) => (((one.cpuMs - before[i].cpuMs) * 1000) / writes).toFixed(0));
  console.log(`${rate.toFixed(0)} writes per second; CPU time of the members: ${costs.join(', ')} µs per write`);
  console.log(`${pauses.length} checkpoints blocked for ${spread(pauses.map(({ wall }) => wall))}`);
  console.log(`CPU time of the process meanwhile: ${spread(pauses.map(({ cpu }) => cpu))}`);
  console.log(`Event loop delay of the members, p99: ${after.map(({ delayMs }) => delayMs.toFixed(1)).join(', ')} ms`);
}

function compareDates() {
  const [plain, restricted] = [new Sqlite(':memory:'), new Sqlite(':memory:')];
  restrictFunctions(restricted, () => undefined);
  for (const connection of [plain, restricted])
    connection.exec(`CREATE TABLE t AS WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 100000)
      SELECT 1600000000 + i * 997 AS seconds, datetime(1600000000 + i * 997, 'unixepoch') AS at FROM n`);
  for (const call of ['date(at)', "date(seconds, 'unixepoch')", "strftime('%Y-%m', at)", 'datetime(at)', "date(at, '+1 day')"]) {
    const [base, own] = [plain, restricted].map((connection) => {
      const samples = Array.from({ length: 9 }, () => {
        const before = cpuMs();
        connection.prepare(`SELECT ${call}, count(*) FROM t GROUP BY 1`).all();
        return cpuMs() - before;
      });
      return quantile(samples, 0.5);
    });
    console.log(`GROUP BY ${call}: ${own} ms, ${(own / base).toFixed(1)} times plain SQLite`);
  }
}

if (values.dates) compareDates();
else if (values.member === '') {
  const root = mkdtempSync(join(tmpdir(), 'quorate-sqlite-'));
  const urls = (await freePorts(6)).map((port) => `tcp://127.0.0.1:${port}`);
  const members = { n1: urls[0], n2: urls[1], n3: urls[2] };
  const children = Object.keys(members).map((name, i) =>
    fork(new URL(import.meta.url), [
      '--member',
      JSON.stringify({ name, members, clientUrl: urls[i + 3], folder: join(root, name) }),
    ]),
  );
  const exits = children.map((child) => once(child, 'exit'));
  const client = connect(urls.slice(3), { bytes: true });
  try {
    const measured = Promise.all(children.map((child) => once(child, 'message'))).then(() =>
      measure(children, sqliteClient(rows, client)),
    );
    await Promise.race([measured, Promise.race(exits).then(() => Promise.reject(new Error('a member has exited')))]);
  } finally {
    await client.close();
    for (const child of children) child.kill('SIGKILL');
    await Promise.all(exits);
    rmSync(root, { recursive: true });
  }
} else await serve(JSON.parse(values.member));

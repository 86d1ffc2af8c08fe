// Measures the memory that a real member needs per byte of its quota. It gives the member a container memory limit and fills it
// until puts fail. It then kills and restarts it, deletes all keys, compacts, disarms the alarm and fills it again. Needs Linux.
// Usage: node apps/kv/bench/memory.bench.mjs [--memory-mib 512] [--heap-mib 256] [--input NAME]. Prints one line of JSON per input.
import { setTimeout as sleep } from 'node:timers/promises';
import {
  createCluster,
  main,
  mebibytesOf,
  readFlags,
  scope,
  serviceProgram,
  until,
} from '../../../tests/support/processes/bench/harness.mjs';

const base64 = (data) => Buffer.from(data).toString('base64');
const puts = (count, fields) => ({ success: Array.from({ length: count }, (_, i) => ({ requestPut: fields(i) })) });
const large = base64(Buffer.alloc(1_000_000));
const medium = base64(Buffer.alloc(4096));
const inputs = {
  'tiny-keys': (n) => puts(128, (i) => ({ key: base64(`${n}/${i}`) })),
  'tiny-versions': () => puts(128, (i) => ({ key: base64(`${i}`) })),
  'long-keys': (n) => puts(100, (i) => ({ key: base64(`${n}/${i}`.padStart(4096)) })),
  'large-values': (n) => puts(1, () => ({ key: base64(`${n}`), value: large })),
  // Every other record is overwritten, so that a compaction leaves as many holes as possible without triggering defragmentation.
  gaps: (n) => puts(100, (i) => ({ key: base64(i % 2 === 0 && i > 0 ? `${i}` : `${n}/${i}`), value: medium })),
};

const {
  'memory-mib': memoryMib,
  'heap-mib': heapMib,
  input,
} = readFlags({ 'memory-mib': 512, 'heap-mib': 0, input: Object.keys(inputs) }, { mayBeZero: ['heap-mib'] });

async function measure(own, name) {
  const nodeFlags = [
    `--max-old-space-size=${heapMib || memoryMib / 2}`,
    `--import=data:text/javascript,process.constrainedMemory=()=>${memoryMib * 2 ** 20}`,
  ];
  const [member] = (await own(() => createCluster(serviceProgram('kv'), { size: 1, nodeFlags }))).members;
  const peakMib = () => Math.round(mebibytesOf(member.process.pid, 'VmHWM'));
  const call = async (path, body) => {
    const answer = await (await fetch(`${member.url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) })).json();
    return /timed out|too many requests/u.test(answer.message ?? '') ? sleep(100).then(() => call(path, body)) : answer;
  };
  let count = 0;
  const write = async () => {
    while ((await call('kv/txn', inputs[name](count++))).message === undefined);
  };
  const fill = () => Promise.all([write(), write(), write(), write()]);
  const clean = async () => {
    await call('kv/compaction', { revision: (await call('kv/range', { key: 'AA==' })).header.revision, physical: true });
    for (const alarm of (await call('maintenance/alarm', {})).alarms ?? [])
      await call('maintenance/alarm', { ...alarm, action: 2 });
  };
  await member.serve();
  await fill();
  for (let round = 0; round < 3; round++) await clean().then(fill);
  const { dbSize, dbSizeQuota } = await call('maintenance/status', {});
  const fillMib = peakMib();
  await member.end('SIGKILL');
  // A member whose alarm is raised does not become healthy.
  member.start();
  await until('the member answers', () => call('maintenance/status', {}).catch(() => false));
  await call('kv/range', { key: 'AA==' });
  const restartMib = peakMib();
  const { deleted } = await call('kv/deleterange', { key: 'AA==', range_end: 'AA==' });
  await clean();
  const deleteMib = peakMib();
  const before = count;
  await fill();
  const [sizeMib, quotaMib] = [dbSize, dbSizeQuota].map((bytes) => Math.round(bytes / 2 ** 20));
  const sizes = { memoryMib, quotaMib, sizeMib, deleted, refills: count - before };
  return { name, ...sizes, fillMib, restartMib, deleteMib, againMib: peakMib() };
}

await main(async () => {
  for (const name of input) console.log(JSON.stringify(await scope((own) => measure(own, name))));
});

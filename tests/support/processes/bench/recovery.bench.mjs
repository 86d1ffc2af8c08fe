// Measures how fast members of the store replay a journal, write a snapshot, restore it at a restart, and catch up by it, beside the speed of
// the disk. Each member is a process with files. Needs about three times the size in memory, and three times on the disk.
// Usage: node tests/support/processes/bench/recovery.bench.mjs [--mebibytes 1024] [--value-bytes 1024]
import { fork, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { nodeHost } from '@quorate/server';
import { createCluster, main, readFlags } from './harness.mjs';

const { mebibytes, 'value-bytes': valueBytes } = readFlags(
  { mebibytes: 1024, 'value-bytes': 1024 },
  { mayBeZero: ['value-bytes'] },
);
const keys = Math.ceil((mebibytes * 2 ** 20) / (256 + valueBytes));
const program = fileURLToPath(new URL('recovery-member.mjs', import.meta.url));

/** Starts a member process, and returns a function that makes it run one step. */
async function start(own) {
  // Let the heap grow as a service does (see `giveHeapHeadroom` in @quorate/server).
  const child = fork(program, { execArgv: ['--heap-growing-percent=600'] });
  const ended = once(child, 'exit');
  await own(() => ({ close: () => (child.kill('SIGKILL'), ended) }));
  return async (step, given) => {
    child.send({ step, ...given });
    const [answer] = await Promise.race([once(child, 'message'), ended]);
    if (typeof answer?.seconds !== 'number') throw new Error(`the member exited during the step ${step}`);
    if (step === 'close') await ended;
    return answer;
  };
}

function report(name, { storeBytes, seconds, cpuSeconds }) {
  const cpu = cpuSeconds === undefined ? '' : `${cpuSeconds.toFixed(2).padStart(7)} s of processor time`;
  console.log(
    `${name.padEnd(34)}${(storeBytes / 1e6 / seconds).toFixed(0).padStart(6)} MB/s${seconds.toFixed(2).padStart(7)} s${cpu}`,
  );
}

function timed(run) {
  const fromMs = performance.now();
  run();
  return (performance.now() - fromMs) / 1000;
}

function dropFromCache({ directory }) {
  for (const name of readdirSync(directory, { recursive: true })) {
    const path = join(directory, name);
    if (statSync(path).isFile()) spawnSync('dd', [`if=${path}`, 'iflag=nocache', 'count=0']);
  }
}

function reportDisk({ directory }) {
  const name = readdirSync(directory, { recursive: true }).find((each) => each.endsWith('.snapshot'));
  const path = join(directory, name);
  const storeBytes = statSync(path).size;
  let status;
  const direct = timed(() => ({ status } = spawnSync('dd', [`if=${path}`, 'of=/dev/null', 'bs=1M', 'iflag=direct'])));
  if (status === 0) report('read from the disk', { storeBytes, seconds: direct });
  else console.log('read from the disk: not measured, because dd cannot bypass the page cache here');
  const file = openSync(path, 'r');
  const { crc32 } = nodeHost();
  const kept = [];
  // Use shared buffers, as the store does, because ordinary ones would trigger garbage collections.
  const loaded = timed(() => {
    for (let offset = 0; offset < storeBytes; offset += 2 ** 20) {
      const bytes = new Uint8Array(new SharedArrayBuffer(2 ** 20));
      readSync(file, bytes);
      kept.push({ bytes, checksum: crc32(bytes, 0) });
    }
  });
  closeSync(file);
  report('read, checked and kept in memory', { storeBytes, seconds: loaded });
}

await main(async (own) => {
  const { members } = await own(() => createCluster({ program }, { size: 2 }));
  const [n1, n2] = members.map(({ peerUrl }) => peerUrl);
  const first = { name: 'n1', directory: members[0].plan.directory, members: { n1 }, snapshotCount: 1000 };
  let member = await start(own);
  const options = { ...first, limits: { snapshotGrowthBytes: 2 ** 40 } };
  await member('open', { options });
  const filled = await member('fill', { keys, valueBytes });
  report(`${keys} puts`, filled);
  await member('close');

  member = await start(own);
  report('replay that applies nothing', { ...(await member('open', { options, isIdle: true })), storeBytes: filled.storeBytes });
  await member('close');
  dropFromCache(first);

  member = await start(own);
  report('restart: replay of the journal', await member('open', { options: first }));
  report('writing a snapshot', await member('snapshot'));
  await member('close');

  member = await start(own);
  report('restart: restore of a snapshot', await member('open', { options: first }));
  const before = await member('add', { name: 'n2', url: n2 });
  const joiner = await start(own);
  await joiner('open', { options: { name: 'n2', directory: members[1].plan.directory, members: { n1, n2 }, existing: true } });
  const caught = await joiner('catchUp', before);
  if (caught.counters.snapshotsReceived === 0)
    throw new Error('the new member caught up from the log, without a snapshot: raise --mebibytes');
  report('catch-up of a new member', caught);
  await joiner('close');
  await member('close');
  reportDisk(first);
});

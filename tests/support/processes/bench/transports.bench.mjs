// Compares the commits per second of three real processes with files and one native client, over TLS and over TCP. The two alternate
// in random order, so that other load on the machine affects both. Only the ratio is meaningful.
// Usage: node tests/support/processes/bench/transports.bench.mjs [--pairs 20] [--bytes 256] [--in-flight 64] [--seconds 1]
import { fileURLToPath } from 'node:url';
import { createClient } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { createAuthority } from '@quorate/processes';
import { nodeHost } from '@quorate/server';
import { tcpTransport } from '@quorate/transport-tcp';
import { compare, costOf, createCluster, main, median, readFlags, until } from './harness.mjs';

const flags = readFlags({ pairs: 20, bytes: 256, 'in-flight': 64, seconds: 1 });
const program = fileURLToPath(new URL('commit-member.mjs', import.meta.url));
const command = new Uint8Array(flags.bytes).fill(9);
const host = nodeHost();
const urlOf = (port) => `tcp://127.0.0.1:${port}`;

async function start(own, isSecure) {
  const commandOf = (all, { name, directory, nativePort }) => {
    const members = Object.fromEntries(all.members.map((member) => [member.name, urlOf(member.peerPort)]));
    return [process.execPath, program, JSON.stringify({ name, members, directory, native: urlOf(nativePort), tls })];
  };
  const cluster = await own(() => createCluster({ program, listeners: ['native'], command: commandOf }));
  const tls = isSecure ? createAuthority(cluster.directory, 'bench')('all') : undefined;
  for (const child of cluster.members.map((member) => member.start()))
    await until('a member is open', () => {
      if (child.hasEnded()) throw new Error(child.lastWords());
      return /^open$/mu.test(child.lastWords());
    });
  const endpoints = cluster.plan.members.map(({ nativePort }) => urlOf(nativePort));
  const transport = tcpTransport({ listen: [], tls });
  return { ...cluster, client: await own(() => createClient({ endpoints, transport, host, codec: runtimeCodec })) };
}

/** Keeps commands in flight until the time is over. Resolves with their latencies. */
function drive(client) {
  const times = [];
  const endMs = performance.now() + 1000 * flags.seconds;
  return new Promise((resolve, reject) => {
    let open = flags['in-flight'];
    const submit = () => {
      const startMs = performance.now();
      client.submit(command, host.monotonicMs() + 20_000, (error) => {
        if (error !== undefined) return reject(error);
        const nowMs = performance.now();
        times.push(nowMs - startMs);
        if (nowMs < endMs) submit();
        else if (--open === 0) resolve(times);
      });
    };
    for (let i = 0; i < flags['in-flight']; i++) submit();
  });
}

async function measure(cluster) {
  const { result: times, seconds, cpuUs } = await costOf(cluster, () => drive(cluster.client));
  return { 'per second': times.length / seconds, 'median ms': median(times), 'CPU µs of three members': cpuUs / times.length };
}

await main(async (own) => {
  const clusters = { tls: await start(own, true), tcp: await start(own, false) };
  const title = `commits of ${flags.bytes} B, ${flags['in-flight']} in flight`;
  await compare(title, clusters, measure, { rounds: flags.pairs, warmUpRounds: 4 });
});

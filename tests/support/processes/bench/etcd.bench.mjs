// Compares a large store with etcd's: memory, ranges and restarts of three members with files and default flags each. Memory needs Linux.
// Usage: node tests/support/processes/bench/etcd.bench.mjs --etcd PATH [--protocol raft] [--rounds 3] [--keys 1000000]
//   [--sync-delay 2ms]
import { execFileSync } from 'node:child_process';
import { startStore } from './etcd/cluster.mjs';
import { keys } from './etcd/keys.mjs';
import { delaySyncs, main, protocols, readFlags, serviceProgram } from './harness.mjs';

const flags = readFlags(
  { etcd: 'etcd', protocol: 'raft', rounds: 3, keys: 1_000_000, 'sync-delay': '0ms' },
  { choices: { protocol: protocols } },
);
await delaySyncs(flags['sync-delay']);
console.log(execFileSync(flags.etcd, ['--version'], { encoding: 'utf8' }).split('\n')[0]);

await main(async (own) => {
  const words = [process.execPath, serviceProgram('kv').program, '--protocol', flags.protocol];
  const Quorate = await startStore(own, { system: 'Quorate', words, peerScheme: 'tcp' });
  const etcd = await startStore(own, { system: 'etcd', words: [flags.etcd], peerScheme: 'http' });
  await keys({ Quorate, etcd }, flags.keys, flags.rounds);
});

import { setTimeout as sleep } from 'node:timers/promises';
import { connectZooKeeper } from '@quorate/lock';
import { mebibytesOf } from '../harness.mjs';
import { data, must } from './writes.mjs';

const nodesEach = 10;
/** The number of concurrent connection attempts. More would overflow ZooKeeper's listen backlog. */
const connecting = 40;
const restMs = 10_000;

/** Measures resident memory with sessions spread over the members, each with znodes of 100 bytes and one watch. */
export async function memory(cluster, sessions) {
  const links = [];
  let next = 0;
  const open = async () => {
    for (let position = next++; position < sessions; position = next++) {
      const link = await connectZooKeeper({ port: cluster.ports[position % 3] });
      links.push(link);
      const paths = Array.from({ length: nodesEach }, (_, node) =>
        node === 0 ? `/client-${position}` : `/client-${position}/node-${node}`,
      );
      await Promise.all(paths.map((path) => must(link, { op: 'create', path, data })));
      await must(link, { op: 'getData', path: paths[0], watch: true });
    }
  };
  await Promise.all(Array.from({ length: connecting }, open));
  await sleep(restMs);
  const sizes = cluster.pids().map((pid) => mebibytesOf(pid));
  await Promise.all(links.map((link) => must(link, { op: 'ping' })));
  for (const link of links) link.drop();
  return { 'MiB of a member': sizes.reduce((sum, size) => sum + size) / sizes.length };
}

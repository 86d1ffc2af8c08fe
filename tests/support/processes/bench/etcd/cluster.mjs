import { connectEtcd } from '@quorate/processes';
import { createCluster, until } from '../harness.mjs';
import { timeoutMs } from './client.mjs';

const read = { serializable: false, timeoutMs };

/** Starts three members of etcd or of the store. Both take the same flags, so the same code starts and measures them. */
export async function startStore(own, { system, words, peerScheme }) {
  const peerUrl = ({ peerPort }) => `${peerScheme}://127.0.0.1:${peerPort}`;
  const command = ({ members }, plan) => {
    const url = `http://127.0.0.1:${plan.clientPort}`;
    const flags = {
      name: plan.name,
      'data-dir': plan.directory,
      'listen-client-urls': url,
      'advertise-client-urls': url,
      'listen-peer-urls': peerUrl(plan),
      'initial-advertise-peer-urls': peerUrl(plan),
      'initial-cluster': members.map((member) => `${member.name}=${peerUrl(member)}`).join(','),
    };
    return [...words, ...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, value])];
  };
  const cluster = await own(() => createCluster({ program: '', command }));
  for (const member of cluster.members) Object.assign(member, { system, connection: await own(() => connectEtcd(member.url)) });
  await Promise.all(cluster.members.map((member) => launch(member, 'any')));
  return cluster;
}

/** Starts a member, and resolves with the value of `key` as soon as it serves a linearizable read. */
export async function launch(member, key) {
  const child = member.start();
  let answer;
  const isServed = async () => {
    if (child.hasEnded()) throw new Error(`${member.name} has exited: ${child.lastWords()}`);
    [answer] = await Promise.allSettled([member.connection.get(key, read)]);
    return answer.status === 'fulfilled';
  };
  await until(`${member.name} answers`, isServed, 20);
  return answer.value;
}

/** Returns the members with the leader first, after each has applied all committed entries. */
export async function leaderFirst({ members }) {
  const ordered = [];
  for (const member of members) {
    await member.connection.get('any', read);
    const { leader, memberId } = await member.connection.status(timeoutMs);
    if (leader === memberId) ordered.unshift(member);
    else ordered.push(member);
  }
  return ordered;
}

import { rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { connectEtcd, createCluster } from '@quorate/processes';
import { timeoutMs } from './client.mjs';
import { cpuUsOf, mebibytesOf } from '../process-usage.mjs';

const pollMs = 20;

/** Three members of etcd or of the store. Both take the same flags, so the same code starts and measures them. */
export class Cluster {
  members = [];
  #system;
  #command;
  #peerScheme;
  #cluster;
  #remove = () => {
    for (const { child } of this.members) child.kill('SIGKILL');
    rmSync(this.#cluster.directory, { recursive: true, force: true, maxRetries: 3 });
  };

  constructor(system, command, peerScheme) {
    this.#system = system;
    this.#command = command;
    this.#peerScheme = peerScheme;
  }

  async start() {
    this.#cluster = await createCluster({ program: '', command: (cluster, plan) => this.#commandOf(cluster, plan) });
    process.once('exit', this.#remove);
    this.members = this.#cluster.members.map((member) =>
      Object.assign(member, { system: this.#system, connection: connectEtcd(member.url) }),
    );
    await Promise.all(this.members.map((member) => this.launch(member, 'any')));
  }

  #commandOf({ members }, plan) {
    const url = `http://127.0.0.1:${plan.clientPort}`;
    const peer = ({ peerPort }) => `${this.#peerScheme}://127.0.0.1:${peerPort}`;
    const flags = {
      name: plan.name,
      'data-dir': plan.directory,
      'listen-client-urls': url,
      'advertise-client-urls': url,
      'listen-peer-urls': peer(plan),
      'initial-advertise-peer-urls': peer(plan),
      'initial-cluster': members.map((member) => `${member.name}=${peer(member)}`).join(','),
    };
    return [...this.#command, ...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, value])];
  }

  /** Starts a member, and resolves with the value of `key` as soon as it serves a linearizable read. */
  async launch(member, key) {
    member.child = member.start();
    for (const deadlineMs = performance.now() + timeoutMs; ; await pause(pollMs)) {
      try {
        return await member.connection.get(key, { serializable: false, timeoutMs });
      } catch (cause) {
        if (member.child.hasEnded() || performance.now() > deadlineMs)
          throw new Error(`${member.name} does not answer: ${member.child.lastWords()}`, { cause });
      }
    }
  }

  async stop(member, signal) {
    member.connection.close();
    await member.end(signal);
  }

  /** Returns the members with the leader first, after each has applied all committed entries. */
  async leaderFirst() {
    const ordered = [];
    for (const member of this.members) {
      await member.connection.get('any', { serializable: false, timeoutMs });
      const { leader, memberId } = await member.connection.status(timeoutMs);
      if (leader === memberId) ordered.unshift(member);
      else ordered.push(member);
    }
    return ordered;
  }

  pids() {
    return this.members.map(({ child }) => child.pid);
  }

  /** Runs `work`, and returns its duration and the CPU time that all members used meanwhile. */
  async cost(work) {
    const cpuUs = () => this.pids().reduce((sum, pid) => sum + cpuUsOf(pid), 0);
    const [startMs, startUs] = [performance.now(), cpuUs()];
    await work();
    return { seconds: (performance.now() - startMs) / 1000, cpuUs: cpuUs() - startUs };
  }

  async close() {
    await Promise.all(this.members.map((member) => this.stop(member, 'SIGKILL')));
    process.off('exit', this.#remove);
    await this.#cluster?.close();
  }
}

/** A member's resident memory: `VmRSS` is all of it, `RssAnon` leaves out mapped files, such as etcd's database. */
export function residentMiB({ child }, field = 'VmRSS') {
  return mebibytesOf(child.pid, field);
}

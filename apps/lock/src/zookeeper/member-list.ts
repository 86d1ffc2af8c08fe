import { decodeText } from '@quorate/interface';
import type { Config, MemberId } from '@quorate/interface';
import type { Done, ReplicaStatus } from '@quorate/replica';
import { specialPaths } from '../machine/nodes/node-path.ts';
import { treeCommands } from '../machine/nodes/tree-commands.ts';
import type { Desk } from './desk.ts';

/**
 * The numbers by which ZooKeeper's tools call the members: the digits at the end of their names, as in `n1` or `locks-0`. Where those do
 * not tell all members apart, their ids.
 */
export function serverNumbers({ members }: Config): ReadonlyMap<MemberId, number> {
  const numbers = members.map(({ name }) => Number(/\d{1,9}$/u.exec(name)?.[0] ?? Number.NaN));
  const areDistinct = !numbers.includes(Number.NaN) && new Set(numbers).size === numbers.length;
  return new Map(members.map(({ id }, place) => [id, areDistinct ? (numbers[place] ?? id) : id]));
}

/**
 * The members as `/zookeeper/config` lists them. Elections have no port of their own, so theirs is 0: ZooKeeper's parser, which Curator
 * uses, refuses the same port twice. Addresses for clients are left out: no member knows those of the others, and Curator would replace
 * its own by them.
 */
export function memberListText(config: Config): string {
  const numbers = serverNumbers(config);
  const lines = config.members.map(({ id, peerUrls: [url = ''] }) => {
    const address = url.replace(/^\w+:\/\//u, '');
    const role = config.voters.includes(id) ? 'participant' : 'observer';
    return `server.${numbers.get(id) ?? id}=${address}:0:${role}`;
  });
  return [...lines.toSorted(), `version=${config.id.toString(16)}`].join('\n');
}

function configIdOf(listed: string): number {
  return Number.parseInt(/^version=([\da-f]+)$/mu.exec(listed)?.[1] ?? '-1', 16);
}

/** Keeps `/zookeeper/config` in step with the members. It is written through the log, so that its Stat and watches are like any other's. */
export class MemberList {
  private readonly desk: Desk;
  private isUnderWay = false;
  /** What was last found to need no write. */
  private settled: { readonly config: Config; readonly version: number; readonly leads: boolean } | undefined;

  constructor(desk: Desk) {
    this.desk = desk;
  }

  /** Writes the list where it is outdated. A member that lags must not undo a change, so only the leader replaces a higher version. */
  publish({ config, settled: leads }: ReplicaStatus = this.desk.options.replica.status()): void {
    const { version = 0, data } = this.desk.tree.get(specialPaths.config) ?? {};
    const { settled } = this;
    if (this.isUnderWay || (settled?.config === config && settled.version === version && settled.leads === leads)) return;
    const listed = (data && decodeText(data)) ?? '';
    if (listed === memberListText(config) || (configIdOf(listed) >= config.id && !leads)) {
      this.settled = { config, version, leads };
      return;
    }
    this.isUnderWay = true;
    // The next look finds out whether it was written.
    this.write(config, () => (this.isUnderWay = false));
  }

  /** Calls back once the list shows this configuration or a newer one, or the log fails. A write can lose to one of an older list. */
  catchUp(config: Config, done: () => void): void {
    const { data } = this.desk.tree.get(specialPaths.config) ?? {};
    if (configIdOf((data && decodeText(data)) ?? '') >= config.id) done();
    else this.write(config, (error) => (error === undefined ? this.catchUp(config, done) : done()));
  }

  private write(config: Config, done: Done): void {
    const { desk } = this;
    const { version = 0 } = desk.tree.get(specialPaths.config) ?? {};
    desk.options.replica.submit(treeCommands.listMembers(version, memberListText(config)), desk.deadlineMs, done, true);
  }
}

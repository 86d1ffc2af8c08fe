import { decodeText } from '@quorate/interface';
import type { Config, MemberId, MemberInfo } from '@quorate/interface';
import type { Done, ReplicaStatus } from '@quorate/replica';
import { specialPaths } from '../../machine/znodes/znode-path.ts';
import { treeCommands } from '../../machine/znodes/tree-commands.ts';
import type { ServerNumber } from '../../machine/server-numbers.ts';
import { recoveryVersion, version3Commands } from '../../machine/version-3.ts';
import type { ZnodeTree } from '../../machine/znodes/znode-tree.ts';
import type { ZooKeeperServerOptions } from '../server-options.ts';
import { assignServerNumbers, derivedServerNumbers, maxServerNumber, successorOf } from './server-numbering.ts';

/** The part of the server that the member list uses. */
interface MemberListContext {
  readonly options: Pick<ZooKeeperServerOptions, 'replica' | 'machine'>;
  readonly tree: ZnodeTree;
  readonly deadlineMs: number;
}

function addressOf({ peerUrls: [url = ''] }: MemberInfo): string {
  return url.replace(/^\w+:\/\//u, '');
}

function configIdOf(listed: string): number {
  return Number.parseInt(/^version=([\da-f]+)$/mu.exec(listed)?.[1] ?? '-1', 16);
}

/**
 * Keeps `/zookeeper/config` in sync with the cluster membership. It is written through the log, so its Stat and watches behave
 * like those of any other znode.
 */
export class MemberList {
  private readonly server: MemberListContext;
  private isInFlight = false;
  /** The inputs of the last check that found the znode up to date, so that the check can be skipped while they stay the same. */
  private settled:
    | { readonly config: Config; readonly version: number; readonly leads: boolean; readonly versionInForce: number }
    | undefined;

  constructor(server: MemberListContext) {
    this.server = server;
  }

  /** Returns the server number of each member: the N of `server.N`. */
  numbers(config: Config): ReadonlyMap<MemberId, number> {
    return new Map(this.entries(config).map(({ member, number }) => [member, number]));
  }

  /**
   * Formats the member list for `/zookeeper/config`. The election port is 0, because there is none and ZooKeeper's parser (which
   * Curator uses) rejects the same port twice. Client addresses are omitted: members do not know each other's, and Curator would
   * replace its connect string with them.
   */
  text(config: Config): string {
    const numbers = this.numbers(config);
    const lines = config.members.flatMap((info) => {
      // A number may be listed only once.
      if (this.storesNumbers && successorOf(config, info) !== undefined) return [];
      const { id } = info;
      const role = config.voters.includes(id) ? 'participant' : 'observer';
      return `server.${numbers.get(id) ?? id}=${addressOf(info)}:0:${role}`;
    });
    return [...lines.toSorted(), `version=${config.id.toString(16)}`].join('\n');
  }

  /**
   * Proposes a new member list if the stored one is outdated. Only the leader may overwrite a list with a higher config id, so
   * that a lagging member cannot undo a change.
   */
  publish({ config, settled: leads, machine: { versionInForce } }: ReplicaStatus = this.server.options.replica.status()): void {
    const { version = 0, data } = this.server.tree.get(specialPaths.config) ?? {};
    const { settled } = this;
    const isSettled = settled?.config === config && settled.version === version && settled.leads === leads;
    if (this.isInFlight || (isSettled && settled.versionInForce === versionInForce)) return;
    const listed = (data && decodeText(data)) ?? '';
    const lacksNumbers = this.storesNumbers && this.server.options.machine.serverNumbers?.length === 0;
    if ((listed === this.text(config) && !lacksNumbers) || (configIdOf(listed) >= config.id && !leads)) {
      this.settled = { config, version, leads, versionInForce };
      return;
    }
    this.isInFlight = true;
    // Errors are ignored: the next call checks again whether the list was written.
    this.write(config, () => (this.isInFlight = false));
  }

  /**
   * Calls `done` once the stored list shows this configuration or a newer one, or a proposal fails. It retries, because a
   * concurrent write of an older list can win the version check.
   */
  catchUp(config: Config, done: () => void): void {
    const { data } = this.server.tree.get(specialPaths.config) ?? {};
    if (configIdOf((data && decodeText(data)) ?? '') >= config.id) done();
    else this.write(config, (error) => (error === undefined ? this.catchUp(config, done) : done()));
  }

  private get storesNumbers(): boolean {
    return this.server.options.replica.status().machine.versionInForce >= recoveryVersion;
  }

  private entries(config: Config): readonly ServerNumber[] {
    return this.storesNumbers
      ? assignServerNumbers(config, this.server.options.machine.serverNumbers ?? [], (info) => this.listedNumber(info))
      : derivedServerNumbers(config);
  }

  private listedNumber(info: MemberInfo): number | undefined {
    const { data } = this.server.tree.get(specialPaths.config) ?? {};
    const line = (data && decodeText(data))?.split('\n').find((one) => one.includes(`=${addressOf(info)}:0:`));
    const number = Number(/^server\.(\d+)=/u.exec(line ?? '')?.[1]);
    // Before version 3, the list may show member ids.
    return number <= maxServerNumber ? number : undefined;
  }

  private write(config: Config, done: Done): void {
    const { server } = this;
    const { version = 0 } = server.tree.get(specialPaths.config) ?? {};
    const text = this.text(config);
    const command = this.storesNumbers
      ? version3Commands.numberServers(version, text, this.entries(config))
      : treeCommands.listMembers(version, text);
    server.options.replica.submit(command, server.deadlineMs, done, true);
  }
}

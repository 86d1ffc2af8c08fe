import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readTextFile } from '@quorate/server/service';
import type { Setting } from './read-settings.ts';
import type { Translation } from './translation.ts';

/**
 * A parsed line `server.N=HOST:PORT:PORT[:ROLE][;[HOST:]PORT]`. The second port, which ZooKeeper uses for elections, is ignored.
 */
export interface Server {
  readonly setting: Setting;
  readonly name: string;
  readonly addresses: readonly Address[];
  readonly isObserver: boolean;
  readonly client: Partial<Address> | undefined;
}

/** A host and port. An IPv6 host includes its brackets. */
export interface Address {
  readonly host: string;
  readonly port: string;
}

/** The servers that zoo.cfg lists, and this member's entry among them. Without `server.N` lines the member runs standalone. */
export interface Ensemble {
  readonly own: Server | undefined;
  readonly servers: readonly Server[];
}

const hostPattern = String.raw`\[[^\]]+\]|[^\s:;|[\]]+`;
const peerAddress = new RegExp(String.raw`^(${hostPattern}):(\d+)(?::\d+)?(?::(participant|observer))?$`, 'iu');
const clientAddress = new RegExp(String.raw`^(?:(${hostPattern}):)?(\d+)$`, 'u');
const peerUrl = ({ host, port }: Address): string => `tcp://${host}:${port}`;

/** Turns the `server.N` lines and `myid` into the flags for the members. Server N is called `nN`. */
export function translateServers(translation: Translation, dataDir: Setting | undefined): Ensemble {
  const keys = [...translation.left.keys()].filter((key) => key.startsWith('server.'));
  const servers = keys.flatMap((key) => serverOf(translation, key) ?? []);
  const listensOnAll = translation.takeIfOn('quorumListenOnAllIPs');
  // With --initial-cluster an image names the member after its host, and the numbers of zoo.cfg mean nothing in that list.
  const given = translation.flag('initial-cluster') === undefined ? translation.flag('name') : translation.flagOrDefault('name');
  const name = given ?? nameByMyid(translation, dataDir, keys.length > 0);
  const own = servers.find((server) => server.name === name);
  if (own === undefined) {
    if (name !== undefined && servers.length > 0 && servers.length === keys.length) {
      const listed = servers.map((server) => `${server.setting.key} (${server.name})`).join(', ');
      translation.fail(
        `this member is ${name}, but the listed servers are ${listed}. Correct myid or --name, or add a server.N line for it.`,
      );
    }
    return { own, servers };
  }
  const listening = own.addresses.map((address) => peerUrl(listensOnAll ? { ...address, host: '0.0.0.0' } : address));
  translation.set('listen-peer-urls', own.setting, [...new Set(listening)].join());
  if (translation.flag('listen-peer-urls') === undefined || translation.flag('initial-cluster') === undefined)
    translation.set('initial-advertise-peer-urls', own.setting, own.addresses.map(peerUrl).join());
  if (translation.flag('initial-cluster') === undefined) translateCluster(translation, own, servers);
  return { own, servers };
}

function translateCluster(translation: Translation, own: Server, servers: readonly Server[]): void {
  const members = servers.filter((server) => !server.isObserver || server === own);
  // The cluster id is derived from the addresses of the initial members, so every member's file must spell them the same way.
  const wildcard = servers.find(({ addresses }) => addresses.some(({ host }) => host === '0.0.0.0' || host === '[::]'));
  if (wildcard !== undefined)
    translation.refuse(
      wildcard.setting,
      'has a wildcard address, which other members cannot connect to. Use the host name or IP address at which they reach it, and add quorumListenOnAllIPs=true',
    );
  const parts = members.flatMap(({ name, addresses }) => addresses.map((address) => `${name}=${peerUrl(address)}`));
  translation.set(
    'initial-cluster',
    { origin: own.setting.origin.replace(/^\S+ in (.*) line \d+$/u, 'the servers in $1') },
    parts.join(),
  );
  // A new cluster is bootstrapped by its voters only. Learners are added later by a membership change.
  for (const observer of servers.filter(({ isObserver }) => isObserver)) {
    const body = JSON.stringify({ name: observer.name, peerUrls: observer.addresses.map(peerUrl), learner: true });
    const advice = `If it is not a member yet, add it through a running voting member: POST /v1/members with ${body}`;
    translation.notes.push(`${observer.setting.origin} is an observer, so it is not one of the initial members. ${advice}`);
    if (observer === own) translation.set('initial-cluster-state', own.setting, 'existing');
  }
}

function serverOf(translation: Translation, key: string): Server | undefined {
  const written = translation.left.get(key);
  const setting = translation.take(key);
  if (setting === undefined) {
    if (written?.value === '') translation.refuse(written, 'is empty. Give HOST:PORT:PORT, or remove the line');
    return undefined;
  }
  const number = /^server\.(\d{1,9})$/u.exec(key)?.[1];
  const [peers = '', clients = '', ...more] = setting.value.split(';').map((part) => part.trim());
  const matches = peers.split('|').map((part) => peerAddress.exec(part.trim()));
  const client = clientAddress.exec(clients);
  if (number === undefined || matches.includes(null) || (client === null && clients !== '') || more.length > 0) {
    const allowed = 'server.N=HOST:PORT:PORT[:participant|:observer][;[HOST:]PORT], with up to 9 digits in N';
    translation.refuse(setting, `has the invalid value ${JSON.stringify(setting.value)}. Use the form ${allowed}`);
    return undefined;
  }
  return {
    setting,
    name: `n${Number(number)}`,
    addresses: matches.map((match) => ({ host: match?.[1] ?? '', port: match?.[2] ?? '' })),
    isObserver: matches.some((match) => match?.[3]?.toLowerCase() === 'observer'),
    client: client === null ? undefined : { port: client[2] ?? '', ...(client[1] !== undefined && { host: client[1] }) },
  };
}

/**
 * Derives the member name from the file `myid`. It also looks in ZooKeeper's `dataDir`, because after a migration the member has
 * a new data directory and `myid` may still be in the old one.
 */
function nameByMyid(translation: Translation, dataDir: Setting | undefined, isNeeded: boolean): string | undefined {
  const paths = [translation.flag('data-dir'), dataDir?.value, translation.flagOrDefault('data-dir')].flatMap((folder) =>
    folder === undefined ? [] : join(folder, 'myid'),
  );
  const path = paths.find((candidate) => existsSync(candidate)) ?? paths[0];
  if (path === undefined) return undefined;
  const file = readTextFile(path);
  const digits = 'text' in file ? /^\s*(\d{1,9})[^\S\n]*(\n|$)/u.exec(file.text)?.[1] : undefined;
  if (digits !== undefined) {
    const name = `n${Number(digits)}`;
    translation.set('name', { origin: path }, name);
    return name;
  }
  const why = 'bad' in file ? file.bad : `holds ${JSON.stringify(file.text.slice(0, 40))}`;
  if (isNeeded)
    translation.fail(`${path} ${why}. The file must contain only this member's server id, the N of its server.N line.`);
  return undefined;
}

import { existsSync, realpathSync } from 'node:fs';
import { ownerOf } from '../bootstrap/owner-of.ts';
import type { FlagDefinition } from './flag-table.ts';
import type { FlagSources, GivenFlag } from './parse-flags.ts';
import { configProblem } from './problem.ts';
import type { Problem } from './problem.ts';
import { readVariables } from './variables.ts';

type Values = ReadonlyMap<string, GivenFlag>;

const prefix = 'QUORATE_DEFAULT_';
const source = "the deployment's default";

/** The variables through which an image or a systemd unit supplies defaults. They rank below every setting of the user. */
export const deploymentVariables: readonly string[] = ['DATA_DIR', 'HOST', 'LISTEN_HOST', 'CLIENT_PORT'].map(
  (name) => prefix + name,
);

/** True if a value was derived from {@link deploymentVariables}, and not given by the user. */
export function isDeploymentDefault(flag: GivenFlag): boolean {
  return flag.source === source;
}

/** Returns the deployment's values for the flags that `given` lacks. Addresses follow the given name, member list and certificate. */
export function deploymentDefaults(table: readonly FlagDefinition[], env: FlagSources['env'], given: Values): Values {
  const variables = new Map(readVariables(env, prefix).map(({ name, text }) => [name.slice(prefix.length), text]));
  const host = variables.get('HOST');
  const machine = { listenHost: variables.get('LISTEN_HOST') ?? '127.0.0.1', clientPort: variables.get('CLIENT_PORT') };
  const defaults = {
    'data-dir': variables.get('DATA_DIR'),
    ...(host !== undefined && addressesOf(table, given, { ...machine, host })),
  };
  const values = new Map<string, GivenFlag>();
  for (const [name, text = ''] of Object.entries(defaults))
    if (text !== '' && !given.has(name)) values.set(name, { text, source, fromEnvironment: true });
  return values;
}

interface Machine {
  readonly host: string;
  readonly listenHost: string;
  readonly clientPort: string | undefined;
}

function addressesOf(table: readonly FlagDefinition[], given: Values, machine: Machine): Record<string, string | undefined> {
  const text = (flag: string): string | undefined => given.get(flag)?.text;
  const members = (text('initial-cluster') ?? '').split(',').map((part) => part.split('=').map((half) => half.trim()));
  const urlsOf = (member: string): string => members.flatMap(([name, url = '']) => (name === member ? [url] : [])).join();
  const [hostName = ''] = machine.host.split('.');
  // A single member keeps the default name, because its container's host name may change at each start.
  const isUnnamed = !given.has('initial-cluster') || (urlsOf(hostName) === '' && urlsOf('default') !== '');
  const name = text('name') ?? (isUnnamed ? 'default' : hostName);
  const peerUrls = text('initial-advertise-peer-urls') ?? urlsOf(name);
  const peer = firstAddress(peerUrls);

  const listenFlag = table.some((flag) => flag.name === 'listen-api-urls') ? 'listen-api-urls' : 'listen-client-urls';
  const port = machine.clientPort ?? firstAddress(table.find((flag) => flag.name === listenFlag)?.default)?.port;
  const clientUrl = (host: string): string => `${text('cert-file') ? 'https' : 'http'}://${host}:${port}`;
  const host = peer?.host ?? machine.host;
  const listening = text('listen-client-urls');
  const advertisesPort = listenFlag === 'listen-client-urls' && (listening === undefined || machine.clientPort !== undefined);
  return {
    name,
    'initial-advertise-peer-urls': peerUrls,
    'listen-peer-urls': peer && `tcp://${machine.listenHost}:${peer.port}`,
    [listenFlag]: clientUrl(machine.listenHost),
    'advertise-client-urls': advertisesPort ? clientUrl(host) : listening?.replaceAll(/(?<=\/\/)(?:0\.0\.0\.0|\[::\])/gu, host),
  };
}

function firstAddress(urls = ''): { readonly host: string; readonly port: string } | undefined {
  const [, host, port] = /^[^,]*?:\/\/([^,]+):(\d+)/u.exec(urls) ?? [];
  return host === undefined || port === undefined ? undefined : { host, port };
}

/**
 * Refuses an imported data directory while the deployment's default holds a member. Earlier images and units overrode the imported
 * setting, so the member's newest data is probably there.
 */
export function checkFormerDirectory(given: Values, former: string | undefined): Problem[] {
  const chosen = given.get('data-dir');
  if (chosen?.imported !== true || former === undefined || given.get('storage')?.text === 'memory') return [];
  if (ownerOf(former) === undefined || (existsSync(chosen.text) && realpathSync(chosen.text) === realpathSync(former))) return [];
  const cause = `${chosen.source} selects the data directory ${chosen.text}, but earlier images and units used ${former}, which holds a member`;
  return [configProblem('E_DATA_DIR', `${cause}. Move its content to ${chosen.text}, or choose one of the two with --data-dir.`)];
}

import { hostname } from 'node:os';
import type { Setting } from './read-settings.ts';
import type { Ensemble } from './servers.ts';
import { isOff } from './translation.ts';
import type { Translation } from './translation.ts';

const defaultApiPort = '2281';
const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '[::]';
const isLoopback = (host: string): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/u.test(host);
const bracketed = (host: string | undefined): string | undefined =>
  host?.includes(':') && !host.startsWith('[') ? `[${host}]` : host;

/** Translates the settings for the client ports, the AdminServer and the metrics port into listen URLs. */
export function translateListeners(translation: Translation, ensemble: Ensemble): void {
  const ports = translateClientPorts(translation, ensemble);
  translateAdminServer(translation, ensemble, ports);
  const provider = translation.take('metricsProvider.className');
  if (provider?.value.endsWith('.PrometheusMetricsProvider') === true) {
    const host = bracketed(translation.take('metricsProvider.httpHost')?.value) ?? '0.0.0.0';
    const port = translation.take('metricsProvider.httpPort');
    translation.set('listen-metrics-urls', port ?? provider, `http://${host}:${port?.value ?? 7000}`);
  } else if (provider !== undefined) translation.ignore(provider, 'metrics are served at /metrics');
}

/** Translates the client port settings, and returns the ports. */
function translateClientPorts(translation: Translation, { own }: Ensemble): readonly string[] {
  const written = translation.take('clientPort');
  const address = bracketed(translation.take('clientPortAddress')?.value);
  const secure = translation.take('secureClientPort');
  const secureHost = bracketed(translation.take('secureClientPortAddress')?.value) ?? '0.0.0.0';
  const port = own?.client?.port ?? written?.value;
  if (written !== undefined && port !== written.value)
    translation.refuse(
      written,
      `is ${written.value}, but ${own?.setting.origin} sets the client port to ${port}. Remove one of them`,
    );
  const plain = own?.client === undefined ? written : own.setting;
  const origin = plain ?? secure;
  if (origin === undefined) return [];
  const listeners = [
    ...(plain === undefined
      ? []
      : [{ scheme: 'zk', host: plainHost(translation, plain, own?.client?.host ?? address, 'listen-client-urls'), port }]),
    ...(secure === undefined ? [] : [{ scheme: 'zks', host: secureHost, port: secure.value }]),
  ];
  const urls = (wildcard: string | undefined): string =>
    listeners.map((url) => `${url.scheme}://${isWildcard(url.host) ? (wildcard ?? url.host) : url.host}:${url.port}`).join();
  translation.set('listen-client-urls', origin, urls(undefined));
  if (translation.flag('listen-client-urls') === undefined)
    translation.set('advertise-client-urls', origin, urls(own?.addresses[0]?.host ?? hostname()));
  return listeners.map((url) => url.port ?? '');
}

/**
 * Translates the AdminServer settings into the listen URL of the HTTP API, which replaces it. That API can change the membership,
 * so it listens on loopback unless the file gives an address.
 */
function translateAdminServer(translation: Translation, { own, servers }: Ensemble, clientPorts: readonly string[]): void {
  const enabled = translation.take('admin.enableServer');
  const port = translation.take('admin.serverPort');
  const address = translation.take('admin.serverAddress');
  const origin = port ?? address;
  if (enabled !== undefined && isOff(enabled)) return translation.set('listen-api-urls', enabled, '');
  if (port?.value === '0') return translation.set('listen-api-urls', port, '');
  if (origin !== undefined) {
    const host = plainHost(translation, origin, bracketed(address?.value) ?? '127.0.0.1', 'listen-api-urls');
    return translation.set('listen-api-urls', origin, `http://${host}:${port?.value ?? 8080}`);
  }
  const [ownHost, ...hosts] = [own, ...servers].map((server) => server?.addresses[0]?.host ?? '');
  const neighbours = hosts.filter((host) => host === ownHost || (isLoopback(host) && isLoopback(ownHost ?? '')));
  if (
    (neighbours.length <= 1 && !clientPorts.includes(defaultApiPort)) ||
    translation.flagOrDefault('listen-api-urls') !== undefined
  )
    return undefined;
  translation.set('listen-api-urls', { origin: 'zoo.cfg' }, '');
  const why = `several servers share this machine, or the API's default port ${defaultApiPort} is used as a client port`;
  translation.warnings.push(`the HTTP API is off, because ${why}. Set admin.serverPort or --listen-api-urls to turn it on.`);
  return undefined;
}

/**
 * Returns the host for a listener without TLS. ZooKeeper listens on all addresses by default, but a member does so only with
 * `--insecure`, and otherwise uses loopback.
 */
function plainHost(translation: Translation, setting: Setting, host: string | undefined, flag: string): string {
  if (host !== undefined && !isWildcard(host)) return host;
  if (/^(true|1|yes|on)$/iu.test(translation.flag('insecure') ?? '')) return host ?? '0.0.0.0';
  if (translation.flag(flag) === undefined)
    translation.warnings.push(
      `${setting.origin} is served on 127.0.0.1 only, because it has no TLS. Give --insecure to listen on all addresses, as ZooKeeper does.`,
    );
  return '127.0.0.1';
}

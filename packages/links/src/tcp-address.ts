/** A host and port. An IPv6 address in `host` has no brackets. */
export interface TcpAddress {
  readonly host: string;
  readonly port: number;
  /** The scheme of the URL, which is one of the binding's `schemes`, such as `wss`. It is absent for `tcp`. */
  readonly scheme?: string;
  /** The IP addresses of a host name that is dialled, if the binding has a `lookup`. */
  readonly resolved?: readonly string[];
}

/** The URL schemes of a binding that declares none. */
export const defaultSchemes: readonly string[] = ['tcp'];

const pattern = /^([a-z][a-z0-9+.-]*):\/\/(?:\[([0-9a-fA-F:.]+(?:%[^\]/]+)?)\]|([^\s:/[\]]+)):(\d{1,5})\/?$/;

/** Parses `scheme://host:port` or `scheme://[address]:port` with one of `schemes`. Returns undefined for anything else. */
export function parseAddress(url: string, schemes: readonly string[] = defaultSchemes): TcpAddress | undefined {
  const [, scheme = '', bracketed, name, digits] = pattern.exec(url) ?? [];
  const host = bracketed ?? name;
  const port = Number(digits);
  if (host === undefined || port > 65_535 || !schemes.includes(scheme)) return undefined;
  return scheme === 'tcp' ? { host, port } : { host, port, scheme };
}

/** Parses `tcp://host:port` or `tcp://[address]:port`. Returns undefined for anything else. */
export function parseTcpUrl(url: string): TcpAddress | undefined {
  return parseAddress(url);
}

/** Formats an address as a URL with its scheme, `tcp://` by default. */
export function formatTcpUrl(address: TcpAddress): string {
  const host = address.host.includes(':') ? `[${address.host}]` : address.host;
  return `${address.scheme ?? 'tcp'}://${host}:${address.port}`;
}

/** Describes the URLs with these schemes for an error message: `ws://host:port or wss://host:port`. */
export function urlForms(schemes: readonly string[] = defaultSchemes): string {
  return schemes.map((scheme) => `${scheme}://host:port`).join(' or ');
}

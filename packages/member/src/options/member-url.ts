/** The URL of a listener: scheme, host and port, nothing else. */
export interface MemberUrl {
  /** The normalised URL, such as `tcp://127.0.0.1:2380`. */
  readonly href: string;
  readonly scheme: string;
  /** The host name or address. An IPv6 address has no brackets here. */
  readonly host: string;
  readonly port: number;
}

/** Why a URL is invalid, as a clause that follows the URL in an error, such as "must not have a path". */
export interface BadUrl {
  readonly bad: string;
}

/** The schemes of the built-in transports between members. */
export const peerSchemes: readonly string[] = ['tcp'];

/** Parses and normalises a URL that must have one of `schemes`, a host and a port. */
export function parseMemberUrl(text: string, schemes: readonly string[]): MemberUrl | BadUrl {
  const example = `${schemes[0]}://${isHostWithPort(text) ? text : '127.0.0.1:2380'}`;
  const match = /^([a-z][a-z0-9+.-]*):\/\/(.+)$/u.exec(text);
  const scheme = match?.[1];
  const rest = match?.[2] ?? '';
  if (scheme === undefined) return { bad: `is not a URL. Use a URL such as ${example}` };
  if (!schemes.includes(scheme)) return { bad: `has the unsupported scheme ${scheme}. Use ${schemes.join(' or ')}` };
  const authority = /^[^/?#\\]*/u.exec(rest)?.[0] ?? '';
  // Credentials and paths are checked before the port, because their colons would be mistaken for those of the address.
  if (authority.includes('@')) return { bad: 'must not contain a user or password. Use only a host and port' };
  if (!['', '/'].includes(rest.slice(authority.length))) return { bad: 'must not have a path. Use only a host and port' };
  if ((authority.match(/:/gu)?.length ?? 0) > 1 && !authority.startsWith('[')) {
    return { bad: `has an IPv6 address without brackets. Use the form ${scheme}://[::1]:2380` };
  }
  const digits = /:([^:\]]*)$/u.exec(authority)?.[1];
  if (digits === undefined || digits === '') return { bad: `has no port. Use a URL such as ${example}` };
  if (!/^\d+$/u.test(digits) || Number(digits) < 1 || Number(digits) > 65_535) {
    return { bad: `has the invalid port ${digits}. Use a port from 1 to 65535` };
  }
  // Parsed as http, because the URL standard checks and normalises hosts only for the schemes that it knows.
  const url = URL.canParse(`http://${authority}`) ? new URL(`http://${authority}`) : undefined;
  if (url === undefined || url.hostname === '') return { bad: `has no valid host. Use a URL such as ${example}` };
  const port = Number(digits);
  const host = url.hostname.replace(/^\[|\]$/gu, '');
  return { href: `${scheme}://${url.hostname}:${port}`, scheme, host, port };
}

/** Returns true for `HOST:PORT`, an address that lacks only its scheme. */
function isHostWithPort(text: string): boolean {
  const port = Number(/^[\w.-]+:(\d+)$/u.exec(text)?.[1]);
  return port >= 1 && port <= 65_535;
}

/** Returns true if a client URL with this scheme uses TLS: `https`, `zks` for ZooKeeper's protocol, or `rediss` for Redis'. */
export function isSecure(scheme: string): boolean {
  return scheme === 'https' || scheme === 'zks' || scheme === 'rediss';
}

/** Returns true if only this machine can connect to the host. Of host names, only `localhost` and its subdomains count. */
export function isLoopback({ host }: Pick<MemberUrl, 'host'>): boolean {
  return host === 'localhost' || host.endsWith('.localhost') || host === '::1' || /^127\.\d+\.\d+\.\d+$/u.test(host);
}

/** Returns true for the wildcard address, which can be listened on but not dialled by other members. */
export function isWildcard({ host }: Pick<MemberUrl, 'host'>): boolean {
  return host === '0.0.0.0' || host === '::';
}

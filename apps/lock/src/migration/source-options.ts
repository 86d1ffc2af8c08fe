import { readSourceAccess } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import type { FlagValues } from '@quorate/server/service';
import type { SourceAccess } from '@quorate/server/internal';
import { isValidPath, specialPaths } from '../machine/znodes/znode-path.ts';
import { Scope } from './scope.ts';

/** One server of the source. */
export interface Endpoint {
  /** The endpoint as it was written in `--endpoints`. */
  readonly text: string;
  readonly host: string;
  readonly port: number;
  readonly isSecure: boolean;
}

/** How to reach ZooKeeper, and what to copy. */
export interface SourceOptions extends SourceAccess {
  readonly endpoints: readonly Endpoint[];
  readonly scope: Scope;
}

const address = /^(?:(?<scheme>zks?):\/\/)?(?:\[(?<ipv6>[\da-f:.]+)\]|(?<name>[\w.-]+)):(?<port>\d{1,5})$/iu;

/** Reads the flags that describe the source. Errors never quote a value, because it may contain a password. */
export async function readSourceOptions(flags: FlagValues['values']): Promise<SourceOptions> {
  const given = (flags.get('endpoints') as readonly string[]).join(',');
  if (given === '') throw new CommandError('E_FLAG_MISSING', "--endpoints is missing. Give ZooKeeper's connect string.", 64);
  const access = await readSourceAccess(flags);
  // The chroot path starts at the first slash that is not part of a `://`.
  const pathAt = given.search(/(?<!:|:\/)\//u);
  const chroot = pathAt < 0 ? specialPaths.root : given.slice(pathAt);
  if (!isValidPath(chroot) || chroot.includes('://')) throw malformed();
  const endpoints = (pathAt < 0 ? given : given.slice(0, pathAt)).split(',').map((text) => endpointOf(text, access));
  return { ...access, endpoints, scope: new Scope(chroot) };
}

function endpointOf(text: string, { hasCertificates }: SourceAccess): Endpoint {
  const { scheme, ipv6, name, port = '0' } = address.exec(text)?.groups ?? {};
  const host = ipv6 ?? name;
  if (host === undefined || Number(port) < 1 || Number(port) > 65_535) throw malformed();
  const isSecure = scheme === undefined ? hasCertificates : scheme.toLowerCase() === 'zks';
  if (hasCertificates && !isSecure)
    throw new CommandError('E_FLAG_CONFLICT', 'TLS certificates are given, but --endpoints has a zk:// URL. Use zks://.', 64);
  return { text, host, port: Number(port), isSecure };
}

function malformed(): CommandError {
  return new CommandError('E_URL', '--endpoints must be a ZooKeeper connect string: HOST:PORT[,HOST:PORT...][/PATH].', 64);
}

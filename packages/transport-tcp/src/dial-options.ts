import { isIP, type LookupFunction } from 'node:net';
import type { TcpAddress } from '@quorate/links';

/** Makes Node try the resolved addresses without a lookup of its own. The host stays a name, against which TLS checks the certificate. */
export function dialOptions({ host, port, resolved }: TcpAddress): { host: string; port: number; lookup?: LookupFunction } {
  const found = (resolved ?? []).map((address) => ({ address, family: isIP(address) }));
  const [first] = found;
  if (first === undefined) return { host, port };
  const lookup: LookupFunction = (_name, { all }, done) =>
    void setImmediate(() => (all === true ? done(null, found) : done(null, first.address, first.family)));
  return { host, port, lookup };
}

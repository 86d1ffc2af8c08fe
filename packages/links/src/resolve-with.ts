import type { TransportFailure } from '@quorate/interface';
import { listenFailure } from './listen-failure.ts';
import type { TcpAddress } from './tcp-address.ts';

/** The part of `lookup` of `node:dns` that is used here. */
export type Lookup = (
  host: string,
  options: { readonly all: true },
  done: (
    error: { readonly code?: string | undefined; readonly message: string } | null,
    found: readonly { readonly address: string }[],
  ) => void,
) => void;

/** Returns a function that finds all addresses of a host name, for listening. */
export function resolveWith(
  lookup: Lookup,
): (address: TcpAddress, done: (hosts: readonly string[] | TransportFailure) => void) => void {
  return (address, done) =>
    lookup(address.host, { all: true }, (error, found) =>
      done(error ? listenFailure(address, error) : found.map((one) => one.address)),
    );
}

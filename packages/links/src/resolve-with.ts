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

/**
 * Returns a function that finds all addresses of a host name, for listening. Given Node's `process`, it fails if the permission model denies
 * the network, because `listen` would then throw in a later tick, where nobody can catch it.
 */
export function resolveWith(
  lookup: Lookup,
  node?: Partial<Record<'permission' | 'allowedNodeEnvironmentFlags', { has(name: string): boolean }>>,
): (address: TcpAddress, done: (hosts: readonly string[] | TransportFailure) => void) => void {
  return (address, done) =>
    lookup(address.host, { all: true }, (error, found) => {
      // A release of Node without this flag does not restrict the network.
      const isDenied = node?.permission?.has('net') === false && node.allowedNodeEnvironmentFlags?.has('--allow-net') === true;
      const problem = isDenied ? { code: 'ERR_ACCESS_DENIED', message: '' } : error;
      done(problem ? listenFailure(address, problem) : found.map((one) => one.address));
    });
}

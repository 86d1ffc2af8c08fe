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
    lookup(address.host, { all: true }, (error, found) => {
      const problem = isNetworkDenied() ? { code: 'ERR_ACCESS_DENIED', message: '' } : error;
      done(problem ? listenFailure(address, problem) : found.map((one) => one.address));
    });
}

/** Node would throw from `listen` in a later tick, where nobody can catch it. A release without `--allow-net` does not restrict the network. */
function isNetworkDenied(): boolean {
  const node = (
    globalThis as { process?: Partial<Record<'permission' | 'allowedNodeEnvironmentFlags', Pick<Set<string>, 'has'>>> }
  ).process;
  return node?.permission?.has('net') === false && node.allowedNodeEnvironmentFlags?.has('--allow-net') === true;
}

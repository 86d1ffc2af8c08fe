import type { Socket } from 'node:net';
import { isLoopback, isWildcard } from '@quorate/server/internal';
import type { MemberFlags } from '@quorate/server/service';
import type { RpcCaller } from '../../grpc/rpc-server.ts';
import { Code, rpcStatus, type RpcStatus } from '../../grpc/rpc-status.ts';
import type { MemberContext } from '../context.ts';

/** Why a listener beyond loopback refuses its callers while authentication is disabled. */
export const closedReason: string =
  'this listener can be reached from other machines, and authentication is not enabled. Add a loopback URL with a port of its own to --listen-client-urls, and run "etcdctl user add root" and "etcdctl auth enable" there. Or start the member with --trusted-ca-file for client certificates, or with --insecure.';

export const closedListener: RpcStatus = rpcStatus(Code.permissionDenied, `E_INSECURE: ${closedReason}`);

/** Returns those of `urls` that only the store's login can protect. */
export function gatedUrls(urls: readonly string[], { insecure, clientTls }: MemberFlags): readonly string[] {
  return insecure || clientTls?.trustedCaFile !== undefined ? [] : urls.filter((url) => !isLoopback(addressOf(url)));
}

/**
 * Closes the listeners beyond loopback while authentication is disabled. The login is replicated state, so the flags cannot tell
 * whether it is on. The listener decides, and not the caller's address, which a proxy on this machine would make a local one.
 */
export class LoginGate {
  private readonly service: Pick<MemberContext, 'store'>;
  private readonly gated: readonly ReturnType<typeof addressOf>[];
  private readonly localSockets = new WeakSet<object>();

  constructor(service: Pick<MemberContext, 'store' | 'options'>) {
    this.service = service;
    this.gated = (service.options.gatedUrls ?? []).map(addressOf);
  }

  /** Notes at which listener a connection has arrived. A socket cannot tell that once it has closed. */
  accept(socket: Socket): void {
    if (this.gated.length === 0 || !isLoopback({ host: socket.localAddress ?? '' })) return;
    if (!this.gated.some((url) => isWildcard(url) && url.port === socket.localPort)) this.localSockets.add(socket);
  }

  /** True if the caller must be a user. Probes are exempt, and a call without a socket is the member's own. */
  guards({ socket, path }: Pick<RpcCaller, 'socket'> & { readonly path?: string }): boolean {
    if (this.gated.length === 0 || socket === undefined) return false;
    return !this.localSockets.has(socket) && path?.startsWith('/grpc.health.') !== true;
  }

  refuses(caller: Parameters<LoginGate['guards']>[0]): boolean {
    return this.guards(caller) && !this.service.store.auth.enabled;
  }
}

function addressOf(url: string): { readonly host: string; readonly port: number } {
  const { hostname, port } = new URL(url);
  return { host: hostname.replaceAll(/[[\]]/gu, ''), port: Number(port || 443) };
}

import type { TransportFailure } from '@quorate/interface';
import { formatTcpUrl, type TcpAddress } from './tcp-address.ts';

const netDenied = "Node's permission model denies the network";
const allowNet = 'Run Node with --allow-net';

/** The advice for `ERR_ACCESS_DENIED`, with which Node's permission model refuses to listen, to dial and to look a name up. */
export const allowNetAdvice: string = `${netDenied}. ${allowNet}`;

type Cause = readonly [code: string, fact: string, advice: string];

const useInterface = 'Use the address of one of its network interfaces';
const checkName = 'Check its spelling, or use an IP address';

const causes: Readonly<Record<string, Cause>> = {
  EADDRINUSE: [
    'E_ADDRESS_IN_USE',
    'another process listens there, or this one does already',
    'Stop that listener, or choose another address',
  ],
  EACCES: ['E_ADDRESS_DENIED', 'this user may not listen there', 'Choose a port above 1023'],
  ERR_ACCESS_DENIED: ['E_ADDRESS_DENIED', netDenied, allowNet],
  EADDRNOTAVAIL: ['E_ADDRESS_UNAVAILABLE', 'this machine has no such address', useInterface],
  EAFNOSUPPORT: ['E_ADDRESS_UNAVAILABLE', 'this machine does not support that address family (IPv4 or IPv6)', useInterface],
  ENOTFOUND: ['E_ADDRESS_UNKNOWN', 'the host name cannot be resolved', checkName],
  EAI_AGAIN: ['E_ADDRESS_UNKNOWN', 'the host name cannot be resolved at the moment', checkName],
};

/** Ports above 1023 need no privilege. Windows denies those that Hyper-V has reserved, even to an administrator. */
const reservedPort = [
  'E_ADDRESS_DENIED',
  'the system reserves or forbids this port',
  'Choose another; on Windows, one outside the ranges that "netsh interface ipv4 show excludedportrange protocol=tcp" lists',
] as const;

/** Translates the system error of a failed `listen`, such as `EADDRINUSE`, into a transport failure with advice. */
export function listenFailure(
  address: TcpAddress,
  error: { readonly code?: string | undefined; readonly message: string },
): TransportFailure {
  const known = error.code === 'EACCES' && address.port > 1023 ? reservedPort : causes[error.code ?? ''];
  const [code, cause, remedy] = known ?? ['E_LISTEN', error.message, 'Choose another address'];
  const [fact, advice] = [`cannot listen at ${formatTcpUrl(address)}: ${cause}.`, `${remedy}.`];
  return { code, text: `${fact} ${advice}`, fact, advice };
}

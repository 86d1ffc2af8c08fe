const addressProblems: Readonly<Record<string, readonly [code: string, advice: string]>> = {
  EADDRINUSE: ['E_ADDRESS_IN_USE', 'Another process listens there: stop it, or choose another address'],
  EACCES: ['E_ADDRESS_DENIED', 'This user may not listen there: choose a port above 1023'],
  ERR_ACCESS_DENIED: ['E_ADDRESS_DENIED', "Node's permission model denies the network: run Node with --allow-net"],
  EADDRNOTAVAIL: ['E_ADDRESS_UNAVAILABLE', 'This machine has no such address: use the address of one of its network interfaces'],
  ENOTFOUND: ['E_ADDRESS_UNKNOWN', 'The host name cannot be resolved: check its spelling, or use an IP address'],
  EAI_AGAIN: ['E_ADDRESS_UNKNOWN', 'The host name cannot be resolved at the moment: check its spelling, or use an IP address'],
};

/** Maps the system error of a failed `listen`, such as `EADDRINUSE`, to an error code and advice. */
export function listenProblem(
  error: NodeJS.ErrnoException & { readonly port?: number },
): readonly [code: string, advice: string] {
  const { code = '', port = 0, syscall } = error;
  // Ports above 1023 need no privilege. Hyper-V reserves other ranges for TCP than for UDP, whose sockets fail in `bind`.
  if (code === 'EACCES' && port > 1023) {
    const command = `netsh interface ipv4 show excludedportrange protocol=${syscall === 'bind' ? 'udp' : 'tcp'}`;
    const advice = `choose another; on Windows, one outside the ranges that "${command}" lists`;
    return ['E_ADDRESS_DENIED', `The system reserves or forbids this port: ${advice}`];
  }
  return addressProblems[code] ?? ['E_LISTEN', 'Free the address, or choose another one'];
}

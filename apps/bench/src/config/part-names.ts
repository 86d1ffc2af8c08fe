/** The names of the built-in parts, in flags and in a config. Members refuse a transport that is not installed. */
export const protocolNames: readonly string[] = ['raft', 'multi-paxos', 'zab'];
export const transportNames: readonly string[] = ['tcp', 'zeromq'];
export const storageNames: readonly string[] = ['file', 'memory'];

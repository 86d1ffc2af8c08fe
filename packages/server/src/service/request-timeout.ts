/** Returns how long a service lets a client's request wait for the cluster: 5 s and two elections, as in etcd. */
export function requestTimeoutOf({ electionTimeoutMs }: { readonly electionTimeoutMs: number }): number {
  return 5000 + 2 * electionTimeoutMs;
}

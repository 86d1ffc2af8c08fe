import type { LookupAddress } from 'node:dns';
import { lookup as systemLookup, resolve4, resolve6 } from 'node:dns/promises';
import { readFileSync } from 'node:fs';
import { isIP, type LookupFunction } from 'node:net';

type Resolve = (host: string) => Promise<LookupAddress[]>;

/** A name that has waited this long for the system's resolver is also asked for directly. */
const directAfterMs = 50;
/** Only the system knows sources such as mDNS, so a name that was not found directly keeps its place for this long. */
const lastChanceMs = 2000;

/**
 * Creates a lookup in which names that hang delay no other name. A call of the system's resolver cannot be aborted, and Node runs only
 * two at a time. The lookup makes one call at a time, which leaves the other to the links between members.
 */
export function createLookup(system: Resolve, direct: Resolve): LookupFunction {
  const pending = new Map<string, Promise<LookupAddress[]>>();
  const queue = new Set<() => Promise<void>>();
  let isBusy = false;
  const work = async (): Promise<void> => {
    isBusy = true;
    for (const call of queue) if (queue.delete(call)) await call();
    isBusy = false;
  };
  const find: Resolve = (host) =>
    new Promise((resolve, reject) => {
      const call = (): Promise<void> => system(host).then(resolve, reject);
      queue.add(call);
      if (!isBusy) void work();
      const found = (addresses: LookupAddress[]): void => {
        queue.delete(call);
        resolve(addresses);
      };
      const failed = (error: Error): void => void setTimeout(() => queue.delete(call) && reject(error), lastChanceMs).unref();
      setTimeout(() => void (queue.has(call) && direct(host).then(found, failed)), directAfterMs).unref();
    });
  return (host, { all }, reply) => {
    const shared = pending.get(host) ?? find(host).finally(() => pending.delete(host));
    pending.set(host, shared);
    shared.then(
      (found) => (all ? reply(null, found) : reply(null, found[0]?.address ?? '', found[0]?.family)),
      (error: NodeJS.ErrnoException) => reply(error, ''),
    );
  };
}

/** The sources of {@link resolveDirectly}. */
interface Sources {
  readonly read: (path: string) => string;
  readonly queries: readonly ((name: string) => Promise<string[]>)[];
}

/** Resolves a name without a thread: from the hosts file, and then from DNS with the search domains. Node's DNS client uses neither file. */
export async function resolveDirectly(host: string, { read, queries }: Sources): Promise<LookupAddress[]> {
  const linesOf = (path: string): string[][] =>
    read(path)
      .toLowerCase()
      .split('\n')
      .map((line) => line.replace(/#.*/u, '').trim().split(/\s+/u));
  const typed = (addresses: string[]): LookupAddress[] => addresses.map((address) => ({ address, family: isIP(address) }));
  const listed = linesOf('/etc/hosts').flatMap(([address = '', ...names]) => (names.includes(host.toLowerCase()) ? address : []));
  if (listed.length > 0) return typed(listed);
  const [, ...domains] = linesOf('/etc/resolv.conf').findLast(([key]) => key === 'search' || key === 'domain') ?? [];
  const searched = host.endsWith('.') ? [] : domains.map((domain) => `${host}.${domain}`);
  for (const name of host.includes('.') ? [host, ...searched] : [...searched, host]) {
    const answers = await Promise.allSettled(queries.map((query) => query(name)));
    const addresses = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []));
    if (addresses.length > 0) return typed(addresses);
  }
  throw Object.assign(new Error(`${host} could not be resolved`), { code: 'ENOTFOUND' });
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return ''; // Not every system has these files.
  }
}

/** The lookup of all probes of this process. */
export const lookup: LookupFunction = createLookup(
  (host) => systemLookup(host, { all: true }),
  (host) => resolveDirectly(host, { read, queries: [resolve4, resolve6] }),
);

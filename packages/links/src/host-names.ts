import type { LinkHost } from './link-host.ts';
import type { Lookup } from './resolve-with.ts';
import { allowNetAdvice } from './listen-failure.ts';

/** What is known about a host name. */
export interface Resolution {
  /** The last addresses that a lookup has found, if any has. */
  readonly addresses: readonly string[] | undefined;
  /** Why the current lookup has found none, as `E_NAME: text`. */
  readonly problem: string | undefined;
}

interface Entry {
  addresses?: readonly string[];
  failure?: string | undefined;
  /** When the lookup in progress began. */
  askedMs?: number | undefined;
  freshUntilMs: number;
  readonly waiting: Set<() => void>;
}

/** How long after its start a lookup holds up a dial. With known addresses this is short, because an election may wait for the dial. */
const waitMs = { known: 100, unknown: 1000 };
const maxFreshMs = 5000;
const maxNames = 4096;

/**
 * By default Node runs two lookups at a time in the whole process, and cannot cancel one. All transports with the same function
 * therefore share one lookup for each name, or their retries would queue up behind a slow name server without bound.
 */
const entriesByLookup = new WeakMap<Lookup, Map<string, Entry>>();

/** False for an IP address. */
export function isHostName(host: string): boolean {
  return !/:|^(?:(?:25[0-5]|(?:2[0-4]|1\d|[1-9])?\d)(?:\.(?!$)|$)){4}$/u.test(host);
}

/** Looks up the names of peers. It keeps each answer, even a late one, for the time in which the name servers are slow or fail. */
export class HostNames {
  private readonly lookup: Lookup;
  private readonly host: LinkHost;
  private readonly entries: Map<string, Entry>;

  constructor(lookup: Lookup, host: LinkHost) {
    this.lookup = lookup;
    this.host = host;
    this.entries = entriesByLookup.get(lookup) ?? new Map<string, Entry>();
    entriesByLookup.set(lookup, this.entries);
  }

  /** Looks a name up again, since its address may have changed. Calls `done` asynchronously, within a second. Cancelling ends only the wait. */
  resolve(name: string, done: (resolution: Resolution) => void): { cancel(): void } {
    const entry = this.refresh(name);
    const cancel = (): void => {
      timer.cancel();
      entry.waiting.delete(finish);
    };
    const finish = (): void => {
      cancel();
      const slow = `E_LOOKUP_SLOW: the lookup of ${name} has no answer yet. Check the name servers, or use an IP address.`;
      done({ addresses: entry.addresses, problem: entry.askedMs === undefined ? entry.failure : slow });
    };
    const untilMs = (entry.askedMs ?? -Infinity) + (entry.addresses === undefined ? waitMs.unknown : waitMs.known);
    const timer = this.host.after(Math.max(0, untilMs - this.host.monotonicMs()), finish);
    entry.waiting.add(finish);
    return { cancel };
  }

  /** Starts a lookup, unless one is in progress or has just ended. */
  private refresh(name: string): Entry {
    const { entries, host } = this;
    const entry = entries.get(name) ?? { freshUntilMs: -Infinity, waiting: new Set() };
    // The map is in the order of use, so the name that was not needed for the longest time is dropped.
    entries.delete(name);
    entries.set(name, entry);
    if (entries.size > maxNames) entries.delete(entries.keys().next().value as string);
    const askedMs = host.monotonicMs();
    if (entry.askedMs !== undefined || askedMs < entry.freshUntilMs) return entry;
    entry.askedMs = askedMs;
    this.lookup(name, { all: true }, (error, found) => {
      const now = host.monotonicMs();
      entry.askedMs = undefined;
      // A slow result stands for as long as it took, so that the next dial sees it, and other names get a thread.
      entry.freshUntilMs = now + Math.min(now - askedMs, maxFreshMs);
      entry.failure = undefined;
      if (!error && found.length > 0) entry.addresses = found.map(({ address }) => address);
      else if (error?.code === 'ERR_ACCESS_DENIED') entry.failure = `E_LOOKUP_FAILED: ${allowNetAdvice}.`;
      else
        entry.failure = `E_LOOKUP_FAILED: the lookup of ${name} failed (${error?.code ?? error?.message ?? 'no address'}). Check the name and the name servers, or use an IP address.`;
      for (const finish of Array.from(entry.waiting)) if (entry.waiting.has(finish)) finish();
    });
    return entry;
  }
}

import { reasonOf } from '../remote-load.ts';

/** The error of a call that its endpoint did not serve, although another endpoint might. */
export class Unreachable extends Error {}

const retryAfterMs = 1000;

interface Entry<Endpoint> {
  readonly endpoint: Endpoint;
  inFlight: number;
  /** 0 while the endpoint is reachable. */
  retryAtMs: number;
}

/**
 * Spreads calls over endpoints, by the fewest calls in flight. An unreachable endpoint gets one call at a time, at most one a second,
 * so that a missing member neither absorbs the load nor fails a third of it.
 */
export class Balancer<Endpoint extends { readonly url: string }> {
  readonly #entries: Entry<Endpoint>[];
  #turn = 0;

  constructor(endpoints: readonly Endpoint[]) {
    this.#entries = endpoints.map((endpoint) => ({ endpoint, inFlight: 0, retryAtMs: 0 }));
  }

  /** Makes a call at one endpoint. */
  async once<T>(call: (endpoint: Endpoint) => Promise<T>, entry: Entry<Endpoint> = this.#choose()): Promise<T> {
    entry.inFlight++;
    try {
      const result = await call(entry.endpoint);
      entry.retryAtMs = 0;
      return result;
    } catch (error) {
      if (!(error instanceof Unreachable)) throw error;
      entry.retryAtMs = performance.now() + retryAfterMs;
      throw new Unreachable(`${entry.endpoint.url}: ${error.message}`);
    } finally {
      entry.inFlight--;
    }
  }

  /** Tries the endpoints in turn, until one is reachable. */
  async anywhere<T>(call: (endpoint: Endpoint) => Promise<T>): Promise<T> {
    const reasons: string[] = [];
    for (const entry of this.#entries.toSorted((a, b) => a.retryAtMs - b.retryAtMs)) {
      try {
        return await this.once(call, entry);
      } catch (error) {
        if (!(error instanceof Unreachable)) throw error;
        reasons.push(reasonOf(error));
      }
    }
    throw new Error(reasons.join('; '));
  }

  #choose(): Entry<Endpoint> {
    const now = performance.now();
    const usable = this.#entries.filter(({ retryAtMs, inFlight }) => retryAtMs === 0 || (retryAtMs <= now && inFlight === 0));
    const candidates = usable.length > 0 ? usable : this.#entries;
    const fewest = Math.min(...candidates.map(({ inFlight }) => inFlight));
    const best = candidates.filter(({ inFlight }) => inFlight === fewest);
    return best[this.#turn++ % best.length] as Entry<Endpoint>;
  }
}

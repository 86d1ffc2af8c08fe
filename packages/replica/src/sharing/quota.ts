/**
 * An amount, such as bytes of memory, that many holders share. Nobody may hold more than remains free, so `n` greedy holders get
 * `1 / (n + 1)` of it each, and as much is left for the others. This is the dynamic threshold of Choudhury and Hahne.
 */
export interface Quota {
  /** The total that is held now. */
  readonly held: number;
  /** Returns true, and counts `amount` as held, if a holder that has `own` already may take that much more. */
  take(amount: number, own: number): boolean;
  /** Counts `amount` as held without asking, or gives it back if it is negative. */
  add(amount: number): void;
}

/** Creates a quota. A request that exceeds the whole limit is granted if nothing is held, because it could never succeed otherwise. */
export function createQuota(limit: number): Quota {
  const quota = {
    held: 0,
    take(amount: number, own: number): boolean {
      if (quota.held > 0 && own + amount > limit - quota.held) return false;
      quota.held += amount;
      return true;
    },
    add(amount: number): void {
      quota.held += amount;
    },
  };
  return quota;
}

/** One holder's part of a {@link Quota}. */
export class Holding {
  private readonly quota: Quota;
  private own = 0;

  constructor(quota: Quota) {
    this.quota = quota;
  }

  /** Returns false if the quota refuses. An urgent request is judged as if this holder had nothing. */
  take(amount: number, urgent = false): boolean {
    if (!this.quota.take(amount, urgent ? 0 : this.own)) return false;
    this.own += amount;
    return true;
  }

  /** Corrects the holding to what is really held. */
  set(own: number): void {
    this.quota.add(own - this.own);
    this.own = own;
  }
}

import type { HealthState } from '../health-state.ts';
import { SetMap } from '../set-map.ts';
import type { Table } from '../table.ts';

/** What a client chooses about its session. */
export interface SessionSettings {
  readonly id: string;
  readonly name: string;
  readonly node: string;
  readonly lockDelayMs: number;
  readonly behavior: 'release' | 'delete';
  /** The TTL as the client wrote it. */
  readonly ttl: string;
  /** 0 if the session does not expire. */
  readonly ttlMs: number;
  readonly nodeChecks: readonly string[];
  readonly serviceChecks: readonly string[];
}

/** A session. */
export interface Session extends SessionSettings {
  readonly createIndex: number;
  /** The ordinal of the last renewal, or of the creation. An expiry that names another one has been overtaken by a renewal. */
  readonly renewIndex: number;
}

/** A session was created or ended, or it was renewed. */
export interface SessionEvent {
  readonly kind: 'session-changed' | 'session-renewed';
  readonly id: string;
}

/** Returns how long a session lives without a renewal. Clients such as Patroni count on twice the TTL. */
export const lifetimeMs = (session: Session): number => 2 * session.ttlMs;

/** The sessions. */
export class Sessions {
  readonly table: Table<Session>;
  readonly #dependents = new SetMap<string>();

  constructor(state: HealthState) {
    this.table = state.table<Session>('sessions', {
      idOf: ({ id }) => id,
      onChange: (before, after) => {
        const { id, node, nodeChecks, serviceChecks } = (before ?? after) as Session;
        if (before && after) return;
        for (const checkId of [undefined, ...nodeChecks, ...serviceChecks])
          this.#dependents[after ? 'add' : 'delete'](JSON.stringify([node, checkId]), id);
      },
    });
  }

  /** Returns the ids of a node's sessions, or of those that depend on one of its checks, in an order that differs between members. */
  idsOf(node: string, checkId?: string): Iterable<string> {
    return this.#dependents.get(JSON.stringify([node, checkId]));
  }
}

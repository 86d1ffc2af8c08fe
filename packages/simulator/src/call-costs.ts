import type { Transport } from '@quorate/interface';
import { callTypesKey, chargeKey, type ChargingHost } from '@quorate/replica/internal';
import type { SimProcess } from './process.ts';
import type { Scheduler } from './scheduler.ts';

/** The virtual time that a call of a plain state's functions takes: one time for all, or one for each `type`. */
export type CallCosts = number | Readonly<Record<string, number>>;

/** Makes each measured call of users' code block a process. `costOf` gets the call's type, or its kind if it has none. */
export function chargeCalls(process: SimProcess, costOf: (name: string) => number): void {
  const charge: ChargingHost[typeof chargeKey] = (kind, type) => process.block(costOf(type === '' ? kind : type));
  Object.assign(process.host, { [chargeKey]: charge });
}

/** The costs that a test has given, for all its machines. */
export class GivenCosts {
  readonly #costs: CallCosts;
  /** Calls without a type go by their kind. */
  readonly #names = new Set(['command', 'selector', 'listener']);

  constructor(costs: CallCosts) {
    this.#costs = costs;
  }

  charge(process: SimProcess): void {
    const costs = this.#costs;
    chargeCalls(process, (name) =>
      typeof costs === 'number' ? costs : Object.hasOwn(costs, name) ? (costs[name] as number) : 0,
    );
    const declare: ChargingHost[typeof callTypesKey] = (types) => {
      for (const type of types) this.#names.add(type);
    };
    Object.assign(process.host, { [callTypesKey]: declare });
  }

  /** Names a type that no state has had. A deploy may add types, so that is known only at the end of a test. */
  problem(): string | undefined {
    const unknown = Object.keys(this.#costs).find((name) => !this.#names.has(name));
    if (unknown === undefined) return undefined;
    return `callMs names ${JSON.stringify(unknown)}, but no state that has run has that type (allowed: ${[...this.#names].join(', ')}).`;
  }
}

/** Makes frames leave after the calls that precede them. Otherwise they leave at the start of their turn, however long that is. */
export function sendAfterCalls(transport: Transport, process: SimProcess, time: Scheduler): Transport {
  const send = transport.send.bind(transport);
  transport.send = (link, lane, chunks) => {
    if (process.blockedUntilMs <= time.nowMs) return send(link, lane, chunks);
    const copies = chunks.map((chunk) => new Uint8Array(chunk));
    time.at(process.blockedUntilMs, () => send(link, lane, copies));
    return true;
  };
  return transport;
}

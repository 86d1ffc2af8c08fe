import type { Transport } from '@quorate/interface';
import { chargeKey, type ChargingHost } from '@quorate/replica/internal';
import type { SimProcess } from './process.ts';
import type { Scheduler } from './scheduler.ts';

/** The virtual time that a call of a plain state's functions takes: one time for all, or one for each `type`. */
export type CallCosts = number | Readonly<Record<string, number>>;

/** Makes each measured call of users' code block a process. `costOf` gets the call's type, or its kind if it has none. */
export function chargeCalls(process: SimProcess, costOf: (name: string) => number): void {
  const charge: ChargingHost[typeof chargeKey] = (kind, type) => process.block(costOf(type === '' ? kind : type));
  Object.assign(process.host, { [chargeKey]: charge });
}

export function lookUpCost(costs: CallCosts, name: string): number {
  if (typeof costs === 'number') return costs;
  return Object.hasOwn(costs, name) ? (costs[name] as number) : 0;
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

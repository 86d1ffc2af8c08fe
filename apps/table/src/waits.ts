import type { Host } from '@quorate/interface';

export function pause(host: Host, ms: number): Promise<void> {
  return new Promise((resolve) => void host.at(host.monotonicMs() + ms, resolve));
}

const lastTurns = new WeakMap<Host, Promise<void>>();

/**
 * Lets the node serve its peers between two slices of long work, which reads of a local replica would not: they settle without I/O. Each
 * caller gets a turn of the event loop to itself, so concurrent calls do not add up to one long pause.
 */
export function nextTurn(host: Host): Promise<void> {
  const turn = (lastTurns.get(host) ?? Promise.resolve()).then(() => new Promise<void>((resolve) => host.endOfTurn(resolve)));
  lastTurns.set(host, turn);
  return turn;
}

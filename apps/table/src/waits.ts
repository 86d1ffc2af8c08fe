import type { Host } from '@quorate/interface';

export function pause(host: Host, ms: number): Promise<void> {
  return new Promise((resolve) => void host.at(host.monotonicMs() + ms, resolve));
}

/** Lets the node serve its peers. Reads of a local replica settle without I/O, so a long loop over them would block the event loop. */
export function nextTurn(host: Host): Promise<void> {
  return new Promise((resolve) => host.endOfTurn(resolve));
}

import { crc32, encodeText } from '@quorate/interface';
import type { SimulatedService } from '@quorate/testing/seeds';

/** The command of a request. No two are equal, so the simulator checks that each is applied once. */
export function commandOf(request: number): Uint8Array {
  return encodeText(`request ${request}`);
}

/** What the members replicate: a checksum of all commands in order, which differs if any member applies another sequence. */
export const checksumService: SimulatedService = {
  isUnique: () => true,
  loadCommand: commandOf,
  stateMachine() {
    const state = new Uint32Array(1);
    const bytes = new Uint8Array(state.buffer);
    return {
      name: 'playground',
      version: 1,
      apply: (command) => void state.fill(crc32(command, state[0] ?? 0)),
      query: () => bytes.slice(),
      stateHash: () => state[0] ?? 0,
      snapshot() {
        const chunks = [bytes.slice()];
        return { next: () => chunks.pop(), close: () => undefined };
      },
      restore() {
        const received: number[] = [];
        return { write: (chunk) => void received.push(...chunk), finish: () => bytes.set(received) };
      },
    };
  },
};

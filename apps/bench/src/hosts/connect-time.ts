import { once } from 'node:events';
import { connect } from 'node:net';

/** Returns the shortest of five TCP handshakes, which is about one round trip. Rejects if one fails or takes 10 s. */
export async function connectTimeMs({ address, port }: { readonly address: string; readonly port: number }): Promise<number> {
  let leastMs = Infinity;
  for (let i = 0; i < 5; i++) {
    const beganMs = performance.now();
    const socket = connect(port, address).setTimeout(10_000, () => socket.destroy(new Error(`${address}:${port} is silent`)));
    await once(socket, 'connect');
    leastMs = Math.min(leastMs, performance.now() - beganMs);
    socket.destroy();
  }
  return leastMs;
}

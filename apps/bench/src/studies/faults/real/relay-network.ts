import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { machineClock } from '../../detectors/machine-clock.ts';
import { DelayLine } from '../../../systems/distance/delay-line.ts';

/** A throttled link passes on this much at a time. */
const pieceBytes = 4096;
/** Bytes count as having arrived this long before the relay reads them, because it has to wait for the CPU. */
const catchUpMs = 20;

/** Relays on loopback that delay, throttle and hold the bytes between members. They know nothing of messages. */
export class RelayNetwork {
  /** The limit for each direction of each connection. */
  bytesPerMs: number = Infinity;
  /** The additional delay of all that a member sends, by its position. */
  readonly lateMs: Map<number, number> = new Map();
  readonly #delayMs: number;
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  readonly #cuts = new Map<string, (from: number, to: number) => boolean>();
  readonly #held: (() => void)[] = [];

  constructor(delayMs: number) {
    this.#delayMs = delayMs;
  }

  /** Opens the relay through which member `from` dials member `to`, which listens at `port`. Returns the relay's port. */
  async open(from: number, to: number, port: number): Promise<number> {
    const options = { noDelay: true, allowHalfOpen: true };
    const server = createServer(options, (near) => {
      const far = connect({ ...options, host: '127.0.0.1', port });
      void this.#carry(near, far, [from, to]);
      void this.#carry(far, near, [to, from]);
    });
    this.#servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }

  /** Holds all bytes, and the end of a connection, in the directions that match. Replaces an earlier cut of that name. */
  cut(name: string, matches: (from: number, to: number) => boolean): void {
    this.#cuts.set(name, matches);
    for (const resume of this.#held.splice(0)) resume();
  }

  heal(): void {
    this.bytesPerMs = Infinity;
    this.lateMs.clear();
    this.#cuts.clear();
    for (const resume of this.#held.splice(0)) resume();
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    this.heal();
    await Promise.all(this.#servers.map((server) => new Promise((resolve) => void server.close(resolve))));
  }

  async #carry(source: Socket, target: Socket, direction: readonly [number, number]): Promise<void> {
    this.#sockets.add(source);
    source.once('close', () => this.#sockets.delete(source)).on('error', () => source.destroy());
    const line = new DelayLine();
    let dueMs = 0;
    const pass = async (deliver: () => void): Promise<void> => {
      while ([...this.#cuts.values()].some((matches) => matches(...direction))) {
        await new Promise<void>((resume) => void this.#held.push(resume));
        dueMs = machineClock();
      }
      line.add(machineClock() + this.#delayMs + (this.lateMs.get(direction[0]) ?? 0), deliver);
    };
    let isIdle = true;
    try {
      for await (const chunk of source as AsyncIterable<Buffer>) {
        if (isIdle) dueMs = Math.max(dueMs, machineClock() - catchUpMs);
        for (let at = 0; at < chunk.length; at += pieceBytes) {
          const piece = chunk.subarray(at, at + pieceBytes);
          const now = machineClock();
          dueMs = this.bytesPerMs === Infinity ? now : dueMs + piece.length / this.bytesPerMs;
          if (dueMs > now) await sleep(dueMs - now);
          await pass(() => void target.write(piece));
        }
        // While bytes wait, a late timer is made up for, so that the rate holds on a busy machine.
        isIdle = source.readableLength === 0;
      }
    } catch {
      // A member that is down refuses or resets the connection. The other end learns of that as of any other end.
    }
    await pass(() => target.destroySoon());
  }
}

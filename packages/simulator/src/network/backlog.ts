import type { Lane } from '@quorate/interface';

/** The size of a socket's send buffer. Linux starts below this, and grows it to as much as 4 MiB on a fast link. */
export const socketBufferBytes = 262_144;

interface Waiting {
  readonly lane: Lane;
  readonly frame: Uint8Array;
}

/** The frames that wait for one direction of a narrow link: first in their lanes, and then in the socket, where nothing overtakes. */
export class Backlog {
  readonly to: number;
  /** The bytes per millisecond that the link gets at present. */
  rate = 0;
  /** The size of the frames that have not left yet. */
  bytes = 0;
  private readonly transmitted: (lane: Lane, frame: Uint8Array) => void;
  private readonly lanes: Record<Lane, Waiting[]> = { control: [], log: [], bulk: [] };
  private readonly socket: Waiting[] = [];
  private socketBytes = 0;
  /** The part of the socket's first frame that has left. */
  private carriedBytes = 0;

  constructor(to: number, transmitted: (lane: Lane, frame: Uint8Array) => void) {
    this.to = to;
    this.transmitted = transmitted;
  }

  get isEmpty(): boolean {
    return this.socket.length === 0;
  }

  /** The time until the next frame has left, at the present rate. */
  get nextMs(): number {
    const [first] = this.socket;
    return first === undefined || this.rate === 0 ? Infinity : Math.max(0, first.frame.length - this.carriedBytes) / this.rate;
  }

  /** The time until the socket is empty, which is all that a closed link still sends. It is 0 while a partition stops the link. */
  get drainMs(): number {
    return this.rate === 0 ? 0 : (this.socketBytes - this.carriedBytes) / this.rate;
  }

  add(lane: Lane, frame: Uint8Array): void {
    this.bytes += frame.length;
    this.lanes[lane].push({ lane, frame });
    this.fillSocket();
  }

  /** Lets time pass, at most `nextMs`. */
  carry(ms: number): void {
    this.carriedBytes += ms * this.rate;
    this.fillSocket();
  }

  /** Passes on the first frame, whose last byte has left. */
  finishFrame(): void {
    const { lane, frame } = this.socket.shift() as Waiting;
    this.bytes -= frame.length;
    this.socketBytes -= frame.length;
    this.carriedBytes = 0;
    this.fillSocket();
    this.transmitted(lane, frame);
  }

  /** A frame is written as a whole once its first byte fits, because a stream cannot interleave frames. */
  private fillSocket(): void {
    const { control, log, bulk } = this.lanes;
    while (this.socketBytes - this.carriedBytes < socketBufferBytes) {
      const next = control.shift() ?? log.shift() ?? bulk.shift();
      if (next === undefined) return;
      this.socketBytes += next.frame.length;
      this.socket.push(next);
    }
  }
}

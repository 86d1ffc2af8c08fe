import type { MessageCodec } from '@quorate/interface';

/** The maximum number of messages that are kept. Older ones were delivered or lost long ago. */
const keptMessages = 65_536;

/**
 * A codec that sends a 4-byte handle instead of encoding the message, which stays in memory. It is faster than a real codec.
 * Because sender and receivers share the object, it also exposes code that modifies a message after sending it. All members of a
 * simulation must share one instance.
 */
export class HandleCodec<M> implements MessageCodec<M> {
  readonly protocol: string;
  readonly version: number;
  private readonly kept: (M | undefined)[] = [];
  private count = 0;

  constructor(real: MessageCodec<M>) {
    this.protocol = real.protocol;
    this.version = real.version;
  }

  encode(message: M): Uint8Array {
    const number = this.count++;
    this.kept[number % keptMessages] = message;
    const head = new Uint8Array(4);
    for (let i = 0; i < 4; i++) head[i] = (number >>> (8 * i)) & 0xff;
    return head;
  }

  decode(head: Uint8Array): M | undefined {
    if (head.length !== 4) return undefined;
    let number = 0;
    for (let i = 3; i >= 0; i--) number = number * 256 + (head[i] ?? 0);
    return number < this.count && number >= this.count - keptMessages ? this.kept[number % keptMessages] : undefined;
  }
}

import { splitWords } from './split-words.ts';

/** A parsed reply. A simple string and a bulk string are both a string, and a RESP3 map is a flat array, as in RESP2. */
export type RespReply = string | number | null | { readonly error: string } | readonly RespReply[];

/** Malformed or oversized input. The stream cannot be resumed after it, so close the connection. The message quotes no input. */
export class RespError extends Error {
  override readonly name = 'RespError';
}

const maxDepth = 8;
const lineFeed = 10;
const carriageReturn = 13;
const noBytes = Buffer.alloc(0);

/** The received bytes that are not parsed yet. No byte is searched twice, and growth doubles, so time is linear however input is split. */
class Input {
  #bytes: Buffer = noBytes;
  #start = 0;
  #end = 0;
  /** How many unread bytes are known to hold no line feed. */
  #searched = 0;
  /** How many bytes of the current message have been read. */
  #used = 0;
  readonly #maxBytes: number;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  push(chunk: Uint8Array): void {
    const unread = this.#end - this.#start;
    if (this.#end + chunk.length > this.#bytes.length) {
      const grown = Buffer.allocUnsafe(2 * unread + chunk.length);
      this.#bytes.copy(grown, 0, this.#start, this.#end);
      [this.#bytes, this.#start, this.#end] = [grown, 0, unread];
    }
    this.#bytes.set(chunk, this.#end);
    this.#end += chunk.length;
  }

  /** Reads a line, which ends with LF or CRLF. Returns undefined if it is incomplete. */
  line(): string | undefined {
    const unread = this.#bytes.subarray(this.#start, this.#end);
    const length = unread.indexOf(lineFeed, this.#searched);
    this.#searched = length < 0 ? unread.length : 0;
    this.expect(length < 0 ? unread.length : length + 1);
    return length < 0 ? undefined : this.#take(unread[length - 1] === carriageReturn ? length - 1 : length, length + 1);
  }

  /** Reads the body of a bulk string. Returns undefined if it is incomplete. */
  bulk(length: number): string | undefined {
    this.expect(length + 2);
    const end = this.#start + length;
    if (end + 2 > this.#end) return undefined;
    if (this.#bytes[end] !== carriageReturn || this.#bytes[end + 1] !== lineFeed) {
      throw new RespError('a bulk string does not end with CRLF after its stated length');
    }
    return this.#take(length, length + 2);
  }

  /** Throws if the current message would be too large with this many more bytes. */
  expect(bytes: number): void {
    if (this.#used + bytes > this.#maxBytes) throw new RespError(`a message may have at most ${this.#maxBytes} bytes`);
  }

  endMessage(): void {
    this.#used = 0;
  }

  #take(textBytes: number, bytes: number): string {
    const text = this.#bytes.toString('utf8', this.#start, this.#start + textBytes);
    this.#start += bytes;
    this.#used += bytes;
    if (this.#start === this.#end) [this.#bytes, this.#start, this.#end] = [noBytes, 0, 0];
    return text;
  }
}

/** Parses what clients send: arrays of bulk strings, and inline lines. After each `push`, call `next` until it returns undefined. */
export class RequestParser {
  readonly #input: Input;
  #words: string[] = [];
  #wordsLeft = 0;
  #bulkLength: number | undefined;

  constructor(maxBytes: number = 64 * 1024) {
    this.#input = new Input(maxBytes);
  }

  push(chunk: Uint8Array): void {
    this.#input.push(chunk);
  }

  /** Returns the words of the next request (none for an empty line), or undefined if it is incomplete. Throws {@link RespError}. */
  next(): string[] | undefined {
    do {
      const text = this.#bulkLength === undefined ? this.#input.line() : this.#input.bulk(this.#bulkLength);
      if (text === undefined) return undefined;
      this.#accept(text);
    } while (this.#wordsLeft > 0);
    const words = this.#words;
    this.#words = [];
    this.#input.endMessage();
    return words;
  }

  #accept(text: string): void {
    if (this.#bulkLength !== undefined) {
      this.#words.push(text);
      this.#wordsLeft--;
      this.#bulkLength = undefined;
    } else if (this.#wordsLeft > 0) {
      if (!text.startsWith('$')) throw new RespError("expected '$': each element of a request is a bulk string");
      this.#bulkLength = numberIn(text, 0, 'bulk length');
    } else if (text.startsWith('*')) {
      this.#wordsLeft = numberIn(text, -1, 'multibulk length');
      this.#input.expect(this.#wordsLeft);
    } else {
      const words = splitWords(text);
      if (words === undefined) throw new RespError('unbalanced quotes in request');
      this.#words = words;
    }
  }
}

/** Parses what servers send: RESP2, and RESP3's maps, pushes and null. After each `push`, call `next` until it returns undefined. */
export class ReplyParser {
  readonly #input: Input;
  /** The arrays that still lack elements, outermost first. */
  readonly #open: { readonly items: RespReply[]; readonly length: number }[] = [];
  #bulkLength: number | undefined;

  constructor(maxBytes: number = 1024 * 1024) {
    this.#input = new Input(maxBytes);
  }

  push(chunk: Uint8Array): void {
    this.#input.push(chunk);
  }

  /** Returns the next reply, which may be null, or undefined if it is incomplete. Throws {@link RespError}. */
  next(): RespReply | undefined {
    for (;;) {
      const isBulk = this.#bulkLength !== undefined;
      const text = isBulk ? this.#input.bulk(this.#bulkLength ?? 0) : this.#input.line();
      if (text === undefined) return undefined;
      this.#bulkLength = undefined;
      let value = isBulk ? text : this.#valueOf(text);
      while (value !== undefined) {
        const array = this.#open.at(-1);
        if (array === undefined) {
          this.#input.endMessage();
          return value;
        }
        value = array.items.push(value) === array.length ? this.#open.pop()?.items : undefined;
      }
    }
  }

  /** Returns the value of a line, or undefined if the line only begins one. */
  #valueOf(line: string): RespReply | undefined {
    const type = line.charAt(0);
    if (type === '+') return line.slice(1);
    if (type === '-') return { error: line.slice(1) };
    if (type === ':') return numberIn(line, -Infinity, 'integer');
    if (line === '_' || line === '$-1' || line === '*-1') return null;
    if (type === '$') return void (this.#bulkLength = numberIn(line, 0, 'bulk length'));
    if (type !== '*' && type !== '%' && type !== '>') throw new RespError('the reply does not begin with a RESP type');
    const length = numberIn(line, 0, 'multibulk length') * (type === '%' ? 2 : 1);
    this.#input.expect(length);
    if (length === 0) return [];
    if (this.#open.length === maxDepth) throw new RespError(`arrays may be nested at most ${maxDepth} deep`);
    return void this.#open.push({ items: [], length });
  }
}

function numberIn(line: string, min: number, what: string): number {
  const number = /^.-?\d{1,19}$/u.test(line) ? Number(line.slice(1)) : Number.NaN;
  if (number >= min) return number;
  throw new RespError(`invalid ${what}`);
}

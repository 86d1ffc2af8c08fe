import { connect } from 'node:http2';
import { setTimeout as pause } from 'node:timers/promises';
import { createUnaryCaller } from '@quorate/processes';

export const timeoutMs = 120_000;
const prefixBytes = 5;

/** Calls a method `count` times, `atOnce` at a time over one connection, and returns how long each call took, in milliseconds. */
export async function callMany({ url, system }, { method, count, atOnce, requestOf, check }) {
  const caller = createUnaryCaller(url);
  const waitsMs = [];
  let sent = 0;
  let refused = 0;
  // A busy member may refuse a call without carrying it out. It is sent again, and its time runs on.
  const call = (request, startMs) =>
    caller.call(`/etcdserverpb.${method}`, request, timeoutMs).catch(async (error) => {
      if (error.message !== 'etcdserver: too many requests' || performance.now() > startMs + timeoutMs) throw error;
      refused++;
      await pause(25);
      return call(request, startMs);
    });
  const work = async () => {
    while (sent < count) {
      const request = requestOf(sent++);
      const startMs = performance.now();
      const answer = await call(request, startMs);
      waitsMs.push(performance.now() - startMs);
      check?.(answer);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work)).finally(() => caller.close());
  if (refused > 0) console.log(`(${system} refused ${method} ${refused} times)`);
  return waitsMs;
}

/** A stream in both directions, on a connection of its own. */
class Stream {
  #session;
  #stream;
  #chunks;
  #rest = Buffer.alloc(0);

  constructor(url, method) {
    this.#session = connect(url);
    this.#stream = this.#session.request({
      ':method': 'POST',
      ':path': `/etcdserverpb.${method}`,
      'content-type': 'application/grpc',
      te: 'trailers',
    });
    this.#stream.setTimeout(timeoutMs, () => this.#stream.destroy(new Error(`${method} fell silent`)));
    this.#chunks = this.#stream[Symbol.asyncIterator]();
  }

  send(messages) {
    const frames = messages.flatMap((message) => {
      const prefix = Buffer.alloc(prefixBytes);
      prefix.writeUInt32BE(message.length, 1);
      return [prefix, message];
    });
    this.#stream.write(Buffer.concat(frames));
  }

  /** Reads messages until the numbers that `take` returns for them add up to `count`. */
  async receive(count, take) {
    for (let left = count; left > 0;) {
      const end = this.#rest.length < prefixBytes ? Infinity : prefixBytes + this.#rest.readUInt32BE(1);
      if (end <= this.#rest.length) {
        left -= take(this.#rest.subarray(prefixBytes, end));
        this.#rest = this.#rest.subarray(end);
      } else {
        const { value, done } = await this.#chunks.next();
        if (done) throw new Error(`a stream ended while ${left} answers were due`);
        this.#rest = Buffer.concat([this.#rest, value]);
      }
    }
  }

  close() {
    this.#session.destroy();
  }
}

/** One stream on each of 100 connections, spread over the members. */
export function openStreams({ members }, method) {
  return Array.from({ length: 100 }, (_, place) => new Stream(members[place % members.length].url, method));
}

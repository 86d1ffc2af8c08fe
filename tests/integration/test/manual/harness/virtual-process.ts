import { createInterface } from 'node:readline';
import { PassThrough, Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { ConsensusError } from '@quorate/interface';
import { defineState } from '@quorate/member';
import { isRefused } from '@quorate/shards';
import type { Scope } from './printed.ts';

export interface Response {
  readonly status: number;
  readonly body: string;
}

type Handler = (request: Readable, response: object) => unknown;

/** What a process needs from the run that it belongs to. */
export interface Surroundings {
  sleep(ms: number): Promise<void>;
  now(): number;
  print(line: string, by: VirtualProcess): void;
}

/** One run of an example's program, with its input, output, timers and HTTP server in memory and in virtual time. */
export class VirtualProcess {
  readonly name: string;
  readonly lines: string[] = [];
  readonly startMs: number;
  isAlive = true;
  pausedUntilMs = 0;
  #handler: Handler | undefined;
  readonly #input = new PassThrough();
  readonly #surroundings: Surroundings;

  constructor(name: string, surroundings: Surroundings) {
    this.name = name;
    this.startMs = surroundings.now();
    this.#surroundings = surroundings;
  }

  get isServing(): boolean {
    return this.isAlive && this.#handler !== undefined;
  }

  /** Returns the stand-ins for Node and for the exports that are the same in every example. */
  scope(argument: string): Scope {
    const print = (...words: unknown[]): void => {
      if (!this.isAlive) return;
      this.lines.push(words.join(' '));
      this.#surroundings.print(words.join(' '), this);
    };
    return {
      console: { log: print, error: print },
      process: { argv: ['node', 'example', argument], pid: 1, stdin: this.#input, once: () => undefined, exit: () => undefined },
      setTimeout: async (ms: number, _value: unknown, options?: { signal: AbortSignal }) => {
        await this.sleep(ms);
        options?.signal.throwIfAborted();
      },
      createServer: (handler: Handler) => ({ listen: () => this.serve(handler) }),
      parseArgs: (config: object) => parseArgs({ ...config, args: [] }),
      createInterface,
      text,
      defineState,
      isRefused,
      ConsensusError,
    };
  }

  /** Lasts at least until the end of a pause. */
  async sleep(ms: number): Promise<void> {
    const surroundings = this.#surroundings;
    await surroundings.sleep(ms);
    while (this.pausedUntilMs > surroundings.now()) await surroundings.sleep(this.pausedUntilMs - surroundings.now() + 0.01);
  }

  type(line: string): void {
    this.#input.write(`${line}\n`);
  }

  serve(handler: Handler): void {
    this.#handler = handler;
  }

  /** Makes an HTTP request. The status is 503 while the process does not listen. */
  request(method: string, url: string, body = ''): Promise<Response> {
    const headers = { host: 'localhost' };
    return new Promise((resolve) => {
      const response = {
        statusCode: 200,
        writeHead: (statusCode: number) => Object.assign(response, { statusCode }),
        end: (sent: string | Uint8Array) => resolve({ status: response.statusCode, body: Buffer.from(sent).toString().trim() }),
      };
      if (this.isServing) this.#handler?.(Object.assign(Readable.from([body]), { method, url, headers }), response);
      else response.writeHead(503).end('');
    });
  }
}

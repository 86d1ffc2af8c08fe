import type { ServerHttp2Session } from 'node:http2';

/** What the server knows about one client's connection. */
export class Connection {
  readonly commonName: string | undefined;
  private readonly session: ServerHttp2Session;
  private readonly maxCalls: number;
  private streams = 0;
  private allowed: number;

  constructor(session: ServerHttp2Session, commonName: string | undefined, maxCalls: number) {
    this.session = session;
    this.commonName = commonName;
    this.maxCalls = maxCalls;
    this.allowed = maxCalls;
  }

  /** Counts a stream that opens or closes. HTTP/2's limit rises with them: some clients open one per watcher, and their calls would wait for ever. */
  count(change: 1 | -1): void {
    this.streams += change;
    if (this.allowed - this.streams >= this.maxCalls / 2 || this.session.destroyed) return;
    this.allowed *= 2;
    this.session.settings({ maxConcurrentStreams: this.allowed });
  }
}

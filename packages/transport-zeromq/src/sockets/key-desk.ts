import { Router, type Context } from 'zeromq';

// A waiting `receive` keeps the process alive, and only its timeout ends it.
const waitMs = 100;

/**
 * Answers ZeroMQ's question whether a key may connect (ZAP, ZeroMQ RFC 27). Messages do not tell the key of their sender, so each accepted
 * connection asks under a domain of its own. The socket is never closed: a handshake may be about to write to it.
 */
export class KeyDesk {
  private readonly router: Router;
  private readonly judges = new Map<string, (key: Buffer) => boolean>();
  private lastDomain = 0;
  private isServing = false;

  constructor(context: Context) {
    this.router = new Router({ context, linger: 0, receiveTimeout: waitMs });
    this.router.bindSync('inproc://zeromq.zap.01');
  }

  /** Returns the domain for one handshake. `judge` receives the public key whose private part the other end has proven to hold. */
  expect(judge: (key: Buffer) => boolean): string {
    const domain = String(++this.lastDomain);
    this.judges.set(domain, judge);
    if (!this.isServing) void this.serve();
    return domain;
  }

  forget(domain: string): void {
    this.judges.delete(domain);
  }

  private async serve(): Promise<void> {
    this.isServing = true;
    while (this.judges.size > 0) {
      try {
        await this.router.send(this.answer(await this.router.receive()));
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      }
    }
    this.isServing = false;
  }

  /** A request has route, delimiter, version and id, which its answer repeats; then domain, address, routing id, mechanism and key. */
  private answer(request: readonly Buffer[]): (Buffer | string)[] {
    const domain = String(request[4]);
    const key = request[8];
    const isAllowed = key !== undefined && this.judges.get(domain)?.(key) === true;
    this.forget(domain);
    return [...request.slice(0, 4), isAllowed ? '200' : '400', '', '', ''];
  }
}

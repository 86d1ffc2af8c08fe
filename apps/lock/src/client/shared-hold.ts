import { type ClientLock, type HeldLock, releasedError } from './held-lock.ts';
import { linked } from './timers.ts';

/** One grant of a shared lock, which all readers of this client use. The service lets a session re-enter a grant only 64 times. */
export class SharedHold {
  private readonly lock: ClientLock;
  private readers = 0;
  private delay: { readonly ms: number; readonly isSet: Promise<unknown> };

  constructor(lock: ClientLock, delayMs: number) {
    this.lock = lock;
    this.delay = { ms: delayMs, isSet: Promise.resolve() };
  }

  /** Asks the service whether another session waits for the lock, or an administrator has taken it. Never rejects. */
  async look(): Promise<'open' | 'wanted' | 'lost'> {
    const [isValid, waiting] = await Promise.all([this.lock.isValid(), this.lock.waiting()]);
    if (!isValid) return 'lost';
    return waiting > 0 ? 'wanted' : 'open';
  }

  /** Raises the lock delay with `set`, unless the grant has at least that delay already. */
  async delayAtLeast(ms: number, set: () => Promise<unknown>): Promise<void> {
    const isOwn = !(ms <= this.delay.ms);
    if (isOwn) this.delay = { ms, isSet: set() };
    const { delay } = this;
    try {
      await delay.isSet;
    } catch (error) {
      if (this.delay === delay) this.delay = { ms: 0, isSet: Promise.resolve() };
      if (isOwn) throw error;
      // Another reader's request has failed, perhaps only because that reader has given up.
      await this.delayAtLeast(ms, set);
    }
  }

  /** Adds a reader. The last one to release its part releases the grant. */
  join(): HeldLock {
    const { lock } = this;
    const own = linked([lock.signal]);
    let released: Promise<boolean> | undefined;
    const releaseOnce = (): Promise<boolean> => {
      const { isHeld } = lock;
      own.abort(releasedError());
      own.unlink();
      if (--this.readers === 0) return lock.release();
      // The last reader's release may overtake the question, which then says nothing.
      return isHeld
        ? lock.isValid().then((isValid) => isValid || (this.readers === 0 && lock.release()))
        : Promise.resolve(false);
    };
    const release = (): Promise<boolean> => (released ??= releaseOnce());
    this.readers += 1;
    return {
      name: lock.name,
      token: lock.token,
      signal: own.signal,
      remainingMs: () => (released === undefined ? lock.remainingMs() : 0),
      release,
      [Symbol.asyncDispose]: async () => void (await release()),
    };
  }
}

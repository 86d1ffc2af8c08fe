import type { Address } from '../../machine/redis/group.ts';
import type { RedisConnection } from './dial.ts';
import { authCommand, type ProbeOwner } from './server-probe.ts';

/** A paused server holds this back like a write, though it changes no key. ACLs for Sentinel allow the channel. */
const heldCommand = ['PUBLISH', '__sentinel__:hello', ''];

/**
 * Notices a primary that holds all writes, as after `CLIENT PAUSE WRITE`, while it answers `PING` and `INFO`. Each check has its own
 * connection, because a held command blocks all that follow it.
 */
export class PauseProbe {
  isPaused = false;
  readonly #owner: Pick<ProbeOwner, 'dial' | 'now' | 'settings'>;
  #connection: RedisConnection | undefined;
  #isHeld = false;
  #nextCheckMs = 0;

  constructor(owner: Pick<ProbeOwner, 'dial' | 'now' | 'settings'>) {
    this.#owner = owner;
  }

  /** Ends the last check and begins another, if that is due. */
  tick(primary: Address): void {
    const [nowMs, settings] = [this.#owner.now(), this.#owner.settings()];
    if (nowMs < this.#nextCheckMs) return;
    this.#nextCheckMs = nowMs + Math.max(500, settings.downAfterMs / 4);
    const wasHeld = this.#isHeld;
    this.reset();
    this.isPaused = wasHeld;
    const connection = (this.#connection = this.#owner.dial(primary, () => this.reset()));
    const auth = authCommand(settings);
    if (auth) connection.send(auth, () => undefined);
    // Without an answer to this, the silence may be the network's.
    connection.send(['PING'], () => (this.#isHeld = true));
    connection.send(heldCommand, () => this.reset());
  }

  /** Closes the connection, and forgets what it has shown. */
  reset(): void {
    this.#connection?.close();
    this.#connection = undefined;
    this.isPaused = this.#isHeld = false;
  }
}

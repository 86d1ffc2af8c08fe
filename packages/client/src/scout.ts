import type { MemberId } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import type { ResolvedClientOptions } from './options.ts';

/** The transport's id of the lone endpoint. The dials of a scout have the following ones. */
const linkedPeer = 1;
const dialsPerStall = 3;

/**
 * Dials a lone endpoint a second time, beside the link, to learn whether it is a load balancer. Leaving a silent member on suspicion
 * would be harmful if there is no other: it may be busy with a long query, which would then be sent and run again.
 */
export class Scout {
  /** The transport's id of the current dial. */
  peer: MemberId | undefined;
  readonly #options: ResolvedClientOptions;
  readonly #alarm: Alarm;
  #dials = dialsPerStall;

  constructor(options: ResolvedClientOptions) {
    this.#options = options;
    this.#alarm = new Alarm(options.host, () => this.#dial());
  }

  begin(): void {
    this.#dials = 0;
    this.#dial();
  }

  /** Ends the current dial. The next one follows in its time, because a balancer may have chosen the same member again. */
  hangUp(): void {
    if (this.peer !== undefined) this.#setPeer(undefined);
  }

  end(): void {
    this.#alarm.clear();
    this.hangUp();
  }

  #dial(): void {
    if (this.#dials === dialsPerStall) return this.hangUp();
    this.#setPeer(linkedPeer + ++this.#dials);
    this.#alarm.set(this.#options.host.monotonicMs() + this.#options.dialTimeoutMs);
  }

  #setPeer(peer: MemberId | undefined): void {
    const { transport, endpoints: urls } = this.#options;
    this.peer = peer;
    transport.setPeers([{ id: linkedPeer, urls }, ...(peer === undefined ? [] : [{ id: peer, urls }])]);
  }
}

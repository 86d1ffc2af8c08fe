import type { ConsensusError, MemberId } from '@quorate/interface';
import type { Refusal } from '../membership/plan-change.ts';
import type { ProtocolChange } from '../replica-hooks.ts';
import type { EraParts } from './era-parts.ts';
import { Conversion } from './conversion.ts';
import { EraCatchUp } from './era-catch-up.ts';
import { decodeEraMessage } from './era-messages.ts';
import type { ChangeRequest, EraMessage, SendEra } from './era-messages.ts';
import { encodeJson } from './era.ts';
import { ProtocolCall } from './protocol-call.ts';
import { Sealing } from './sealing.ts';

/** Coordinates the changes of protocol on one member. docs/internals/protocol-change.md describes the steps, and why they are safe. */
export class Eras<M> {
  /** The time of the next poll, or Infinity if nothing is in progress and all connected peers are in this member's era. */
  controlDeadlineMs: number = Number.POSITIVE_INFINITY;
  readonly conversion: Conversion<M>;
  private readonly parts: EraParts<M>;
  readonly sealing: Readonly<Sealing<M>>;
  private readonly catchUp: EraCatchUp<M>;
  private readonly pollMs: number;
  private call: ProtocolCall<M> | undefined;
  private isConfirming = false;
  private lastToken = 0;

  constructor(parts: EraParts<M>) {
    this.parts = parts;
    this.pollMs = Math.max(50, parts.member.options.graceMs / 10);
    this.sealing = new Sealing(parts);
    this.conversion = new Conversion(parts, () => {
      for (const peer of parts.links.peers()) this.announce(peer);
      this.call?.converted();
    });
    this.catchUp = new EraCatchUp(parts, this.conversion, this.send);
  }

  private readonly send: SendEra = (to, message) => {
    const { member, links } = this.parts;
    const link = links.linkOf(to);
    if (to === member.options.self) member.post(() => this.handle(to, message));
    else if (link !== undefined)
      links.sendRuntime(link, 'control', { kind: 'era' }, [encodeJson(message)], member.protocols.eraNumber);
  };

  /** Tells a peer of this member's era. A member that hears nothing assumes era 0. */
  announce(peer: MemberId): void {
    const { member, links } = this.parts;
    if (member.protocols.era !== undefined) this.send(peer, { do: 'announce', yours: links.eraOf(peer) ?? 0 });
  }

  begin(change: ProtocolChange, deadlineMs: number, done: (error: ConsensusError | undefined) => void): void {
    const { parts, send } = this;
    const { member } = parts;
    const notRunning = member.notRunning();
    if (notRunning !== undefined) return done(notRunning);
    if (this.call?.isOver === false)
      return done(member.error('E_CHANGE_IN_PROGRESS', 'another change of protocol is in progress. Wait for it.', 'not-applied'));
    this.call = new ProtocolCall(
      { parts, send, nextToken: () => ++this.lastToken, refusalMs: 30 * this.pollMs },
      change,
      deadlineMs,
      done,
    );
  }

  /** Handles a peer's message. Returns false if it is malformed. */
  take(peer: MemberId, raw: Uint8Array): boolean {
    const message = decodeEraMessage(raw);
    if (message !== undefined) this.handle(peer, message);
    return message !== undefined;
  }

  private handle(peer: MemberId, message: EraMessage): void {
    switch (message.do) {
      case 'announce':
        return message.yours < this.parts.member.protocols.eraNumber ? this.announce(peer) : undefined;
      case 'reply':
        return this.call?.replied(peer, message.token, message.refusal);
      case 'ask':
        return this.catchUp.asked(peer);
      case 'offer':
        return this.catchUp.offered(peer, message.era, { ...message.meta, core: Uint8Array.from(message.core) });
      default:
        return this.serve(message.do, message.request, (refusal) =>
          this.send(peer, { do: 'reply', token: message.token, refusal }),
        );
    }
  }

  private serve(step: 'check' | 'prepare' | 'seal', request: ChangeRequest, reply: (refusal?: Refusal) => void): void {
    const { member, apply, snapshots } = this.parts;
    const { name, repairs, healing } = member.options;
    member.protocols.findTarget(request, (found) => {
      if (!('core' in found)) return reply(found);
      if ((repairs ?? healing) !== undefined && !found.core.abilities.reconfigure)
        return reply({
          code: 'E_USAGE',
          text: `${name} has self-repair or standbys, but ${request.protocol} does not support membership changes. Restart it without them.`,
        });
      if (apply.applied < request.applied)
        return reply({ code: 'E_NOT_CAUGHT_UP', text: `${name} has not caught up. Try again later.` });
      // A member that misses the seal needs a snapshot.
      if (snapshots.guard.isFull)
        return reply({ code: 'E_UNAVAILABLE', text: `${name} has no room for a snapshot. Free disk space.` });
      if (step === 'check') return reply();
      if (step === 'seal') return this.sealing.begin(request, found.core, member.now() + 10 * this.pollMs);
      return this.conversion.unbind((failed) =>
        reply(failed && { code: 'E_UNAVAILABLE', text: `${name} cannot prepare its storage: ${failed.text}` }),
      );
    });
  }

  /** Called after the core's effects, in every turn while `controlDeadlineMs` is finite. */
  proceed(now: number): void {
    const { member, links } = this.parts;
    if (member.core === undefined || member.state === 'starting') return;
    const isPoll = now >= this.controlDeadlineMs;
    this.conversion.proceed(now);
    const isSealing = this.sealing.proceed(now);
    this.call?.proceed(now, isPoll);
    if (this.call?.isOver === true) this.call = undefined;
    this.confirm();
    const differing = links.peers().filter((peer) => links.eraOf(peer) !== member.protocols.eraNumber);
    if (isPoll || differing.length === 0) this.catchUp.poll();
    if (isPoll) for (const peer of differing) this.announce(peer);
    const isBusy = isSealing || this.conversion.isActive || this.call !== undefined || differing.length > 0;
    if (isPoll || !isBusy) this.controlDeadlineMs = Number.POSITIVE_INFINITY;
    if (isBusy)
      this.controlDeadlineMs = Math.min(
        this.controlDeadlineMs,
        now + this.pollMs,
        this.call?.deadlineMs ?? Number.POSITIVE_INFINITY,
      );
  }

  private confirm(): void {
    const { call } = this;
    const { member, reads, apply } = this.parts;
    if (call === undefined || call.isConfirmed || this.isConfirming) return;
    this.isConfirming = true;
    reads.confirm(() => {
      this.isConfirming = false;
      call.isConfirmed = true;
      member.roster.adoptApplied(apply.applied);
      member.request();
    });
  }

  giveUpAll(): void {
    this.call?.end({ code: 'E_STOPPED', text: 'this member has stopped. Ask another member.' });
  }

  get isWaiting(): boolean {
    return Number.isFinite(this.controlDeadlineMs);
  }
}

import { LeaseGrantRequest, LeaseRevokeRequest, PutRequest } from '@quorate/codec-protobuf/etcd';
import { encodeText } from '@quorate/interface';
import { Method, replyStatus, Status, withMethod } from '@quorate/kv/state-machine';
import { renewCommand, replyHeadBytes } from '@quorate/kv/internal';
import { drawKinds } from '@quorate/simulator/internal';
import type { Action, SimulationContext } from '@quorate/simulator';
import { ClockGain } from '../clock-gain.ts';
import type { LeaseReplay } from './lease-replay.ts';

const meanPauseMs = 250;
const leasedKeys = 6;
/** Allows for a member's clock advancing during a turn, while virtual time stands still. */
const toleranceMs = 2;

/** Sends a command through one of the clients. After an error, `done` receives undefined. */
type Submit = (command: Uint8Array, done: (reply: Uint8Array | undefined, sentMs: number) => void) => void;

interface Lease {
  readonly id: bigint;
  readonly ttlMs: number;
  /** When the last acknowledged grant or renewal was sent. */
  renewedMs: number;
}

/**
 * A client that takes one lease after another during the fault phase. It attaches keys to the lease, renews it, and then revokes
 * it or lets it expire.
 */
export class LeaseHolder {
  private readonly scene: SimulationContext;
  private readonly replay: LeaseReplay;
  private readonly submit: Submit;
  private readonly random: () => number;
  private readonly granted: Lease[] = [];
  private readonly clockGain = new ClockGain();
  private readonly problems: string[] = [];
  private held: Lease | undefined;
  private turns = 0;

  constructor(scene: SimulationContext, replay: LeaseReplay, submit: Submit) {
    this.scene = scene;
    this.replay = replay;
    this.submit = submit;
    this.random = scene.world.chance.stream(drawKinds.workload, 0);
  }

  scheduleNext(): void {
    this.later(this.random() * 2 * meanPauseMs, () => {
      this.turns += 1;
      if (this.held === undefined) this.grant();
      else this.use(this.held);
      this.scheduleNext();
    });
  }

  struck(action: Action): void {
    this.clockGain.struck(action, this.scene.world.time.nowMs);
  }

  check(): void {
    for (const { id, ttlMs, renewedMs } of this.granted) {
      const endMs = this.replay.expiredMs.get(id) ?? Infinity;
      if (endMs - renewedMs + this.clockGain.between(renewedMs, endMs) + toleranceMs < ttlMs)
        this.problems.push(`lease ${id} of ${ttlMs} ms expired ${Math.round(endMs - renewedMs)} ms after a renewal was sent`);
    }
    for (const text of this.problems) this.scene.world.ledger.violate('lasting-leases', text);
  }

  private later(delayMs: number, run: () => void): void {
    const { world, plan } = this.scene;
    if (world.time.nowMs + delayMs < plan.chaosMs) world.time.at(world.time.nowMs + delayMs, run);
  }

  private grant(): void {
    const request = LeaseGrantRequest.create({ ID: BigInt(this.turns), TTL: this.random() < 0.85 ? 1 : 2 });
    this.submit(withMethod(Method.leaseGrant, LeaseGrantRequest.encode(request)), (reply, sentMs) => {
      // Grants fail until the cluster has activated the state machine version that supports leases.
      if (reply === undefined || replyStatus(reply) !== Status.ok) return;
      this.held = { id: request.ID, ttlMs: request.TTL * 1000, renewedMs: sentMs };
      this.granted.push(this.held);
    });
  }

  private use(lease: Lease): void {
    const roll = this.random();
    if (roll < 0.35) return this.renew(lease);
    if (roll < 0.8) {
      const key = encodeText(`l${Math.floor(this.random() * leasedKeys)}`);
      const request = PutRequest.create({ key, value: encodeText(`leased-${this.turns}`), lease: lease.id });
      return this.submit(withMethod(Method.put, PutRequest.encode(request)), (reply) => {
        if (reply !== undefined && replyStatus(reply) !== Status.ok) this.gone(lease);
      });
    }
    this.held = undefined;
    if (roll < 0.87) {
      const request = LeaseRevokeRequest.create({ ID: lease.id });
      return this.submit(withMethod(Method.leaseRevoke, LeaseRevokeRequest.encode(request)), (reply) => {
        if (reply !== undefined) this.gone(lease);
      });
    }
    // A last renewal races with the expiry.
    const leftMs = Math.max(lease.renewedMs + lease.ttlMs - this.scene.world.time.nowMs, 0);
    return this.later(leftMs + this.random() * 60, () => this.renew(lease));
  }

  private renew(lease: Lease): void {
    this.submit(renewCommand([lease.id]), (reply, sentMs) => {
      if (reply === undefined) return;
      if (reply.subarray(replyHeadBytes).every((byte) => byte === 0)) this.gone(lease);
      else lease.renewedMs = Math.max(lease.renewedMs, sentMs);
    });
  }

  private gone(lease: Lease): void {
    if (this.held === lease) this.held = undefined;
    if (this.replay.living.has(lease.id))
      this.problems.push(`the store reported lease ${lease.id} as missing, but no applied command has ended it`);
  }
}

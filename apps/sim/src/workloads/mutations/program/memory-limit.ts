import type { ConsensusError } from '@quorate/interface';
import { limitMemory, noMemory } from '@quorate/replica/internal';
import type { SimulationContext } from '@quorate/simulator';
import type { MutationMark } from '../../../coverage.ts';
import type { BankMachine } from '../bank-machine.ts';
import type { Order } from '../bank.ts';
import type { BankProcess } from './bank-process.ts';

/** Commands in flight may exceed the limit by an eighth, and the limits of plans are so small that one payment adds as much again. */
const maxShare = 1.5;
/** A drop that follows another drop frees nothing, and may be refused. So many refusals in a row cannot be explained in that way. */
const maxRefusedDrops = 50;

/** Fills the bank with memos until the members refuse them, and then drops the memos, as the error advises. */
export class MemoryLimit {
  private readonly scene: SimulationContext;
  private readonly count: (mark: MutationMark) => void;
  private readonly bytes: number;
  private isFull = false;
  private refusedDrops = 0;

  constructor(scene: SimulationContext, bytes: number, count: (mark: MutationMark) => void) {
    this.scene = scene;
    this.bytes = bytes;
    this.count = count;
  }

  impose({ replica, host, machine }: BankProcess): void {
    const limit = { heapBytes: this.bytes, totalBytes: this.bytes };
    limitMemory(replica, { limit, allocated: () => noMemory, collectGarbage: () => undefined }, host, { stateMachine: machine });
  }

  /** What the next order does with the memos. */
  get memo(): NonNullable<Order['memo']> {
    return this.isFull ? 'drop' : 'keep';
  }

  paid({ memo }: Order): void {
    if (memo !== 'drop') return;
    if (this.isFull) this.count('full state freed');
    [this.isFull, this.refusedDrops] = [false, 0];
  }

  failed({ memo }: Order, { code, message }: ConsensusError): void {
    // A full disk has the same code.
    if (code !== 'E_QUOTA' || !message.includes('the state is full')) return;
    this.isFull = true;
    this.count('payment refused for memory');
    if (memo === 'drop' && ++this.refusedDrops > maxRefusedDrops)
      this.scene.world.ledger.violate('memory-limit', `${this.refusedDrops} commands that free memory were refused: ${message}`);
  }

  check(member: number, machine: BankMachine): void {
    const used = machine.memoryUse?.()?.heapBytes ?? 0;
    if (used > maxShare * this.bytes)
      this.scene.world.ledger.violate(
        'memory-limit',
        `the state of member ${member} has ${used} bytes, but its limit is ${this.bytes}`,
      );
  }
}

import { DeleteRangeRequest, PutRequest, RangeRequest } from '@quorate/codec-protobuf/etcd';
import { CommandError } from '@quorate/server/service';
import type { Random } from '../../measure/statistics/random.ts';
import { drawAccess, mixes } from '../../measure/workload/mixes.ts';
import type { Mix } from '../../measure/workload/mixes.ts';
import { storeWorkload } from '../../measure/workload/store-workload.ts';
import type { WorkloadSizes } from '../../measure/workload/workload.ts';
import { byteSize, counted } from '../../report/format.ts';
import type { StoreClient } from '../clients/store-client.ts';
import { inParallel, reasonOf } from '../remote-load.ts';
import type { RemoteLoad } from '../remote-load.ts';

/** The settings of a load on the store. */
export interface StoreLoadOptions {
  readonly workload: string;
  /** `keyBytes` does not include the prefix. */
  readonly sizes: WorkloadSizes;
  /** A prefix that ends in a slash and that nobody else uses. */
  readonly prefix: string;
  /** The most that this generator may add to the store. Undefined: its share of half of the free space. */
  readonly maxWriteBytes: number | undefined;
  readonly generators: number;
  readonly random: Random;
  readonly signal: AbortSignal;
}

/** An upper bound on what a put adds to the store besides its key and value. */
const putOverheadBytes = 200;
const preparingInFlight = 64;

/**
 * Puts and reads of keys under a prefix. Every put stays in the history until the cluster compacts it, and a full store refuses the
 * writes of all clients, so the load has a budget. It never compacts, because that would discard the history of other keys too.
 */
export class StoreLoad implements RemoteLoad {
  readonly text: string;
  readonly #client: StoreClient;
  readonly #options: StoreLoadOptions;
  readonly #mix: Mix;
  readonly #value: Uint8Array;
  readonly #putBytes: number;
  #budgetBytes = 0;
  #writtenBytes = 0;

  constructor(client: StoreClient, options: StoreLoadOptions) {
    const { workload, sizes, prefix } = options;
    this.text = storeWorkload(workload, sizes).settings.text;
    this.#client = client;
    this.#options = options;
    this.#mix = mixes.get(workload) as Mix;
    this.#value = new Uint8Array(sizes.valueBytes).fill(0x76);
    this.#putBytes = Buffer.byteLength(prefix) + sizes.keyBytes + sizes.valueBytes + putOverheadBytes;
  }

  async prepare(): Promise<void> {
    const { sizes, signal } = this.#options;
    // A read comes first, because a command for the store could stop the members of another service.
    await this.#client.call('Range', this.#range(0));
    this.#budgetBytes = this.#options.maxWriteBytes ?? (await this.#share());
    const keys = this.#mix.readShare > 0 ? sizes.keys : 1;
    if (keys * this.#putBytes > this.#budgetBytes) {
      const what = `the initial keys take ${byteSize(keys * this.#putBytes)}, but the load may write only ${byteSize(this.#budgetBytes)}`;
      throw new CommandError('E_FLAG_RANGE', `${what}. Lower --keys or --value-bytes, or set a higher --max-write-mib.`, 64);
    }
    await inParallel(keys, preparingInFlight, async (key) =>
      signal.aborted ? undefined : this.#client.call('Put', this.#put(key)),
    );
  }

  async operation(): Promise<void> {
    const { key, reads, writes } = drawAccess(this.#mix, this.#options.sizes.keys, this.#options.random);
    // The put is charged to the budget before the read, so that the operations in flight cannot exceed the budget.
    const put = writes ? this.#put(key) : undefined;
    if (reads) await this.#client.send('Range', this.#range(key));
    if (put !== undefined) await this.#client.send('Put', put);
  }

  isSpent(): boolean {
    return this.#mix.readShare < 1 && this.#writtenBytes + this.#putBytes > this.#budgetBytes;
  }

  notes(): readonly string[] {
    const { repeated } = this.#client;
    const advice = 'Lower --rate or --value-bytes, compact the store, or set a higher --max-write-mib.';
    return [
      ...(this.isSpent() ? [`The load ended early, because it may write only ${byteSize(this.#budgetBytes)}. ${advice}`] : []),
      ...(repeated > 0 ? [`${counted(repeated, 'call')} succeeded only at the second attempt; the latency includes both.`] : []),
      `The store's history keeps up to ${byteSize(this.#writtenBytes)} of this load until it is compacted.`,
    ];
  }

  async cleanUp(): Promise<void> {
    if (this.#writtenBytes === 0) return;
    const { prefix } = this.#options;
    const range = { key: Buffer.from(prefix), rangeEnd: Buffer.from(`${prefix.slice(0, -1)}0`) };
    await this.#client
      .call('DeleteRange', DeleteRangeRequest.encode(DeleteRangeRequest.create(range)))
      .catch((error: unknown) => {
        throw new Error(`The keys could not be deleted (${reasonOf(error)}). Run: etcdctl del --prefix ${prefix}`);
      });
  }

  close(): Promise<void> {
    return this.#client.close();
  }

  async #share(): Promise<number> {
    const free = await this.#client.freeBytes();
    if (free !== undefined) return Math.max(0, free) / 2 / this.#options.generators;
    const what = 'these endpoints do not report how much space the store has left';
    throw new CommandError('E_FLAG_MISSING', `${what}. Say with --max-write-mib how much the load may add to its history.`, 64);
  }

  #key(number: number): Uint8Array {
    return Buffer.from(`${this.#options.prefix}${String(number).padStart(this.#options.sizes.keyBytes, '0')}`);
  }

  #put(key: number): Uint8Array {
    this.#writtenBytes += this.#putBytes;
    return PutRequest.encode(PutRequest.create({ key: this.#key(key), value: this.#value }));
  }

  #range(key: number): Uint8Array {
    return RangeRequest.encode(RangeRequest.create({ key: this.#key(key) }));
  }
}

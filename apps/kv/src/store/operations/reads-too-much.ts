import { emptyBytes, RangeRequest, type RequestOp } from '@quorate/codec-protobuf/etcd';
import type { MvccStore } from '../mvcc/mvcc-store.ts';
import type { Steps } from '../step-size.ts';
import { range } from './range.ts';

/** True if the ranges and previous values that a write returns exceed the limit of a reply, in the state before the write. */
export function* readsTooMuch(store: MvccStore, operations: readonly Partial<RequestOp>[]): Steps<boolean> {
  let left = store.limits?.replyBytes ?? Infinity;
  // No operation returns more than this. The size of the store differs between members, but only decides whether they measure.
  if (operations.length * (2 * store.bytes + 16) <= left) return false;
  for (const { requestRange, requestPut, requestDeleteRange } of operations) {
    const write = requestDeleteRange ?? requestPut;
    const rangeEnd = requestDeleteRange?.rangeEnd ?? emptyBytes;
    const read = write?.prevKv === true ? RangeRequest.create({ key: write.key, rangeEnd }) : requestRange;
    if (read !== undefined) left -= (yield* range(store, read, store.revision)).bytes;
    if (left < 0) return true;
  }
  return false;
}

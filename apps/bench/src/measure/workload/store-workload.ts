import { PutRequest, RequestOp, TxnRequest } from '@quorate/codec-protobuf/etcd';
import { Method, replyStatus, Status } from '@quorate/kv/state-machine';
import type { Random } from '../statistics/random.ts';
import { KeyTemplate } from './key-template.ts';
import { drawAccess, mixed, mixes } from './mixes.ts';
import type { Operation, Workload, WorkloadSizes } from './workload.ts';

/** The number of puts per transaction: the store's limit. */
const putsAtOnce = 128;

/** Creates a workload of large transactions, which cost the members far more than the client. */
function txnWorkload(sizes: WorkloadSizes): Workload {
  const value = new Uint8Array(sizes.valueBytes).fill(0x76);
  const keyOf = (key: number): Uint8Array => Buffer.from(String(key).padStart(sizes.keyBytes, 'k'));
  const put = (key: number): RequestOp => RequestOp.create({ requestPut: PutRequest.create({ key: keyOf(key), value }) });
  const bodies = Array.from({ length: Math.ceil(sizes.keys / putsAtOnce) }, (_, txn) => {
    const success = Array.from({ length: putsAtOnce }, (_unused, i) => put(txn * putsAtOnce + i));
    return Uint8Array.from([Method.txn, ...TxnRequest.encode(TxnRequest.create({ success }))]);
  });
  return {
    settings: { name: 'txn', text: `transactions of ${putsAtOnce} puts`, ...sizes, readShare: 0 },
    prepare: () => [],
    operation: (random) => ({ body: (bodies[Math.floor(random() * bodies.length)] as Uint8Array).slice(), isRead: false }),
    decode: (reply) => replyStatus(reply) === Status.ok,
  };
}

/** Creates a workload of the key-value store: one of the mixes, or transactions for `txn`. */
export function storeWorkload(name: string, sizes: WorkloadSizes): Workload {
  if (name === 'txn') return txnWorkload(sizes);
  const mix = name === 'mixed' ? mixed(sizes.readShare) : mixes.get(name);
  if (mix === undefined) throw new RangeError(`there is no store workload ${name}`);
  const { readShare } = mix;
  const keys = `${sizes.keys} ${mix.isZipfian ? 'Zipfian ' : ''}keys of ${sizes.keyBytes} bytes`;
  const put = new KeyTemplate('put', sizes);
  const range = new KeyTemplate('get', sizes);
  return {
    settings: { name, text: `${mix.text}; ${keys}, values of ${sizes.valueBytes} bytes`, ...sizes, readShare },
    *prepare() {
      // Keys have to exist only for reads.
      if (readShare === 0) return;
      for (let key = 0; key < sizes.keys; key++) yield { body: put.copy(key), isRead: false };
    },
    operation(random: Random): Operation {
      const { key, reads, writes } = drawAccess(mix, sizes.keys, random);
      if (reads && writes) return { body: range.copy(key), isRead: true, next: { body: put.copy(key), isRead: false } };
      return { body: reads ? range.copy(key) : put.copy(key), isRead: reads };
    },
    decode: (reply) => replyStatus(reply) === Status.ok,
  };
}

// Measures how long small requests wait while other clients read all keys: puts and gets at the leader of three members, first alone, then
// beside the readers. Usage: node tests/support/processes/bench/ranges.bench.mjs [--keys 1000000] [--readers 2] [--seconds 20]
import { fork } from 'node:child_process';
import { connect } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { PutRequest, RangeRequest, RequestOp, TxnRequest } from '@quorate/codec-protobuf/etcd';
import { createUnaryCaller } from '@quorate/processes';
import { main, quantile, readFlags } from './harness.mjs';
import { withStore } from './store.mjs';

const {
  keys,
  readers,
  seconds,
  'read-from': readFrom,
} = readFlags({ keys: 1_000_000, readers: 2, seconds: 20, 'read-from': '' }, { mayBeZero: ['readers'] });
const timeoutMs = 60_000;
const putsPerTxn = 128;
const bytes = (text) => Buffer.from(text);
const value = Buffer.alloc(100, 'v');

/** Reads all keys in one answer, discards it and returns its size. */
function readAll(session) {
  const request = Buffer.from(RangeRequest.encode(RangeRequest.create({ key: bytes('key/'), rangeEnd: bytes('key0') })));
  const head = Buffer.alloc(5);
  head.writeUInt32BE(request.length, 1);
  return new Promise((resolve, reject) => {
    const path = '/etcdserverpb.KV/Range';
    const stream = session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' });
    let size = 0;
    let status;
    stream.on('data', (chunk) => (size += chunk.length));
    stream.on('trailers', (trailers) => (status = trailers['grpc-status']));
    stream.on('error', reject);
    stream.on('close', () => (status === '0' ? resolve(size) : reject(new Error(`the range ended with status ${status}`))));
    stream.end(Buffer.concat([head, request]));
  });
}

/** Each reader runs in a process of its own, so that its work does not delay the small requests. */
async function read(url) {
  const session = connect(url);
  const endsMs = performance.now() + seconds * 1000;
  let [answers, size] = [0, 0];
  do {
    size += await readAll(session);
    answers += 1;
  } while (performance.now() < endsMs);
  session.close();
  process.send({ answers, size });
}

async function load(endpoints) {
  let sent = 0;
  const work = async (_, worker) => {
    const caller = createUnaryCaller(endpoints[worker % endpoints.length]);
    while (sent < keys) {
      const first = sent;
      sent = Math.min(first + putsPerTxn, keys);
      const success = Array.from({ length: sent - first }, (_unused, i) =>
        RequestOp.create({ requestPut: PutRequest.create({ key: bytes(`key/${String(first + i).padStart(9, '0')}`), value }) }),
      );
      await caller.call('/etcdserverpb.KV/Txn', TxnRequest.encode(TxnRequest.create({ success })), timeoutMs);
    }
    caller.close();
  };
  await Promise.all(Array.from({ length: 6 }, work));
}

const waits = { put: [], get: [] };
const end = new AbortController();

async function probe(kind, send) {
  while (!end.signal.aborted) {
    const startMs = performance.now();
    await send();
    waits[kind].push(performance.now() - startMs);
    await sleep(3);
  }
}

function report(name) {
  for (const [kind, all] of Object.entries(waits)) {
    const times = all.splice(0);
    const at = (share) => quantile(times, share).toFixed(1);
    console.log(`${name}: ${times.length} ${kind}s waited ${at(0.5)} ms in the median, ${at(0.99)} (p99), ${at(1)} at most`);
  }
}

async function measure(cluster) {
  await load(cluster.endpoints);
  const position = await cluster.leaderPlace();
  const connection = cluster.connections[position];
  const probes = [
    probe('put', () => connection.put('other', 'x', timeoutMs)),
    probe('get', () => connection.get('other', { serializable: false, timeoutMs })),
  ];
  await sleep(1000);
  report('warming up');
  await sleep(seconds * 1000);
  report('alone');
  const flags = ['--read-from', cluster.endpoints[position], '--seconds', String(seconds)];
  const readInChild = (resolve, reject) =>
    fork(process.argv[1], flags)
      .on('message', resolve)
      .on('close', () => reject(new Error('a reader has failed')));
  const answers = await Promise.all(Array.from({ length: readers }, () => new Promise(readInChild)));
  report(`beside ${readers} readers of ${keys} keys`);
  const total = answers.reduce((sum, one) => sum + one.answers, 0);
  console.log(`${total} ranges were answered; the leader ${position === (await cluster.leaderPlace()) ? 'stayed' : 'changed'}`);
  end.abort();
  await Promise.all(probes);
}

await (readFrom === '' ? main(() => withStore({}, measure)) : read(readFrom));

// Measures the CPU time of a page of a listing at a fixed revision, in the store alone, after more and more writes.
// Usage: node bench/pages.bench.mjs [--keys 1000000] [--limit 500] [--pages 500]. Prints one line of JSON per case.
import { parseArgs } from 'node:util';
import { PutRequest, RangeRequest } from '@quorate/codec-protobuf/etcd';
import { kvStateMachine, Method, withMethod } from '../dist/store/index.js';

const option = (value) => ({ type: 'string', default: String(value) });
const { values } = parseArgs({ options: { keys: option(1_000_000), limit: option(500), pages: option(500) } });
const [keys, limit, pages] = [values.keys, values.limit, values.pages].map(Number);
const machine = kvStateMachine();
const stamp = { clusterMs: 0, wallMs: 0, ordinal: 1, index: 1, version: machine.version };
const quiet = { awaited: false, reply() {}, emit() {} };
const value = new Uint8Array(64);
const keyOf = (i, suffix = '') => Buffer.from(`/registry/pods/${String(i).padStart(9, '0')}${suffix}`);
const put = (key) => machine.apply(withMethod(Method.put, PutRequest.encode(PutRequest.create({ key, value }))), stamp, quiet);

for (let i = 0; i < keys; i++) put(keyOf(i));
const { revision } = machine.store;

function pageMs(first, count) {
  const start = process.threadCpuUsage();
  for (let page = first; page < first + count; page++) {
    const request = RangeRequest.create({ key: keyOf(page * limit), rangeEnd: Buffer.from('/registry0'), limit, revision });
    machine.query(withMethod(Method.rangeQuery, RangeRequest.encode(request)));
  }
  const { user, system } = process.threadCpuUsage(start);
  return (user + system) / 1000 / count;
}

// The median of several listings leaves out the one in which V8 compiles the code anew.
const medianMs = () => Array.from({ length: 5 }, () => pageMs(0, pages)).sort((a, b) => a - b)[2];
const before = medianMs();
let done = 0;
for (const writes of [1, 1000, 100_000]) {
  for (; done < writes; done++) put(keyOf((done * 15_485_863) % keys, '/new'));
  // The listing begins anew, so its first page cannot continue from an earlier one.
  const [firstPageMs, after] = [pageMs(0, 1), medianMs()];
  const figures = Object.entries({ before, firstPageMs, after, ratio: after / before });
  console.log(JSON.stringify({ writes, ...Object.fromEntries(figures.map(([name, figure]) => [name, +figure.toFixed(2)])) }));
}

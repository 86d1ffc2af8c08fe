// A map that three processes share. "color blue" sets a key, "color" reads it.
//
//   node apps/examples/start.mjs map
//   node apps/examples/start.mjs map --protocol zab --transport zeromq
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { defineState, openMember } from '@quorate/server';
import { tcpTransport } from '@quorate/transport-tcp';
import { zab } from '@quorate/zab';

const name = process.argv[2] ?? 'n1';
const members = { n1: 'tcp://127.0.0.1:7001', n2: 'tcp://127.0.0.1:7002', n3: 'tcp://127.0.0.1:7003' };
const clientUrls = { n1: 'tcp://127.0.0.1:7011', n2: 'tcp://127.0.0.1:7012', n3: 'tcp://127.0.0.1:7013' };

const { protocol, transport } = parseArgs({
  options: { protocol: { type: 'string', default: 'raft' }, transport: { type: 'string', default: 'tcp' } },
  allowPositionals: true,
}).values;
const protocols = { raft, zab, 'multi-paxos': multiPaxos };
const transports = {
  tcp: () => tcpTransport,
  // Loaded only on demand, because its native library is not available on every machine.
  zeromq: async () => (await import('@quorate/transport-zeromq')).zeromqTransport,
};
const createTransport = await transports[transport]();

const member = await openMember({
  name,
  members,
  clientUrl: clientUrls[name],
  directory: `map-${protocol}-${name}.quorate`,
  core: protocols[protocol](),
  transport: createTransport({ listen: [members[name]] }),
  state: defineState({
    name: 'map',
    initial: {},
    mutations: {
      set(state, /** @type {{ key: string, value: string }} */ { key, value }) {
        state[`key ${key}`] = value;
      },
    },
  }),
});
process.once('SIGINT', async () => {
  await member.close();
  process.exit();
});

console.log(`${name} is open, with ${protocol} over ${transport}`);
for await (const line of createInterface({ input: process.stdin })) {
  const [key, value] = line.split(' ');
  try {
    if (value !== undefined) await member.execute({ type: 'set', key, value });
    console.log(`${name}: ${key} is ${await member.read((state) => state[`key ${key}`])}`);
  } catch (error) {
    // A call can fail while the leader changes. Exiting would cost the cluster a second member.
    console.error(`${name}: ${error.message}`);
  }
}

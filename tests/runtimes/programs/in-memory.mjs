// Three members in one page or process. It prints the total after the leader has left.
import { webHost } from '@quorate/host';
import { defineState, openMember } from '@quorate/member';
import { raft } from '@quorate/raft';
import { memoryStorage } from '@quorate/storage-memory';
import { memoryNetwork } from '@quorate/transport-memory';

const host = webHost();
const network = memoryNetwork({ host });
const members = { n1: 'memory://n1', n2: 'memory://n2', n3: 'memory://n3' };
const state = defineState({
  name: 'counter',
  initial: { total: 0 },
  mutations: { add: (state, { amount }) => (state.total += amount) },
});
const open = (name) =>
  openMember({
    name,
    members,
    state,
    core: raft(),
    transport: network.transport(members[name]),
    storage: memoryStorage(),
    host,
  });
const all = await Promise.all(Object.keys(members).map(open));

const patient = { timeoutMs: 30_000 };
await Promise.all(all.map((member) => member.execute({ type: 'add', amount: 1 }, patient)));
const leader = all.find((member) => member.status().ready) ?? all[0];
const others = all.filter((member) => member !== leader);
await leader[Symbol.asyncDispose]();
await others[0].execute({ type: 'add', amount: 4 }, patient);
const total = await others[1].read((state) => state.total, patient);
await Promise.all(others.map((member) => member.close()));
console.log(`total ${total}`);

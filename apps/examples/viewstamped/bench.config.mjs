import viewstamped from 'quorate-viewstamped';

export default {
  systems: { raft: { core: 'raft' }, 'multi-paxos': { core: 'multi-paxos' }, zab: { core: 'zab' }, viewstamped },
  workloads: { put: 'put' },
};

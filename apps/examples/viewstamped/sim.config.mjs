import viewstamped from 'quorate-viewstamped';

export default {
  state: { name: 'counter', initial: { total: 0 }, apply: (state, { add }) => (state.total += add) },
  command: (random) => ({ add: random.integer(1, 9) }),
  protocols: [viewstamped],
};

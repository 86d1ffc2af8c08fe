import { defineState, type Output } from '@quorate/member';

export const counter = defineState({
  name: 'counter',
  initial: { total: 0 },
  commands: {
    add(state, { amount }: { amount: number }, _stamp, out: Output<{ added: number }>) {
      out.emit({ added: amount });
      return (state.total += amount);
    },
    describe: (state) => `total ${state.total}`,
  },
});

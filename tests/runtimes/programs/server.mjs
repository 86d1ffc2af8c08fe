import { openMember } from '@quorate/server';

export const open = (settings) =>
  openMember({
    ...settings,
    state: { name: 'counter', initial: { total: 0 }, apply: (state, { add }) => (state.total += add) },
    onEvent: (event) => event.type === 'log' && console.error(event.text),
  });

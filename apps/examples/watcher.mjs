// A shared setting: type a color, and each of three processes hears of it without polling.
//
//   node apps/examples/start.mjs watcher
import { createInterface } from 'node:readline';
import { defineState, openMember } from '@quorate/server';

const name = process.argv[2] ?? 'n1';
const member = await openMember({
  name,
  members: { n1: 'tcp://127.0.0.1:7001', n2: 'tcp://127.0.0.1:7002', n3: 'tcp://127.0.0.1:7003' },
  directory: `watcher-${name}.quorate`,
  state: defineState({
    name: 'watcher',
    initial: { color: 'red' },
    mutations: {
      paint(state, { color, by }, _stamp, out) {
        out.emit({ by, from: state.color });
        state.color = color;
      },
    },
  }),
});
process.once('SIGINT', async () => {
  await member.close();
  process.exit();
});
createInterface({ input: process.stdin }).on(
  'line',
  (color) => void member.execute({ type: 'paint', color, by: name }).catch(console.error),
);

async function showColors() {
  for await (const color of member.watch((state) => state.color)) console.log(`${name}: the color is ${color}`);
}

async function showEvents() {
  try {
    for await (const { index, event } of member.events())
      console.log(`${name}: ${event.by} replaced ${event.from} at entry ${index}`);
  } catch (error) {
    // A member that catches up from a snapshot never sees the commands in it.
    if (error.code !== 'E_COMPACTED') throw error;
    console.log(`${name}: some changes were missed`);
    await showEvents();
  }
}

await Promise.all([showColors(), showEvents()]);

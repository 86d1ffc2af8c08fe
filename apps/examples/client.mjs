// Reads and changes the map of map.mjs, which runs in another terminal, from a program that is not a member.
//
//   node apps/examples/client.mjs color green
import { connect } from '@quorate/server';

const client = connect('tcp://127.0.0.1:7011,tcp://127.0.0.1:7012,tcp://127.0.0.1:7013');
const [key = 'color', value] = process.argv.slice(2);
if (value !== undefined) await client.execute({ type: 'set', key, value });
console.log(`${key} is ${await client.read((state) => state[`key ${key}`])}`);
await client.close();

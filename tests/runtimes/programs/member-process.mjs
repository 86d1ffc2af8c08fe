// One member, which a test controls: each line of the standard input is a request, and each line of the output its answer.
import process from 'node:process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

const { program, ...settings } = JSON.parse(process.argv[2]);
const { open } = await import(program);
const member = await open(settings);
const patient = { timeoutMs: 30_000 };

// One command of each request spans many reads of a socket, because runtimes differ in how they allocate and reuse those buffers.
const padding = 'x'.repeat(600_000);
const commandAt = (i) => (i === 0 ? { add: 1, padding } : { add: 1 });

/** On a slow machine the member sheds the commands behind the large one. They are not applied, so they are sent again. */
async function execute(command) {
  for (let backoffMs = 10; ; backoffMs *= 2) {
    try {
      return await member.execute(command, patient);
    } catch (error) {
      if (error.code !== 'E_OVERLOADED' || error.outcome !== 'not-applied' || backoffMs > patient.timeoutMs) throw error;
      await sleep(backoffMs);
    }
  }
}

const requests = {
  add: ({ count }) => Promise.all(Array.from({ length: count }, (_, i) => execute(commandAt(i)))),
  total: () => member.read((state) => state.total, patient),
  status: () => member.status(),
  leads: () => member.status().ready,
  backup: ({ file }) => member.backup(file, patient),
  connect: async ({ url }) => {
    const { connect } = await import('@quorate/server');
    const client = connect(url);
    return client.execute({ add: 1 }, patient).finally(() => client.close());
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  try {
    console.log(JSON.stringify({ result: await requests[request.type](request) }));
  } catch (error) {
    console.log(JSON.stringify({ error: `${error.code}: ${error.message}` }));
  }
}
// The process must end by itself after this.
await member[Symbol.asyncDispose]();

// What the programs around an embedded member and a node share. They take the launcher's flags, and offer the library's calls over HTTP.
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { verifyBackup } from '@quorate/server';
import { zab } from '@quorate/zab';

// An import of node:http would also load Node's WebSocket client, which delays every start.
const { createServer } = process.getBuiltinModule('node:http');

const words = process.argv.slice(2).flatMap((word) => /^(--[^=]+)=(.*)$/u.exec(word)?.slice(1) ?? word);
export const flag = (name) => (words.includes(`--${name}`) ? words[words.indexOf(`--${name}`) + 1] : undefined);
export const patiently = { timeoutMs: 30_000 };

export const state = {
  name: 'records',
  initial: {},
  apply(records, changes) {
    for (const [key, value] of changes)
      if (value === null) delete records[key];
      else records[key] = value;
  },
};

/** Returns the options that members and nodes have in common. */
export const commonOptions = () => ({
  name: flag('name'),
  directory: flag('data-dir'),
  members: Object.fromEntries(
    flag('initial-cluster')
      .split(',')
      .map((entry) => entry.split('=')),
  ),
  core: { raft, 'multi-paxos': multiPaxos, zab }[flag('protocol')](),
  ...(flag('command-bytes') && { limits: { commandBytes: Number(flag('command-bytes')) } }),
});

/** Returns the calls on a member or group that has `state`. */
export const stateCalls = (handle) => ({
  change: (changes) => handle.execute(changes, patiently),
  count: (consistency) => handle.read((records) => Object.keys(records).length, { consistency, ...patiently }),
  token: () => new Promise((resolve, reject) => void handle.whileLeader(({ token }) => resolve(token)).catch(reject)),
});

/** Runs `backup FILE`, `inspect FILE` or `restore FILE` as a service does, or else serves the calls that `open` returns. */
export async function run({ open, restore }) {
  const [command, file] = words;
  if (command === 'restore') return restore(file);
  if (command === 'inspect') return void process.stdout.write(JSON.stringify({ commands: (await verifyBackup(file)).ordinal }));
  if (command !== 'backup') return serve(await open());
  const options = { consistency: words.includes('--serializable') ? 'local' : 'linearizable' };
  const response = await fetch(`${flag('endpoints')}/backup`, { method: 'POST', body: JSON.stringify({ file, options }) });
  if (!response.ok) throw new Error(await response.text());
  return undefined;
}

function serve({ change, ...others }) {
  const calls = {
    ...others,
    write: (entries) => change(entries.map(({ key, bytes }) => [key, 'v'.repeat(bytes)])),
    remove: (keys) => change(keys.map((key) => [key, null])),
  };
  createServer((request, response) => {
    text(request)
      .then((body) => calls[request.url.slice(1)](JSON.parse(body || 'null')))
      .then((result) => response.end(JSON.stringify(result ?? null)))
      .catch((error) => response.writeHead(500).end(`${error.code} ${error.message}`));
  }).listen(Number(new URL(flag('listen-client-urls')).port), '127.0.0.1');
}

// Feature flags with validated changes, changes at a given time, and a page that follows them. docs/guides/feature-flags.md explains it.
//
//   node apps/examples/start.mjs flags
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { defineState, openMember, withInput } from '@quorate/server';
import { z } from 'zod';

const change = z.strictObject({
  name: z.string().regex(/^[a-z][\w-]{0,63}$/),
  isOn: z.boolean(),
  at: z.iso.datetime({ offset: true }).transform(Date.parse).optional(),
});

function setFlag(state, { name, isOn }, out) {
  state.flags[name] = isOn;
  out.emit({ name, isOn });
}

const state = defineState({
  name: 'flags',
  initial: { flags: {}, planned: [] },
  mutations: {
    set: withInput(change, (state, input, _stamp, out) => {
      if (input.at === undefined) return setFlag(state, input, out);
      state.planned.splice(state.planned.findLastIndex(({ at }) => at <= input.at) + 1, 0, input);
    }),
    setPlanned(state, _command, { wallMs }, out) {
      while (state.planned[0]?.at <= wallMs) setFlag(state, state.planned.shift(), out);
    },
  },
  timers: { setPlanned: (state) => state.planned[0]?.at },
  queries: { all: (state) => state.flags },
});

const name = process.argv[2] ?? 'n1';
const members = { n1: 'tcp://127.0.0.1:7001', n2: 'tcp://127.0.0.1:7002', n3: 'tcp://127.0.0.1:7003' };
const member = await openMember({ name, members, directory: `flags-${name}.quorate`, state });

async function* messages(after, options) {
  const format = ({ position, value, event }) => `id: ${position}\ndata: ${JSON.stringify({ value, event })}\n\n`;
  try {
    if (after) for await (const item of member.events({ ...options, after })) yield format(item);
  } catch (error) {
    if (error.code !== 'E_COMPACTED' && error.code !== 'E_USAGE') throw error;
  }
  for await (const item of member.follow({ type: 'all' }, options)) yield format(item);
}

async function stream(request, response) {
  const closed = new AbortController();
  response.once('close', () => closed.abort());
  await member.ready({ timeoutMs: 2000 });
  response.writeHead(200, { 'content-type': 'text/event-stream' }).write('retry: 500\n\n');
  await pipeline(
    messages(request.headers['last-event-id'], { signal: closed.signal, onStale: () => response.destroy() }),
    response,
  );
}

async function post(request, response) {
  const { 'content-type': type, 'content-length': length } = request.headers;
  if (!type?.startsWith('application/json') || !(length <= 1024)) return response.writeHead(400).end('Send up to 1 KiB of JSON.');
  try {
    await member.execute({ ...(await json(request)), type: 'set' });
    response.writeHead(204).end();
  } catch (error) {
    const isInvalid = error.issues !== undefined || error.outcome === undefined || error.code === 'E_USAGE';
    response
      .writeHead(isInvalid ? 400 : 503, { 'content-type': 'application/json' })
      .end(JSON.stringify(error.issues ?? error.message));
  }
}

const page = `<!doctype html><title>Flags</title><p id="status"></p><pre id="flags"></pre><script type="module">
const source = new EventSource('/changes'), show = (id, text) => (document.getElementById(id).textContent = text);
let flags = {};
source.onopen = () => show('status', 'Live');
source.onerror = () => show('status', 'May be out of date');
source.onmessage = ({ data }) => {
  const { value, event } = JSON.parse(data);
  flags = value ?? { ...flags, [event.name]: event.isOn };
  show('flags', JSON.stringify(flags, null, 2));
};
</script>`;

createServer((request, response) => {
  const route = { 'GET /changes': stream, 'POST /flags': post }[`${request.method} ${request.url}`];
  if (route === undefined) return response.writeHead(request.url === '/' ? 200 : 404, { 'content-type': 'text/html' }).end(page);
  // A browser connects again after a broken connection, but not after a status that is an error.
  route(request, response).catch(() => response.destroy());
}).listen(7080 + Number(name.slice(1)), '127.0.0.1');

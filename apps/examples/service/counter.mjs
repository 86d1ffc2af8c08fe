// A complete service: a replicated counter behind HTTP, with a member's flags, logs, probes, metrics, member routes and backups.
// POST adds one, and GET reads.
import process from 'node:process';
import { httpBackupDownload, httpErrorOf, openServiceApi, runService } from '@quorate/server/service';

const version = '1.0.0';
const url = 'http://127.0.0.1:8080';

function createStateMachine() {
  let total = 0;
  const encode = () => Buffer.from(String(total));
  return {
    name: 'counter',
    version: 1,
    apply(_command, _stamp, out) {
      total += 1;
      out.reply(encode());
    },
    query: encode,
    snapshot() {
      let rest = encode();
      const next = (maxBytes) => {
        const chunk = rest.subarray(0, maxBytes);
        rest = rest.subarray(chunk.length);
        return chunk.length > 0 ? chunk : undefined;
      };
      return { next, close() {} };
    },
    restore() {
      let text = '';
      return { write: (chunk) => void (text += Buffer.from(chunk)), finish: () => void (total = Number(text)) };
    },
  };
}

async function openListeners(context) {
  const { replica, flags } = context;
  const request = Buffer.from('total');
  const serve = ({ method }, response) =>
    (method === 'POST' ? replica.execute(request) : replica.read(request)).then(
      (total) => response.end(total),
      (error) => response.writeHead(httpErrorOf(error).status).end(error.message),
    );
  return [await openServiceApi(context, { listenUrls: flags.listenClientUrls, version, serve })];
}

process.exit(
  await runService({
    name: 'counter',
    version,
    description: 'a replicated counter',
    defaults: { listenClientUrls: url, listenPeerUrls: 'tcp://127.0.0.1:8081', clientSchemes: ['http'] },
    createStateMachine,
    openDoors: openListeners,
    backup: { download: httpBackupDownload({ defaultEndpoint: url }) },
  }),
);

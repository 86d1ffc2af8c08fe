import type { ClientRequest } from 'node:http';
import type { SecureContext } from 'node:tls';

/** After this time without an answer, the next endpoint is asked too. */
const silenceMs = 1000;
const giveUpMs = 5000;

/**
 * Returns the endpoints with one that answers at the front, so that a subcommand does not spend its long timeout on a silent member. Any
 * HTTP response counts. If there is none, the order stays, and the subcommand's own requests report what each endpoint does.
 */
export async function answeringFirst(urls: readonly URL[], secureContext: SecureContext): Promise<readonly URL[]> {
  if (urls.length < 2) return urls;
  // Imported lazily, so that a running member does not load the HTTP clients.
  const [{ request: requestHttp }, { request: requestHttps }] = await Promise.all([import('node:http'), import('node:https')]);
  const requests: ClientRequest[] = [];
  let [failed, isOver] = [0, false];
  const first = await new Promise<URL | undefined>((resolve) => {
    let timer: NodeJS.Timeout | undefined;
    const askNext = (): void => {
      const url = urls[requests.length];
      if (url === undefined || isOver) return;
      clearTimeout(timer);
      timer = setTimeout(askNext, silenceMs).unref();
      const options = { agent: false, secureContext, timeout: giveUpMs };
      const sent = (url.protocol === 'https:' ? requestHttps : requestHttp)(new URL('/livez', url), options, () => resolve(url));
      requests.push(sent);
      sent.on('timeout', () => sent.destroy()).on('error', () => (++failed === urls.length ? resolve(undefined) : askNext()));
      sent.end();
    };
    askNext();
  });
  isOver = true;
  for (const sent of requests) sent.destroy();
  return first === undefined ? urls : [first, ...urls.filter((url) => url !== first)];
}

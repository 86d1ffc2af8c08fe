import type { SecureContext } from 'node:tls';
import { at } from '@quorate/interface';
import { hedged } from './lone-address.ts';

const giveUpMs = 5000;

/**
 * Returns the endpoints with one that answers at the front, so that a subcommand does not spend its long timeout on a silent member. Any
 * HTTP response counts. If there is none, the order stays, and the subcommand's own requests report what each endpoint does.
 */
export async function answeringFirst(urls: readonly URL[], secureContext: SecureContext): Promise<readonly URL[]> {
  if (urls.length < 2) return urls;
  // Loaded lazily, so that a running member does not load the HTTP clients.
  const { request: requestHttp } = process.getBuiltinModule('node:http');
  const { request: requestHttps } = process.getBuiltinModule('node:https');
  const probe = (signal: AbortSignal, position: number): Promise<URL> =>
    new Promise((resolve, reject) => {
      const url = at(urls, position);
      const options = { agent: false, secureContext, timeout: giveUpMs, signal };
      const sent = (url.protocol === 'https:' ? requestHttps : requestHttp)(new URL('/livez', url), options, () => {
        resolve(url);
        sent.destroy();
      });
      sent.on('timeout', () => sent.destroy()).on('error', reject);
      sent.end();
    });
  // If no endpoint answers, the order stays, and the real request reports the cause.
  const first = await hedged(probe, () => true, urls.length).catch(() => undefined);
  return first === undefined ? urls : [first, ...urls.filter((url) => url !== first)];
}

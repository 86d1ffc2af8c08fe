import type { IncomingMessage } from 'node:http';
import { json } from 'node:stream/consumers';
import { splitCode } from '@quorate/runtime/internal';
import { keyAdvice } from './table-client.ts';
import type { Request, TableClient } from './table-client.ts';

/** A node's refusal of a request to one of its routes, or the lack of an answer. The message does not begin with the code. */
export class RouteFailure extends Error {
  /** Empty if no node of this service has answered. */
  readonly code: string;
  readonly isNotApplied: boolean;

  constructor(code: string, text: string, isNotApplied = false) {
    super(text);
    this.code = code;
    this.isNotApplied = isNotApplied;
  }
}

/** Resolves with a node's successful response, or rejects with a {@link RouteFailure}. */
export async function callRoute(client: TableClient, url: URL, request: Request): Promise<IncomingMessage> {
  const response = await client.send(url, request).catch((error: NodeJS.ErrnoException) => {
    throw new RouteFailure('', error.message.trim() || String(error.code));
  });
  if (response.statusCode === 200) return response;
  // Any body but the service's own counts as none.
  const { code, message, outcome } = ((await json(response).catch(() => undefined)) ?? {}) as Record<string, unknown>;
  if (typeof code !== 'string' || typeof message !== 'string') throw new RouteFailure('', `status ${response.statusCode}`);
  throw new RouteFailure(code, splitCode(message).text + (code === 'E_PERMISSION' ? keyAdvice : ''), outcome === 'not-applied');
}

/** Tries the endpoints in order. Rejects at once with a refusal that has one of the `final` codes, and else with all that went wrong. */
export async function callAnyNode(
  client: TableClient,
  request: Request,
  final: readonly string[],
): Promise<{ readonly url: URL; readonly response: IncomingMessage }> {
  const problems: string[] = [];
  let code = '';
  for (const url of client.endpoints)
    try {
      return { url, response: await callRoute(client, url, request) };
    } catch (error) {
      if (!(error instanceof RouteFailure) || final.includes(error.code)) throw error;
      problems.push(`${url.origin}: ${error.code === 'E_ROUTE' ? 'it runs an older release' : error.message}`);
      code = error.code || code;
    }
  throw new RouteFailure(code, problems.join('; '));
}

import { fileURLToPath } from 'node:url';
import type { LaunchedMember } from '@quorate/processes';
import { connect } from '@quorate/server';
import { launch } from '../fixtures/kv-commands.ts';

export const user = { user: 'root', password: 'a-long-enough-secret' };
export const basicLogin = `Basic ${btoa(`${user.user}:${user.password}`)}`;

/** Returns the path of a file in `programs/`. */
export const programPath = (name: string) => fileURLToPath(new URL(`programs/${name}.mjs`, import.meta.url));

/** Returns Node's flag that loads a file of `programs/` before the program, with these settings. */
export const preload = (name: string, settings: Record<string, string>) =>
  `--import=${new URL(`programs/${name}.mjs?${new URLSearchParams(settings).toString()}`, import.meta.url).href}`;

/** Runs Node with these arguments. */
export const runNode = (...words: string[]) => launch(process.execPath, words);

/** Sends a request such as `GET /health`, and returns the body. Rejects with the status and the body unless it succeeds. */
export async function text({ url }: LaunchedMember, route: string, body?: unknown, headers: Record<string, string> = {}) {
  const [method = '', path = ''] = route.split(' ');
  const content = body === undefined ? {} : { body: JSON.stringify(body) };
  const response = await fetch(url + path, { method, headers: { 'content-type': 'application/json', ...headers }, ...content });
  const answer = await response.text();
  if (!response.ok) throw new Error(`${response.status} ${answer}`);
  return answer;
}

export const json = async (...request: Parameters<typeof text>) => JSON.parse(await text(...request));

/** Returns a call of each route, with `authorization` as its login. */
export const httpCalls = (authorization: string, ...routes: string[]) =>
  routes.map(
    (route) => (member: LaunchedMember, isLoggedIn: boolean) =>
      text(member, route, undefined, isLoggedIn ? { authorization } : {}),
  );

/** Returns a call that sends a query to the port for native clients. */
export const nativeCall =
  (query: Uint8Array) =>
  async ({ plan }: LaunchedMember, isLoggedIn: boolean) => {
    const client = connect(`tcp://127.0.0.1:${plan.nativePort}`, { bytes: true, ...(isLoggedIn && user) });
    await client.read(query, { timeoutMs: 30_000 }).finally(() => client.close());
  };

export const addLearner = (member: LaunchedMember, added: object) =>
  text(member, 'POST /v1/members', { ...added, learner: true });

/** Returns the port of one of the listeners that a subject is launched with. */
export function portOf({ plan }: LaunchedMember, listener: string): number {
  const port = { peer: plan.peerPort, native: plan.nativePort, zk: plan.zooKeeperPort }[listener];
  return port ?? Number(new URL(plan.otherClientUrls?.find((url) => url.startsWith(`${listener}:`)) ?? '').port);
}

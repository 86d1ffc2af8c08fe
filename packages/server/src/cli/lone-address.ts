// A lone address may be a load balancer, behind which each new connection can reach another member.
import type { Agent, IncomingMessage } from 'node:http';
import type { SecureContext } from 'node:tls';

/** After this time without an answer, a further attempt begins. */
const silenceMs = 1000;
const attemptsPerAddress = 4;
const probeMs = 5000;

/**
 * Makes a further attempt whenever the last one is silent or not served, so a late copy of it must be harmless. Resolves with the first result
 * that is served, or else with the last one, and aborts all other attempts. Rejects only if every attempt has.
 */
export function hedged<T>(
  attempt: (signal: AbortSignal, position: number) => Promise<T>,
  isServed: (result: T) => boolean,
  maxAttempts: number = attemptsPerAddress,
): Promise<T> {
  const attempts: AbortController[] = [];
  let [ended, isOver] = [0, false];
  let timer: NodeJS.Timeout | undefined;
  let last: { readonly result: T; readonly of: AbortController } | undefined;
  return new Promise((resolve, reject) => {
    const end = (answer: typeof last, error?: Error): void => {
      if (isOver) return;
      last = answer ?? last;
      if (++ended < maxAttempts && !(answer !== undefined && isServed(answer.result))) return begin();
      isOver = true;
      clearTimeout(timer);
      for (const other of attempts) if (other !== last?.of) other.abort();
      return last === undefined ? reject(error) : resolve(last.result);
    };
    const begin = (): void => {
      clearTimeout(timer);
      if (attempts.length === maxAttempts) return;
      timer = setTimeout(begin, silenceMs);
      const of = new AbortController();
      attempts.push(of);
      attempt(of.signal, attempts.length - 1).then(
        (result) => end({ result, of }),
        (error: Error) => end(undefined, error),
      );
    };
    begin();
  });
}

/** False if another member may give a better response. */
export function isFinalResponse({ statusCode = 0 }: Pick<IncomingMessage, 'statusCode'>): boolean {
  return statusCode < 500 && statusCode !== 429;
}

/**
 * Returns an agent whose one connection leads to a ready member if possible, for requests that must not be hedged. Returns undefined if no
 * member answers, so that the request itself reports why.
 */
export async function readyAgent(url: URL, secureContext: SecureContext): Promise<Agent | undefined> {
  // Loaded lazily, so that a running member does not load the HTTP clients.
  const client = url.protocol === 'https:' ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http');
  const probe = (signal: AbortSignal): Promise<{ readonly agent: Agent; readonly response: IncomingMessage }> =>
    new Promise((resolve, reject) => {
      const agent = new client.Agent({ keepAlive: true, maxSockets: 1 });
      signal.addEventListener('abort', () => agent.destroy());
      const options = { agent, secureContext, timeout: probeMs };
      const sent = client.get(new URL('/readyz', url), options, (response) => resolve({ agent, response: response.resume() }));
      sent.on('timeout', () => sent.destroy()).on('error', reject);
    });
  return (await hedged(probe, ({ response }) => isFinalResponse(response)).catch(() => undefined))?.agent;
}

import type { Operation } from './operation.ts';

/** A request such as `PUT kv/a?cas=0`. A body that is not a string is sent as JSON. */
export function http(line: string, body?: unknown): Operation {
  const [method, path] = line.split(' ');
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return {
    kind: method,
    request: `${line} ${text ?? ''}`,
    async run({ url }) {
      const response = await fetch(`${url}/v1/${path}`, { method, body: text });
      return { status: response.status, body: await response.text() };
    },
  };
}

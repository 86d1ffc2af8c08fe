import { request } from 'node:http';
import { text as textOf } from 'node:stream/consumers';

const asJson = { 'content-type': 'application/json' };

/** Sends a request on its own connection. `fetch` would reuse one to an earlier member at the same port. */
export function http(url, { method = 'GET', headers, body } = {}) {
  return new Promise((resolve, reject) => {
    const read = (response) => textOf(response).then((text) => resolve({ status: response.statusCode, text }), reject);
    request(url, { method, headers, agent: false }, read).on('error', reject).end(body);
  });
}

/** Sends JSON, and resolves with the parsed answer whatever its status is. */
export async function post(url, path, body) {
  const { text } = await http(url + path, { method: 'POST', headers: asJson, body: JSON.stringify(body) });
  return JSON.parse(text);
}

/** Calls a route such as `PUT /v1/kv/a`. Resolves with the `status`, and with the `body` of a success if that is JSON. */
export async function askRoute(url, { call, body, user }) {
  const [method, path] = call.split(' ');
  const headers = { ...(body && asJson), ...(user && { authorization: `Basic ${btoa(user)}` }) };
  const { status, text } = await http(url + path, {
    method,
    headers,
    body: typeof body === 'string' ? body : JSON.stringify(body),
  });
  return status < 300 && /^(?:[[{"]|true|false)/u.test(text) ? { status, body: JSON.parse(text) } : { status };
}

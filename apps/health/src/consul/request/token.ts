import type { IncomingMessage } from 'node:http';

/** Returns the token of a request. As in Consul, `?token=` counts too, because older clients send only that. */
export function tokenOf({ headers, url = '' }: IncomingMessage): string | undefined {
  const inQuery = url.includes('token=') ? new URLSearchParams(url.slice(url.indexOf('?') + 1)).get('token') : undefined;
  return inQuery || headers['x-consul-token']?.toString() || /^bearer +(\S+)/iu.exec(headers.authorization ?? '')?.[1];
}

/** Returns the password of a Basic login. Unlike a token, it may have any characters. */
export function passwordOf({ headers }: IncomingMessage): string | undefined {
  const encoded = /^basic +(\S+)/iu.exec(headers.authorization ?? '')?.[1];
  return (
    encoded &&
    Buffer.from(encoded, 'base64')
      .toString()
      .replace(/^[^:]*:/u, '')
  );
}

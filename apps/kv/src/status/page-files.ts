import { readFile } from 'node:fs';
import type { ServerResponse } from 'node:http';

// Beside the command, because that folder is shipped as it is, also in the package `quorate`, which has no sources.
const folder = new URL('../../bin/status-page/', import.meta.url);

const files = new Map([
  ['/', { name: 'index.html', type: 'text/html' }],
  ['/status/page.css', { name: 'page.css', type: 'text/css' }],
  ['/status/page.mjs', { name: 'page.mjs', type: 'text/javascript' }],
  ['/status/chart.mjs', { name: 'chart.mjs', type: 'text/javascript' }],
]);

const headers = {
  'Content-Security-Policy': "default-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'X-Content-Type-Options': 'nosniff',
  'Cache-Control': 'no-cache',
};

/** Serves a file of the status page; undefined: the path names none. */
export function pageFile(path: string): ((response: ServerResponse) => void) | undefined {
  const file = files.get(path);
  if (file === undefined) return undefined;
  return (response) =>
    readFile(new URL(file.name, folder), (error, bytes) => {
      if (error === null) response.writeHead(200, { ...headers, 'Content-Type': `${file.type}; charset=utf-8` }).end(bytes);
      else response.writeHead(500, { 'Content-Type': 'text/plain' }).end(`${file.name} cannot be read (${error.code})\n`);
    });
}

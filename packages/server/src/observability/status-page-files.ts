import { readFile } from 'node:fs';
import type { HttpResponse } from '../http/http-messages.ts';

const sharedNames = ['page.css', 'view.mjs'];

const headers = {
  'Content-Security-Policy': "default-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'X-Content-Type-Options': 'nosniff',
  'Cache-Control': 'no-cache',
};

/**
 * Returns the handlers for a status page, by URL path. `/` serves `index.html` from the service's `folder`. `/status/` serves the
 * files in `names` from there, and `page.css` and `view.mjs`, which all services share. A bundled service needs copies of those two, from
 * the folder `page` of this package, in its own `folder` and `names`.
 */
export function statusPageFiles(folder: URL, names: readonly string[]): ReadonlyMap<string, (response: HttpResponse) => void> {
  // The folder `page` is published unchanged, also in the combined package `quorate`. A CommonJS bundle has an empty `import.meta`.
  const sharedFolder = new URL('../../page/', import.meta.url ?? folder);
  return new Map([
    ['/', sender(folder, 'index.html')],
    ...sharedNames.map((name) => [`/status/${name}`, sender(sharedFolder, name)] as const),
    ...names.map((name) => [`/status/${name}`, sender(folder, name)] as const),
  ]);
}

function sender(folder: URL, name: string): (response: HttpResponse) => void {
  const type = name.endsWith('.mjs') ? 'javascript' : name.slice(name.lastIndexOf('.') + 1);
  return (response) =>
    readFile(new URL(name, folder), (error, bytes) => {
      if (!error) response.writeHead(200, { ...headers, 'Content-Type': `text/${type}; charset=utf-8` }).end(bytes);
      else response.writeHead(500, { 'Content-Type': 'text/plain' }).end(`${name} cannot be read (${error.code})\n`);
    });
}

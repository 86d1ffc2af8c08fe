import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Lists the links and pictures of a built site that lead to no file or heading. Links to other sites are not followed. */
export function deadLinks(folder) {
  const paths = readdirSync(folder, { recursive: true }).filter((path) => path.endsWith('.html'));
  const pages = new Map(paths.map((path) => [`/${path.replaceAll('\\', '/')}`, readFileSync(join(folder, path), 'utf8')]));
  const isAlive = ({ protocol, pathname, hash }) => {
    if (protocol !== 'file:') return true;
    const path = decodeURIComponent(pathname).replace(/\/$/u, '/index.html');
    if (!pages.has(path)) return existsSync(join(folder, path));
    return hash === '' || pages.get(path).includes(` id="${decodeURIComponent(hash.slice(1))}"`);
  };
  return [...pages].flatMap(([path, html]) =>
    [...html.matchAll(/<(?:a|img)\b[^>]*? (?:href|src)="([^"]*)"/gu)]
      .filter(([, target]) => !isAlive(new URL(target, `file://${path}`)))
      .map(([, target]) => `${path} → ${target}`),
  );
}

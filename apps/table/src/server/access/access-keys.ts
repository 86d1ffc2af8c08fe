import { isDeepStrictEqual } from 'node:util';
import { readTextFile } from '@quorate/server/service';
import type { ServiceContext } from '@quorate/server/service';

const checkEveryMs = 1000;

/** Reads the secrets by key id. Returns an error message instead if the file is unusable; that never quotes the file. */
export function readAccessKeys(path: string): ReadonlyMap<string, string> | string {
  const refuse = (why: string): string =>
    `--access-keys-file ${path} ${why}. It must have a line ID SECRET for each key; "openssl rand -hex 20" makes a secret.`;
  const file = readTextFile(path);
  if ('bad' in file) return refuse(file.bad);
  const keys = new Map<string, string>();
  for (const [i, line] of file.text.split('\n').entries()) {
    if (/^\s*(?:#|$)/u.test(line)) continue;
    const [, id, secret] = /^\s*([\w.@+-]{1,128})\s+([!-~]+)\s*$/u.exec(line) ?? [];
    if (id === undefined || secret === undefined)
      return refuse(`is malformed in line ${i + 1}: an id has only letters, digits and _.@+-, and nothing follows the secret`);
    if (keys.has(id)) return refuse(`repeats an id in line ${i + 1}`);
    keys.set(id, secret);
  }
  return keys.size > 0 ? keys : refuse('has no key');
}

/** Follows a file of access keys. While it is unusable, no key is valid, because the edit may have been meant to revoke one. */
export function watchAccessKeys(
  path: string,
  { host, logger }: Pick<ServiceContext, 'host' | 'logger'>,
): { readonly secretOf: (id: string) => string | undefined; stop(): void } {
  let keys: ReadonlyMap<string, string> = new Map();
  let last: ReturnType<typeof readAccessKeys> | undefined;
  let timer: { cancel(): void };
  // The contents are compared, because times and events miss a file that is replaced behind a link, as Kubernetes does.
  const check = (): void => {
    timer = host.at(host.monotonicMs() + checkEveryMs, check);
    const read = readAccessKeys(path);
    if (isDeepStrictEqual(read, last)) return;
    last = read;
    keys = typeof read === 'string' ? new Map() : read;
    if (typeof read === 'string') return logger.error(`E_FLAG_VALUE: ${read} Until then, no key is valid.`);
    return logger.info('access keys loaded', { keys: keys.size });
  };
  check();
  return { secretOf: (id) => keys.get(id), stop: () => timer.cancel() };
}

import { answeringFirst, readEndpoint, readSourceAccess } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import type { FlagValues } from '@quorate/server/service';
import type { SourceAccess } from '@quorate/server/internal';

/** How to reach etcd. */
export interface SourceOptions extends SourceAccess {
  readonly endpoints: readonly string[];
}

const rules = {
  form: /^https?:\/\/[^@/]+\/?$/u,
  malformed: '--endpoints accepts only URLs of the form http://HOST:PORT or https://HOST:PORT. Remove any user name or path.',
  conflict: 'certificates are given, but --endpoints has an http URL. Use https.',
};

/** Reads the flags that say how to reach the source. Errors never quote a URL, because it may contain a password. */
export async function readSourceOptions(flags: FlagValues['values']): Promise<SourceOptions> {
  const endpoints = flags.get('endpoints') as readonly string[];
  if (endpoints.length === 0) throw new CommandError('E_FLAG_MISSING', "--endpoints is missing. Give etcd's client URLs.", 64);
  const hasTls = flags.get('cacert') !== '' || flags.get('cert') !== '';
  const origins = endpoints.map((text) => new URL(readEndpoint(text, hasTls, rules)).origin);
  return { ...(await readSourceAccess(flags)), endpoints: origins };
}

/** Returns the endpoints with one that answers at the front. */
export async function endpointsToTry({ endpoints, secureContext }: SourceOptions): Promise<readonly string[]> {
  const urls = endpoints.map((url) => new URL(url));
  return (await answeringFirst(urls, secureContext)).map(({ origin }) => origin);
}

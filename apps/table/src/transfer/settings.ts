import { answeringFirst, ProgressDisplay, readEndpoint, readSourceAccess } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import type { FlagValues } from '@quorate/server/service';
import { readAccessKeys } from '../server/access/access-keys.ts';
import { TableClient } from './table-client.ts';
import type { ClientOptions } from './table-client.ts';

type Flags = FlagValues['values'];

/** Returns `--file` and `--definition`. The first is undefined for stdin or stdout. */
export function pathsOf(flags: Flags): { readonly file: string | undefined; readonly definition: string | undefined } {
  const given = (name: string): string | undefined =>
    ['', '-'].includes(String(flags.get(name))) ? undefined : String(flags.get(name));
  const file = given('file');
  return { file, definition: given('definition') ?? (file && `${file.replace(/[/\\]+$/u, '')}.table.json`) };
}

export function openProgress(): ProgressDisplay {
  const isTerminal = process.stderr.isTTY;
  const stderr = (text: string): void => void process.stderr.write(text);
  return new ProgressDisplay({ stderr, isTerminal, nowMs: () => performance.now(), intervalMs: isTerminal ? 200 : 10_000 });
}

export async function openClient(flags: Flags): Promise<TableClient> {
  const { secureContext, hasCertificates } = await readSourceAccess(flags);
  const given = flags.get('endpoints') as readonly string[];
  const malformed = '--endpoints must list client URLs of nodes, such as http://127.0.0.1:8000.';
  const endpoints = (given.length > 0 ? given : ['']).map((text) => new URL(readEndpoint(text, hasCertificates, { malformed })));
  return new TableClient({
    credentials: credentialsOf(flags),
    endpoints: await answeringFirst(endpoints, secureContext),
    secureContext,
    patienceMs: Number(flags.get('patience') ?? 0),
  });
}

function credentialsOf(flags: Flags): ClientOptions['credentials'] {
  const path = String(flags.get('access-keys-file'));
  const keys = path === '' ? [] : readAccessKeys(path);
  if (typeof keys === 'string') throw new CommandError('E_FLAG_VALUE', keys, 78);
  const [[id, secret] = [process.env['AWS_ACCESS_KEY_ID'], process.env['AWS_SECRET_ACCESS_KEY']]] = keys;
  // A node without access keys takes any signature.
  return { accessKeyId: id || 'none', secretAccessKey: secret || 'none' };
}

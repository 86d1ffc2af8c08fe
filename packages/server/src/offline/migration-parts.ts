import { constants, promises as files } from 'node:fs';
import type { SecureContext } from 'node:tls';
import { textOf } from '@quorate/runtime/internal';
import { Certificates } from '@quorate/transport-tcp';
import type { FlagValues } from '../cli/flag-values.ts';
import { readTextFile } from '../cli/text-file.ts';
import { CommandError } from './command-error.ts';

/** The credentials with which a migration connects to its source cluster. */
export interface SourceAccess {
  readonly login: { readonly name: string; readonly password: string } | undefined;
  readonly secureContext: SecureContext;
  readonly hasCertificates: boolean;
}

/**
 * The operator's signal for the cut-over of a migration: a line on stdin, which confirms that the source's clients are stopped.
 */
export interface CutOver {
  /** Returns true once the line has arrived. Throws `E_FLAG_MISSING` if stdin ended without one. */
  readonly isAsked: () => boolean;
  readonly quietMs: number;
}

/** Reads `--user`, `--password-file`, `--cacert`, `--cert` and `--key`. No error repeats a value, which may hold a password. */
export async function readSourceAccess(flags: FlagValues['values']): Promise<SourceAccess> {
  const has = (flag: string): boolean => String(flags.get(flag) ?? '') !== '';
  const needBoth = (one: string, other: string): void => {
    if (has(one) !== has(other))
      throw new CommandError('E_FLAG_MISSING', `--${one} and --${other} must be used together. Set both.`, 64);
  };
  const name = String(flags.get('user') ?? '');
  if (name.includes(':') && !has('password-file'))
    throw new CommandError(
      'E_FLAG_VALUE',
      '--user takes only a name, because other users can see the command line. Use --password-file.',
      64,
    );
  // A service without users has only the flag for the password.
  if (flags.has('user')) needBoth('user', 'password-file');
  needBoth('cert', 'key');
  const login = has('password-file') ? { name, password: await readPassword(String(flags.get('password-file'))) } : undefined;
  const path = (flag: string): string | undefined => (has(flag) ? String(flags.get(flag)) : undefined);
  const paths = { trustedCaFile: path('cacert'), certFile: path('cert'), keyFile: path('key') };
  // Check the files first, so that a missing one is reported as an I/O error (exit code 74) and not as a TLS error (78).
  for (const file of Object.values(paths)) if (file !== undefined) await files.access(file, constants.R_OK);
  try {
    const { context } = new Certificates(paths).current();
    return { login, secureContext: context, hasCertificates: has('cacert') || has('cert') };
  } catch (error) {
    throw new CommandError('E_TLS', textOf(error as Error), 78);
  }
}

/** Returns the file's only line that is not blank. Spaces in that line belong to the password. */
async function readPassword(path: string): Promise<string> {
  await files.access(path, constants.R_OK);
  const refuse = (why: string): CommandError =>
    new CommandError('E_FLAG_VALUE', `--password-file ${path} ${why}. It must hold only the password, on one line.`, 78);
  const file = readTextFile(path);
  if ('bad' in file) throw refuse(file.bad);
  const [password, ...others] = file.text.split('\n').filter((line) => line.trim() !== '');
  if (password === undefined) throw refuse('is empty');
  if (others.length > 0) throw refuse(`has ${others.length + 1} lines of text`);
  return password;
}

/** Reads `--quiet-time` and starts to wait for a line on stdin. Resolves with undefined if `--now` is set. */
export async function listenForCutOver(flags: FlagValues['values']): Promise<CutOver | undefined> {
  if (flags.get('now') === true) return undefined;
  const { createInterface } = await import('node:readline');
  let input: 'line' | 'end' | undefined;
  createInterface({ input: process.stdin })
    .on('line', () => (input = 'line'))
    .on('close', () => (input ??= 'end'));
  const isAsked = (): boolean => {
    const text = 'stdin was closed before the cut-over was confirmed. Send a line on stdin to confirm it, or add --now.';
    if (input === 'end') throw new CommandError('E_FLAG_MISSING', text, 64);
    return input === 'line';
  };
  return { isAsked, quietMs: Number(flags.get('quiet-time')) };
}

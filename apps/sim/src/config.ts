import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { crc32 } from 'node:zlib';
import { Fuzzer } from '@quorate/testing/internal';

/** The module of `--config`, whose default export is the argument of `fuzz`. */
export interface Config {
  /** The path as it was given. */
  readonly path: string;
  /** A checksum of the file, without the modules that it imports. */
  readonly checksum: string;
  readonly fuzzer: Fuzzer;
}

/** Imports a config, or returns what is wrong with it. */
export async function loadConfig(path: string): Promise<Config | { readonly problem: string; readonly exit: 65 | 74 }> {
  let checksum: string;
  try {
    checksum = crc32(readFileSync(path)).toString(16);
  } catch (error) {
    return { problem: `E_FILE: ${path} cannot be read (${(error as Error).message}). Correct --config.`, exit: 74 };
  }
  const wrong = (what: string): { readonly problem: string; readonly exit: 65 } => ({
    problem: `E_FORMAT: ${path} must be a JavaScript module whose default export is the argument of fuzz, but ${what}`,
    exit: 65,
  });
  try {
    const { default: options } = (await import(pathToFileURL(resolve(path)).href)) as { readonly default?: unknown };
    return options === undefined ? wrong('it has no default export.') : { path, checksum, fuzzer: new Fuzzer(options) };
  } catch (error) {
    if (!(error instanceof Error)) return wrong(`loading it failed: ${String(error)}`);
    // An error without a code comes from the user's own code, so its location matters.
    return wrong(`loading it failed: ${'code' in error ? error.message.replace(/^E_USAGE: /u, '') : error.stack}`);
  }
}

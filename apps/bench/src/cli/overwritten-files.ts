import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import type { FlagValue } from '@quorate/server/service';
import { outputFlags } from './provenance.ts';

const inputFlags = ['config', 'hosts', 'round-trips', 'measured', 'simulated', 'baseline', 'detectors'];

/** Returns an error for each output file that would replace an input or another output. */
export function overwrittenFiles(values: ReadonlyMap<string, FlagValue>, operands: readonly string[]): readonly string[] {
  const filesOf = (flags: readonly string[]): { readonly what: string; readonly path: string }[] =>
    flags.flatMap((flag) => {
      const path = values.get(flag);
      const isFile = typeof path === 'string' && path !== '' && path !== '-' && !path.startsWith('/dev/');
      return isFile ? [{ what: `--${flag}`, path: realPath(path) }] : [];
    });
  const taken = [...operands.map((path) => ({ what: 'the input', path: realPath(path) })), ...filesOf(inputFlags)];
  return filesOf(outputFlags).flatMap((output) => {
    const other = taken.find(({ path }) => path === output.path);
    taken.push(output);
    return other === undefined ? [] : [`E_FLAG_CONFLICT: ${output.what} names the same file as ${other.what}. Choose another.`];
  });
}

function realPath(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return resolve(path); // The file does not exist yet.
  }
}

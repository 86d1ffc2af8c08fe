import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished } from 'vitest';

type Call = (...values: unknown[]) => unknown;
type Name = 'open' | 'rename' | 'unlink' | 'rm' | 'rmdir' | 'link' | 'chmod' | 'statfs' | 'fsync';

/** Until the test ends, a function of `node:fs` fails in all its forms whenever `codeOf` returns an error code for its arguments. */
export function refuse(name: Name, codeOf: (path: string, second: unknown) => string | false): void {
  const replace = (module: object, key: string, fail: (error: Error, values: unknown[]) => unknown): void => {
    const calls = module as Record<string, Call | undefined>;
    const real = calls[key];
    if (real === undefined) return;
    calls[key] = (...values) => {
      const code = codeOf(String(values[0]), values[1]);
      return code === false ? real(...values) : fail(Object.assign(new Error(code), { code, syscall: name }), values);
    };
    syncBuiltinESMExports();
    onTestFinished(() => {
      calls[key] = real;
      syncBuiltinESMExports();
    });
  };
  replace(fs, name, (error, values) => queueMicrotask(() => (values.at(-1) as Call)(error)));
  replace(fs.promises, name, (refusal) => Promise.reject(refusal));
  replace(fs, `${name}Sync`, (error) => {
    throw error;
  });
}

/** For {@link refuse}: each existing file below `folder` is held at every other attempt, starting with the first. `refused` lists those. */
export function scanner(folder: string, refused: string[] = []): (path: string) => string | false {
  const released = new Set<string>();
  return (path) => {
    if (!path.startsWith(folder) || !fs.existsSync(path) || released.delete(path)) return false;
    released.add(path);
    refused.push(path);
    return 'EBUSY';
  };
}

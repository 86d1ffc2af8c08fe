import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ConfigDescription } from '../config/describe-config.ts';
import { startConfigProcess } from '../studies/configured/simulate-config.ts';
import { dataExit, filesExit, usageExit } from './exit-codes.ts';

/** Why a config cannot be used, and the exit code for it. */
export interface ConfigRefusal {
  readonly problems: readonly string[];
  readonly exit: number;
}

/** The flags that each list of a config replaces. */
const replacedFlags = { systems: ['protocols', 'transports', 'extra-transports', 'storages'], workloads: ['workloads'] } as const;

/** Imports and checks the config of `--config` in a child process. `given` are the flags on the command line. */
export async function readConfig(
  file: string,
  given: ReadonlySet<string>,
  hangMs: number,
): Promise<ConfigDescription | ConfigRefusal> {
  const path = resolve(file);
  if (!isFile(path))
    return {
      problems: [`E_FILE: --config ${file} is not a file. Give the path of an ES module, such as bench.mjs.`],
      exit: filesExit,
    };
  const child = startConfigProcess('the import', hangMs);
  let config;
  try {
    config = await child.askWithin(hangMs, 'describe', path);
  } catch (error) {
    const { message } = error as Error;
    const text = `${message.replace(/\.$/u, '')}${message.startsWith('SyntaxError') ? syntaxPlace(path) : ''}`;
    const advice = 'To measure the other systems if one part cannot be imported, import it inside its function.';
    return { problems: [`E_CONFIG: ${file} cannot be imported: ${text}. ${advice}`], exit: dataExit };
  } finally {
    await child.close();
  }
  if ('problems' in config)
    return { problems: config.problems.map((problem) => `E_CONFIG: ${file}: ${problem}`), exit: dataExit };
  const problems = (['systems', 'workloads'] as const).flatMap((list) =>
    replacedFlags[list]
      .filter((flag) => config[list] !== undefined && given.has(flag))
      .map((flag) => `E_FLAG_CONFLICT: --${flag} has no effect, because ${file} lists ${list}. Leave one of them out.`),
  );
  return problems.length > 0 ? { problems, exit: usageExit } : config;
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false; // Any reason gets the same advice.
  }
}

/** Finds the line of a syntax error, which the error of an import does not contain. */
function syntaxPlace(path: string): string {
  const line = /^.*:(\d+)$/mu.exec(spawnSync(process.execPath, ['--check', path], { encoding: 'utf8' }).stderr)?.[1];
  return line === undefined ? '' : ` (line ${line})`;
}

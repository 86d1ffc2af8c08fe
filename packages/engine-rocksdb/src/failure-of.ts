import { failure, lostData, lostDataAdvice } from '@quorate/interface';
import type { ExitCode, Failure } from '@quorate/interface';
import { isError } from '@quorate/runtime/internal';

/** The binding gives most errors no code, so their text decides. Nothing that an operator can cure counts as damage. */
const causes: readonly (readonly [pattern: RegExp, code: string, advice: string, exit: ExitCode])[] = [
  [/no space left|not enough space|quota exceeded/iu, 'E_DISK_FULL', 'Free space, then restart.', 74],
  [/too many open files/iu, 'E_DISK_FILES', 'Raise the limit on open files, then restart.', 74],
  [/permission model|API has been restricted/iu, 'E_DISK_ACCESS', 'Run Node without --permission.', 78],
  [/permission denied|not permitted|read-only file|access is denied/iu, 'E_DISK_ACCESS', 'Let this user read and write it.', 74],
  [/while lock file|lock hold by|create lock file/iu, 'E_DATA_LOCKED', 'Stop the process that uses it.', 78],
  [/^(?:ENOENT|ENOTDIR|EEXIST)/u, 'E_DATA_DIR', 'Correct the path.', 78],
  [/corrupt|no such file|does not exist|not ?found|not implemented|invalid argument/iu, 'E_DATA_DAMAGED', lostDataAdvice, 65],
];

/** Describes an exception of the database at `path`. */
export function failureOf(path: string, error: unknown): Failure {
  const text = isError(error) ? error.message : String(error);
  const found = causes.find(([pattern]) => pattern.test(text.replaceAll(path, '')));
  const [, code, advice, exit] = found ?? [undefined, 'E_DISK_IO', 'Check the disk, then restart.', 74];
  const fact = `the database ${path} cannot be used (${text}).`;
  return code === 'E_DATA_DAMAGED' ? lostData(code, fact) : failure(code, { fact, advice }, exit);
}

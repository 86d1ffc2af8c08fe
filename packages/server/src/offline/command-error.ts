import { heldFileAdvice, isFailure, mayBeHeld } from '@quorate/interface';
import type { ExitCode, Failure } from '@quorate/interface';
import { advised, isError } from '@quorate/runtime/internal';
import type { Problem } from '../cli/problem.ts';
import { writableFolderAdvice } from './writable-folder.ts';

const brand = Symbol.for('@quorate/server.CommandError');

/** An error that ends a subcommand with a message for the user and an exit code. */
export class CommandError extends Error {
  /** The error code, such as `E_BACKUP_DAMAGED`. */
  readonly code: string;
  readonly exit: ExitCode;

  constructor(code: string, text: string, exit: ExitCode) {
    super(`${code}: ${text}`);
    this.code = code;
    this.exit = exit;
    Object.defineProperty(this, brand, { value: true });
  }
}

/** True for a {@link CommandError} of any copy of this package: a service may depend on another version than the program that runs it. */
export function isCommandError(error: Error): error is CommandError {
  return brand in error;
}

/** Returns `result`, or throws a {@link CommandError} if it is a failure. */
export function orThrow<T>(result: T | Failure): T {
  if (isFailure(result)) throw new CommandError(result.code, advised(result, 'operator').text, result.exit);
  return result;
}

/** Throws one error that lists all problems of a command line. Does nothing if there are none. */
export function throwProblems([first, ...others]: readonly Problem[]): void {
  if (first === undefined) return;
  throw new CommandError(first.code, [first.text, ...others.map(({ code, text }) => `${code}: ${text}`)].join('\n'), first.exit);
}

/** Converts a system error, such as `ENOENT`, into `E_BACKUP_FILE`. Returns undefined for any other error. */
export function fileError(error: unknown): CommandError | undefined {
  if (!isError(error) || !('syscall' in error)) return undefined;
  const advice = mayBeHeld(error, process.platform) ? heldFileAdvice : 'Check the path, its permissions and the free space.';
  return new CommandError('E_BACKUP_FILE', `${error.message}. ${advice}${writableFolderAdvice(error)}`, 74);
}

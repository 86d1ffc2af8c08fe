import type { FlagValue } from '@quorate/server/service';
import type { Subcommand } from '@quorate/server/internal';
import type { ConfigDescription, SystemDescription } from '../../config/describe-config.ts';
import type { Trials } from './trials.ts';

/** A subcommand that compares systems in virtual time. `Findings` is its part of the result, as plain JSON. */
export interface VirtualStudy<Findings extends object> {
  /** Its flags include `studyFlags`. */
  readonly subcommand: Subcommand;
  /** The format identifier of its results, under which `studyReports` lists their report. */
  readonly format: string;
  /** Throws a {@link Refusal} for bad input. */
  run(run: StudyRun): Promise<Findings>;
}

/** What a study is given. */
export interface StudyRun {
  readonly values: ReadonlyMap<string, FlagValue>;
  /** The flags on the command line. */
  readonly given: ReadonlySet<string>;
  readonly operands: readonly string[];
  /** The systems of `--config` or `--protocols` that can run in virtual time. There is at least one. */
  readonly systems: readonly SystemDescription[];
  readonly config?: ConfigDescription | undefined;
  readonly trials: Trials;
}

/** Bad input. The message has one line for each problem, as `E_NAME: text`. */
export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly exit: number;

  constructor(text: string, exit: number) {
    super(text);
    this.exit = exit;
  }
}

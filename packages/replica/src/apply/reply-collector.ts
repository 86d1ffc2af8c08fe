import { argumentError, describeValue, isBytes } from '@quorate/interface';
import type { ApplySink } from '@quorate/interface';
import { checkCallback } from '@quorate/runtime/internal';

/** Collects the reply and events of the command that is being applied. One instance is reused for all commands. */
export class ReplyCollector implements ApplySink {
  awaited = false;
  result: Uint8Array | undefined;
  events: object[] | undefined;
  /** The next step of a long-running command, or undefined if none is in progress. */
  step: (() => boolean) | undefined;
  /** What was wrong with the state machine's reply, if anything. The command itself has still taken effect. */
  problem: string | undefined;
  private open = false;

  begin(awaited: boolean): void {
    this.awaited = awaited;
    this.problem = undefined;
    this.open = true;
  }

  end(): void {
    this.open = false;
    this.step = undefined;
  }

  reply(result: Uint8Array): void {
    if (!this.open) throw tooLate('reply');
    if (!isBytes(result)) this.problem = `replied with ${describeValue(result)}, not a Uint8Array`;
    else if (this.result === undefined) this.result = result;
    else this.problem = 'replied twice to one command';
  }

  emit(event: object): void {
    if (!this.open) throw tooLate('emit');
    // Collect events even if nobody listens, because a listener that subscribes during a long-running command must get all of its
    // events.
    (this.events ??= []).push(event);
  }

  goOn(step: () => boolean): void {
    if (!this.open) throw tooLate('goOn');
    if (this.step !== undefined) throw argumentError('goOn() was called twice for one command. Call it only once.');
    checkCallback(step, 'step');
    this.step = step;
  }
}

/** Returns the error for a call after `apply` has returned. Without it, a late reply would be attributed to the next command. */
function tooLate(method: string): TypeError {
  return argumentError(`${method}() was called after apply() had returned. Call it within apply().`);
}

import { argumentError, decodeText } from '@quorate/interface';
import type { ApplySink, StateMachine } from '@quorate/interface';
import { fieldsOf, isPromise } from '@quorate/runtime/internal';
import { type Answer, answerOf, encodeAnswer } from './answers.ts';
import type { PlainDeploys } from './deploys/plain-deploys.ts';
import type { EarlyChecks } from './early-checks.ts';
import { isStackOverflow } from './memory/stack-trial.ts';
import { jsonOf, textOf } from './plain-values.ts';
import type { Output, StateDefinition } from './state-definition.ts';

/** What a plain state machine emits for each event. As text, it shares nothing with the state. */
export interface PlainEvent {
  readonly json: string;
}

/** Returns the function that applies a command with the definition's `apply`. */
export function running<State extends object, Command>(
  definition: Pick<StateDefinition<State, Command, unknown, never>, 'apply'>,
  { rules, checks, timed, early }: Pick<PlainDeploys, 'rules' | 'checks' | 'timed'> & { readonly early: EarlyChecks },
): (state: State, ...given: Parameters<StateMachine['apply']>) => void {
  let sink: ApplySink | undefined;
  const output = outputTo(() => sink);
  return (state, command, stamp, out) => {
    rules.beforeCommand(command, stamp);
    const typed = checks.typed(command, stamp);
    sink = out;
    let answer: Answer;
    try {
      const parsed = (typed ?? JSON.parse(decodeText(command) ?? '')) as Command;
      const reply: unknown = timed('command', checks.nameOf(parsed), () => definition.apply(state, parsed, stamp, output));
      // The promise is passed on so that the replica detects it and stops this member: changes after an `await` would happen at
      // a different moment on each member.
      if (isPromise(reply)) return reply as unknown as void;
      const checked = early.isDue(state) ? state : undefined;
      answer = out.awaited ? answerOf(reply, checked) : {};
    } catch (error) {
      if (isStackOverflow(error)) throw error;
      answer = { error: checks.threw(textOf(error), stamp), ...(out.awaited && { thrown: fieldsOf(error) }) };
    }
    sink = undefined;
    rules.afterCommand(state, stamp);
    if (out.awaited) out.reply(encodeAnswer(answer));
  };
}

/** Returns the `out` of `apply`. An invalid event throws on every member, whether anyone listens or not, so that states stay equal. */
function outputTo(current: () => ApplySink | undefined): Output {
  return {
    emit(event) {
      const sink = current();
      if (sink === undefined) throw argumentError('emit() was called after apply() had returned. Call it within apply().');
      sink.emit({ json: jsonOf(event, 'event') } satisfies PlainEvent);
    },
  };
}

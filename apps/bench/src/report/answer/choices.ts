import type { Choice, Choices } from '../document.ts';
import { counted, listed, lowered } from '../format.ts';
import type { FaultStudy } from '../result/fault-study.ts';
import type { AnswerSource } from './answer-source.ts';
import { casesOf, slotIn } from './cases.ts';

/** Builds the table that names the best systems for each case, and lists the cases without a difference. */
export function choicesOf(source: AnswerSource): Choices | undefined {
  const cases = casesOf(source);
  const rest = (isOpen: boolean, verdict: string): Choice[] => {
    const needs = cases.filter((one) => one.judgment === undefined && one.isOpen === isOpen).map(({ need }) => need);
    const need = counted(needs.length, needs.length === cases.length ? 'case' : 'other case');
    return needs.length === 0 ? [] : [{ need, names: [], verdict, reason: `${needs.join('. ')}.` }];
  };
  const items = [
    ...cases.flatMap(({ need, judgment, row, cause }): Choice[] => {
      if (judgment === undefined) return [];
      const why = cause === undefined ? 'The cause is not known.' : `The cause is ${cause.kind}. ${cause.text}`;
      const names = judgment.best.map(({ name, slot }) => ({ name, slot }));
      return [{ need, names, reason: judgment.reason, ...(row && { cause: why }) }];
    }),
    ...rest(true, 'needs more seeds'),
    ...rest(false, 'no difference found'),
    ...(source.faults === undefined ? [] : declaredChoices(source.faults)),
  ];
  return items.length === 0 ? undefined : { kind: 'choices', question: 'Which system fits which case, in virtual time?', items };
}

/** Lists the needs that only some systems meet by their own account. */
function declaredChoices(study: FaultStudy): readonly Choice[] {
  const needs = [
    ['Commands that depend on earlier ones', 'outOfOrderChoice', false, 'a command is chosen only after those before it'],
    ['Members that change', 'reconfigure', true, 'the voters can be changed while the cluster runs'],
  ] as const;
  return needs.flatMap(([need, ability, wanted, text]) => {
    const fitting = study.systems.filter((system) => system[ability] === wanted);
    if (fitting.length === 0 || fitting.length === study.systems.length) return [];
    const names = fitting.map(({ name }) => ({ name, slot: slotIn(study, name) }));
    return [{ need: `${need} (declared)`, names, reason: `Declared by the core, not measured: ${text}.` }];
  });
}

/** Summarizes the cases in one sentence, unless a study of faults gives the verdict. */
export function choiceSentence(source: AnswerSource): string | undefined {
  const cases = casesOf(source);
  if (source.faults !== undefined || cases.length === 0) return undefined;
  const parts = cases.flatMap(({ need, judgment }) =>
    judgment === undefined ? [] : [`${judgment.best.map(({ name }) => name).join(' or ')} (${lowered(need)})`],
  );
  const all = counted(cases.length, 'case');
  return parts.length === 0
    ? `In virtual time no difference between the systems is established in ${all}.`
    : `In virtual time the systems differ in ${parts.length} of ${all}, and the best are ${listed(parts)}.`;
}

import type { Choice, Choices } from '../document.ts';
import { counted, listed, lowered } from '../format.ts';
import type { FaultStudy } from '../result/fault-study.ts';
import type { AnswerSource } from './answer-source.ts';
import { casesOf, slotIn } from './cases.ts';
import type { Case } from './cases.ts';
import type { Judgment } from './judge.ts';

/** Builds the table that names the best systems for each case, and then lists the cases without a difference. */
export function choicesOf(source: AnswerSource): Choices | undefined {
  const cases = casesOf(source);
  // Fault scenarios are counted apart from the other cases, as in the headline.
  const rest = (isOpen: boolean, verdict: string): Choice[] =>
    [true, false].flatMap((isFault) => {
      const all = cases.filter(({ row }) => (row !== undefined) === isFault);
      const needs = all.filter((one) => one.judgment === undefined && one.isOpen === isOpen).map(({ need }) => need);
      if (needs.length < 2) return needs.map((need) => ({ need, names: [], verdict, reason: '' }));
      const need = `${needs.length} of ${counted(all.length, isFault ? 'fault scenario' : source.faults ? 'other case' : 'case')}`;
      return [{ need, names: [], verdict, reason: `${needs.join('. ')}.` }];
    });
  const items = [
    ...cases.flatMap(({ need, judgment, row, causes = [] }): Choice[] => {
      if (judgment === undefined) return [];
      const names = judgment.best.map(({ name, slot }) => ({ name, slot }));
      const cause = row && { cause: causesText(judgment, causes) };
      return [{ need, names, verdict: circle, reason: judgment.reason, ...cause }];
    }),
    ...(source.faults === undefined ? [] : declaredChoices(source.faults)),
    ...rest(true, 'needs more seeds'),
    ...rest(false, 'no difference found'),
  ];
  return items.length === 0 ? undefined : { kind: 'choices', question: 'Which system fits which case, in virtual time?', items };
}

/** Stands for the best systems if the figures disagree so much that each system is beaten by another. */
const circle = 'none of them';

/** Gives each cause once, and names the systems that it holds for unless those are all that are beaten. */
function causesText({ behind }: Judgment, causes: NonNullable<Case['causes']>): string {
  const sentence = (names: readonly string[], rest: string): string =>
    `${names.length === behind.length ? 'The cause' : `For ${listed(names)}, the cause`} is ${rest}`;
  const losersWith = (text: string): string[] => [...new Set(causes.flatMap((one) => (one.text === text ? [one.loser] : [])))];
  const known = [...new Map(causes.map(({ kind, text }) => [text, sentence(losersWith(text), `${kind}. ${text}`)])).values()];
  const unexplained = behind.map(({ name }) => name).filter((name) => !causes.some(({ loser }) => loser === name));
  return [...known, ...(unexplained.length === 0 ? [] : [sentence(unexplained, 'not known.')])].join(' ');
}

const primaryOrder =
  'no command outlives an earlier one of the same leader. Ordinary programs do not need that, because every protocol applies the same commands in the same order on all members';

/** Lists the needs that only some systems meet by their own account. */
function declaredChoices(study: FaultStudy): readonly Choice[] {
  const needs = [
    ['A leader that replicates deltas of uncommitted state', 'outOfOrderChoice', false, primaryOrder],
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
    judgment === undefined ? [] : [`${judgment.best.map(({ name }) => name).join(' or ') || circle} (${lowered(need)})`],
  );
  const all = counted(cases.length, 'case');
  const winners = cases.flatMap(({ judgment }) => (judgment === undefined ? [] : [judgment.best.map(({ name }) => name)]));
  const unbeaten = winners[0]?.filter((name) => winners.every((names) => names.includes(name))) ?? [];
  if (parts.length > 1 && unbeaten.length > 0)
    return `In virtual time the systems differ in ${parts.length} of ${all}, and no other system beats ${unbeaten.join(' or ')} in any.`;
  return parts.length === 0
    ? `In virtual time no difference between the systems is established in ${all}.`
    : `In virtual time the systems differ in ${parts.length} of ${all}, and the best are ${listed(parts)}.`;
}

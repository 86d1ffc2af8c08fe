import type { Block, Section } from '../document.ts';
import { prose } from '../document.ts';
import { listed } from '../format.ts';
import { distanceSentence, predictionTable } from '../sections/distance.ts';
import { sweepSentence } from '../sections/distance-sweeps.ts';
import type { AnswerSource } from './answer-source.ts';
import { choiceSentence, choicesOf } from './choices.ts';
import { costQuestion, costSentence } from './cost.ts';
import { measuredPauseSentence, pauseQuestion } from './pause.ts';
import { regionsQuestion, regionsSentence } from './regions.ts';
import { latencyQuestion, speedQuestion, speedSentence } from './speed.ts';
import { faultMaps } from './under-faults.ts';
import { loadBlocks } from './under-load.ts';
import { headline, termsText } from './headline.ts';
import { disturbedSentence } from './inconclusive.ts';

/**
 * Builds the summary that opens a report: conclusions, and a bar chart per question. Returns undefined if nothing was compared.
 * `whole` has all points of a sweep, and `source` only the first.
 */
export function answerSection(source: AnswerSource, whole: AnswerSource['measured'] = source.measured): Section | undefined {
  const { faults } = source;
  const choices = [choicesOf(source) ?? []].flat();
  const all = { ...source, measured: whole };
  const speed = [speedSentence(all), disturbedSentence(source)].flatMap((sentence) => sentence ?? []);
  const first =
    faults === undefined || faults.systems.length === 0
      ? []
      : [
          ...lesson([...headline(all), ...speed], true),
          ...faultMaps(source, isFolded(source) ? 'differing' : 'all'),
          ...(isFolded(source) ? [] : [prose(termsText(faults))]),
          ...choices,
        ];
  const asked = [speedQuestion, ...(isFolded(source) ? [] : furtherQuestions), regionsQuestion];
  const questions = [...loadBlocks(source.load), ...asked.flatMap((ask) => ask(all) ?? [])];
  const pictures = first.length === 0 ? [...questions, ...choices] : questions;
  if (first.length + pictures.length === 0) return undefined;
  const sentences = [
    costSentence,
    distanceSentence,
    sweepSentence,
    () => (first.length === 0 ? speed : []),
    durabilitySentence,
    measuredPauseSentence,
    regionsSentence,
    choiceSentence,
  ].flatMap((say) => say(source) ?? []);
  const blocks: readonly Block[] = [
    ...first,
    ...lesson(sentences),
    prose(sourcesText(source)),
    ...[predictionTable(whole) ?? []].flat(),
    ...pictures,
    ...(source.measured?.interrupted === true ? [prose('The run was interrupted, so these results are incomplete.')] : []),
  ];
  return { id: answerId, heading: 'Summary', brief: true, blocks };
}

const furtherQuestions = [latencyQuestion, costQuestion, pauseQuestion];

/** True for the first look at the built-in protocols, which has so many figures that the summary keeps only those that differ. */
function isFolded({ measured, exact, faults }: AnswerSource): boolean {
  return measured !== undefined && exact !== undefined && faults !== undefined;
}

/** Builds the sections with what the summary of a first look leaves out. */
export function foldedSections(source: AnswerSource, whole: AnswerSource['measured']): readonly Section[] {
  if (source.faults === undefined || !isFolded(source)) return [];
  const maps = [...faultMaps(source, 'others'), prose(termsText(source.faults))];
  const questions = furtherQuestions.flatMap((ask) => ask({ ...source, measured: whole }) ?? []);
  return [
    { id: 'other-faults', heading: 'Faults under which no system beats another', brief: true, blocks: maps },
    { id: 'further-figures', heading: 'Latency, the cost of a write, and failover', brief: true, blocks: questions },
  ];
}

function lesson(sentences: readonly string[], isAnswer = false): readonly Block[] {
  return sentences.length === 0 ? [] : [{ kind: 'lesson', sentences, ...(isAnswer && { isAnswer }) }];
}

/** Names the systems of a config that are not durable. */
function durabilitySentence({ measured }: AnswerSource): string | undefined {
  const volatile = measured?.cells.flatMap(({ system }) => (system.durability === 'memory' ? (system.name ?? []) : []));
  const names = [...new Set(volatile)];
  return names.length === 0 ? undefined : `Not durable, and therefore not compared with durable systems: ${listed(names)}.`;
}

/** The id of the summary section. */
export const answerId = 'answer';

function sourcesText({ measured, exact, systems, faults }: AnswerSource): string {
  const counted =
    'Virtual time: production code in a simulator where computing takes no time; the figures are the same on every machine.';
  const isDurable = measured?.cells.length === 0 || measured?.cells.some(({ system }) => system.durability === 'synced');
  const hosts = measured?.hosts?.map(({ name }) => name);
  const [place, disks] = hosts ? [`The hosts ${listed(hosts)}`, 'their disks'] : ['This machine', 'its disk'];
  const here = `${place}: real processes ${isDurable === true ? `with their data on ${disks}` : 'whose data is not durable'}.`;
  return [...((exact ?? systems ?? faults) === undefined ? [] : [counted]), ...(measured === undefined ? [] : [here])].join(' ');
}

import type { FailoverRow, SimulatedAnswers } from '../../studies/simulated/simulated-result.ts';
import { placeOf } from '../document.ts';
import { median } from '../../measure/statistics/median.ts';
import type { BarGroup, Question } from '../document.ts';
import { counted, duration, exactMs, listed, plain } from '../format.ts';
import { protocolName, systemSlots } from '../systems.ts';
import { interquartileRange, protocolBar, defaultRows } from './answer-source.ts';
import type { AnswerSource } from './answer-source.ts';

/** Builds the chart of how long writes pause after a leader fails. */
export function pauseQuestion({ measured, exact }: AnswerSource): Question | undefined {
  const groups = [
    ...(exact === undefined ? [] : [exactPause(exact, 'killed'), exactPause(exact, 'power lost')]),
    ...machinePause(measured),
  ];
  return groups.length === 0
    ? undefined
    : { kind: 'question', question: 'How long do writes pause when the leader fails?', groups };
}

const losses = { killed: 'Its process is killed', 'power lost': 'Its machine falls silent' } as const;

function exactPause({ failovers }: SimulatedAnswers, loss: FailoverRow['loss']): BarGroup {
  const bars = defaultRows(failovers.filter((row) => row.loss === loss)).map(({ protocol, gapsMs }) => {
    const value = median(gapsMs);
    return protocolBar(protocol, { value, text: exactMs(value, 0), ...interquartileRange(gapsMs) });
  });
  return { label: losses[loss], source: 'exact', unit: 'ms', bars };
}

/**
 * Builds the bars for real failovers. Of built-in systems it shows only the first service and transport, because elections do not depend on the
 * service.
 */
function machinePause(measured: AnswerSource['measured']): readonly BarGroup[] {
  const first = measured?.failovers[0];
  if (measured === undefined || first === undefined) return [];
  const { service, transport } = first.system;
  const bars = measured.failovers.flatMap(({ system, gapMs, trials }) => {
    if (gapMs === undefined) return [];
    const figure = {
      value: gapMs.median,
      text: duration(gapMs.median),
      ...interquartileRange(trials.map((trial) => trial.gapMs)),
    };
    if (system.name !== undefined) return [{ label: system.name, slot: systemSlots(measured)(system), ...figure }];
    return system.service === service && system.transport === transport ? [protocolBar(system.protocol, figure)] : [];
  });
  const label = `${losses.killed}, ${counted(first.trials.length, 'trial')}`;
  return bars.length === 0 ? [] : [{ label, source: placeOf(measured), unit: 'ms', bars }];
}

/** Summarizes in one sentence how long writes paused on this machine after the leader was killed. */
export function measuredPauseSentence({ measured }: AnswerSource): string | undefined {
  const pausesMs = machinePause(measured).flatMap(({ bars }) => bars.map(({ value }) => value));
  if (pausesMs.length === 0) return undefined;
  const [shortest, longest] = [duration(Math.min(...pausesMs)), duration(Math.max(...pausesMs))];
  const range = shortest === longest ? longest : `${shortest} to ${longest}`;
  return `On ${placeOf(measured)} writes paused for ${range} when the leader’s process was killed.`;
}

/** Summarizes in one sentence how long writes pause in virtual time after a leader fails. */
export function pauseSentence({ exact }: AnswerSource): string | undefined {
  if (exact === undefined) return undefined;
  const parts = (loss: FailoverRow['loss']): string =>
    pausesText(defaultRows(exact.failovers.filter((row) => row.loss === loss)));
  return `In virtual time, writes resume after ${parts('killed')} if the leader’s process is killed, and after ${parts('power lost')} if its machine falls silent.`;
}

/** Pauses that differ by at most this share, or by at most `sameMs`, are reported as one range. */
const sameShare = 0.1;
const sameMs = 5;

function pausesText(rows: readonly FailoverRow[]): string {
  const pauses = rows
    .map(({ protocol, gapsMs }) => ({ name: protocolName(protocol), ms: median(gapsMs) }))
    .toSorted((a, b) => a.ms - b.ms);
  const together: (typeof pauses)[] = [];
  for (const pause of pauses) {
    const last = together.at(-1);
    if (last?.[0] !== undefined && pause.ms <= Math.max(last[0].ms * (1 + sameShare), last[0].ms + sameMs)) last.push(pause);
    else together.push([pause]);
  }
  const parts = together.map((some) => {
    const names = some.length === 3 ? 'all three' : listed(some.map(({ name }) => name));
    const isShort = some.some(({ ms }) => ms < 100);
    const figures = some.map(({ ms }) => (isShort ? plain(ms, 0) : plain(ms / 1000, 1)));
    const [least, most] = [figures[0], figures.at(-1)];
    return `${least === most ? least : `${least} to ${most}`} ${isShort ? 'ms' : 's'} with ${names}`;
  });
  return parts.join(', ');
}

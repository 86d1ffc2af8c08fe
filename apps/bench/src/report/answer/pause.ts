import type { FailoverRow, SimulatedAnswers } from '../../studies/simulated/simulated-result.ts';
import { placeOf } from '../document.ts';
import type { BarGroup, Question } from '../document.ts';
import { counted, duration, exactMs } from '../format.ts';
import { systemNames, systemSlots } from '../systems.ts';
import { measuredBar, protocolBar, defaultRows } from './answer-source.ts';
import type { AnswerSource } from './answer-source.ts';

/** Builds the chart of how long writes pause after a leader fails. */
export function pauseQuestion({ measured, exact, faults }: AnswerSource): Question | undefined {
  const groups = [
    // The heat map of a study already shows these pauses.
    ...(exact === undefined || faults !== undefined ? [] : [exactPause(exact, 'killed'), exactPause(exact, 'power lost')]),
    ...machinePause(measured),
  ];
  return groups.length === 0
    ? undefined
    : { kind: 'question', question: 'How long do writes pause when the leader fails?', groups };
}

const losses = { killed: 'Its process is killed', 'power lost': 'Its machine falls silent' } as const;

function exactPause({ failovers }: SimulatedAnswers, loss: FailoverRow['loss']): BarGroup {
  const bars = defaultRows(failovers.filter((row) => row.loss === loss)).map(({ protocol, gapsMs }) =>
    protocolBar(
      protocol,
      measuredBar(gapsMs, (ms) => exactMs(ms, 0)),
    ),
  );
  return { label: losses[loss], source: 'exact', unit: 'ms', bars };
}

/**
 * Builds the bars for real failovers. Of built-in systems it shows only the first service, because elections do not depend on the
 * service.
 */
function machinePause(measured: AnswerSource['measured']): readonly BarGroup[] {
  const first = measured?.failovers[0];
  if (measured === undefined || first === undefined) return [];
  const { service, transport } = first.system;
  const transportsDiffer = measured.failovers.some(({ system }) => system.transport !== transport);
  const bars = measured.failovers.flatMap(({ system, gapMs, trials }) => {
    if (gapMs === undefined) return [];
    const figure = measuredBar(
      trials.map((trial) => trial.gapMs),
      duration,
      gapMs.median,
    );
    if (system.name !== undefined || transportsDiffer)
      return [{ label: systemNames(measured)(system), slot: systemSlots(measured)(system), ...figure }];
    return system.service === service ? [protocolBar(system.protocol, figure)] : [];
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

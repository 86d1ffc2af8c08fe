import type { CoreKind } from '@quorate/interface';
import { faultKinds, faultsAt } from './faults.ts';
import { noFaults, Runner } from './runner.ts';

/**
 * Repeats one run of {@link exploreCore} from the list in its failure, such as `+9 isolate 1, +13 crash 2`. Each number counts the steps
 * since the fault before, so a list fits only a core that behaves the same up to its last fault. `log` gets a line for each event.
 *
 * Throws the run's `ConformanceFailure`, if any, and a `RangeError` if the list is malformed or does not fit.
 */
export function replayFaults<M>(kind: CoreKind<M>, faults: string, log?: (line: string) => void): void {
  if (typeof faults !== 'string') throw new RangeError('the faults must be one string, such as "+9 isolate 1, +13 crash 2"');
  const list = faults === noFaults ? [] : faults.split(',').map((text) => parseFault(text.trim()));
  // The probe repeats the power loss by itself.
  if (list.at(-1)?.name === 'power loss') list.pop();
  const runner = new Runner<M>();
  let cluster = runner.start(kind, log);
  for (const { steps, name } of list) {
    while (cluster.steps < steps)
      if (!runner.advance(cluster)) throw new RangeError(`the run ends at +${cluster.steps}, before "+${steps} ${name}"`);
    const possible = faultsAt(cluster, faultKinds);
    const fault = possible.find((one) => one.name === name);
    if (fault === undefined)
      throw new RangeError(`"${name}" is not possible at +${steps}: use one of ${possible.map((one) => one.name).join(', ')}`);
    cluster = runner.branch(cluster, fault);
  }
  while (runner.advance(cluster));
  runner.finish(cluster);
}

function parseFault(text: string): { readonly steps: number; readonly name: string } {
  const [, steps, name] = /^\+(\d+) (.+)$/u.exec(text) ?? [];
  if (name === undefined) throw new RangeError(`a fault must look like "+9 isolate 1", but is "${text}"`);
  return { steps: Number(steps), name };
}

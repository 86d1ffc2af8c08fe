import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkListAppend, type ListDependency, type ListTransaction, type ListViolation } from '../../src/index.ts';
import { at, listsModel, mutate, randomListHistory, randomRing, searchVerdict } from '../fixtures/list-histories.ts';
import { Choices, choices } from '../fixtures/random-histories.ts';

type History = readonly ListTransaction[];

const numbers = fc.noBias(choices(240));

function suspectHistory(choice: Choices): History {
  let history = choice.below(4) === 0 ? randomRing(choice) : randomListHistory(choice, choice.below(3) === 0);
  for (let left = choice.below(3); left > 0; left--) history = mutate(choice, history);
  return history;
}

/** True if the order has every committed transaction, respects real time and explains every read. */
function isProof(history: History, order: readonly number[]): boolean {
  if (history.some(({ outcome }, id) => outcome !== 'unknown' && order.includes(id) !== (outcome === 'ok'))) return false;
  let state: ReturnType<typeof listsModel.step> = {};
  let latestCall = -Infinity;
  for (const id of order) {
    const { call, return: returned, outcome, steps } = at(history, id);
    latestCall = Math.max(latestCall, call);
    state = listsModel.step(state, steps, outcome === 'ok' || undefined);
    if (state === undefined || returned < latestCall) return false;
  }
  return true;
}

/** Confirms a dependency from the history alone. */
function holds(history: History, { type, from, to }: ListDependency): boolean {
  const [a, b] = [history[from], history[to]] as [ListTransaction, ListTransaction];
  const appends = ({ steps }: ListTransaction) => steps.filter((step) => step.op === 'append');
  const lists = (readers: History, key: string) =>
    readers.flatMap(({ steps, outcome }) =>
      steps.flatMap((step) => (outcome === 'ok' && step.op === 'read' && step.key === key ? [step.list ?? []] : [])),
    );
  if (type === 'realtime') return a.return < b.call;
  if (type === 'wr') return appends(a).some(({ key, value }) => lists([b], key).some((list) => list.includes(value)));
  if (type === 'rw') return appends(b).some(({ key, value }) => lists([a], key).some((list) => !list.includes(value)));
  return appends(a).some(({ key, value }) =>
    lists(history, key).some(
      (list) =>
        list.includes(value) &&
        appends(b).some((later) => later.key === key && !list.slice(0, list.indexOf(value)).includes(later.value)),
    ),
  );
}

function isGenuine(history: History, { cycle }: ListViolation): boolean {
  return cycle.every((one, i) => one.from !== one.to && one.to === cycle[(i + 1) % cycle.length]?.from && holds(history, one));
}

test('accepts the histories of a correct store, and proves it with an order', async () => {
  await fc.assert(
    fc.property(numbers, (list) => {
      const history = randomListHistory(new Choices(list), true);
      const { verdict, order } = checkListAppend(history);
      return verdict === 'ok' && isProof(history, order);
    }),
  );
});

function agreesWithSearch(history: History): boolean {
  const { verdict, violations, order } = checkListAppend(history);
  if (verdict !== searchVerdict(history)) return false;
  return verdict === 'ok' ? isProof(history, order) : violations.every((violation) => isGenuine(history, violation));
}

test('gives the verdict of the exhaustive search, with or without final reads, and only true dependencies', async () => {
  await fc.assert(
    fc.property(numbers, (list) => agreesWithSearch(suspectHistory(new Choices(list)))),
    { numRuns: Math.max(1_000, fc.readConfigureGlobal().numRuns ?? 0) },
  );
});

test('the generator produces valid histories and every kind of violation', async () => {
  const kinds = new Set<string>();
  for (const list of await fc.sample(numbers, { seed: 1, numRuns: 1_000 })) {
    const history = suspectHistory(new Choices(list));
    const kind = checkListAppend(history).violations[0]?.kind ?? 'ok';
    if (!kinds.has(kind)) expect(agreesWithSearch(history), kind).toBe(true);
    kinds.add(kind);
  }
  const cycles = ['G0', 'G1c', 'G-single', 'G2'].flatMap((kind) => [kind, `${kind}-realtime`]);
  expect(kinds).toEqual(new Set(['ok', 'G1a', 'G1b', 'garbage', 'duplicate', 'incompatible-order', 'internal', ...cycles]));
});

import { expect, test } from 'vitest';
import { type End, SimulationContext } from './network-context.ts';

const received = (end: End): string[] => end.log.filter((line) => line.startsWith('1> ')).map((line) => line.slice(3));

test('frames keep their order through partitions that begin and end while they are in flight', () => {
  const scene = new SimulationContext({ faults: { jitterMs: 10 } });
  const [one, two] = scene.mesh(1, 2) as [End, End];
  const texts = Array.from({ length: 100 }, (_, i) => `t${i}`);
  for (const [i, text] of texts.entries()) {
    scene.world.network.block('p', i % 4 < 2 ? (from) => from === 1 : undefined);
    scene.send(one, 2, text);
    scene.pass(2);
  }
  scene.pass(100);
  expect(received(two)).toEqual(texts);
});

test('a frame that arrives in the same instant as a damaged one before it is not delivered', () => {
  const scene = new SimulationContext({ faults: { jitterMs: 0 } });
  const [one, two] = scene.mesh(1, 2) as [End, End];
  for (const text of ['before', 'damaged', 'after']) {
    scene.faults.corrupt = text === 'damaged' ? 1 : 0;
    scene.send(one, 2, text);
  }
  scene.pass(20);
  expect(received(two)).toEqual(['before']);
});

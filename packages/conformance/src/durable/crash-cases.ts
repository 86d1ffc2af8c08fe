import { expectEqual } from '../expectation.ts';
import type { DurableCase } from './durable-case.ts';
import type { EngineDriver, Saved } from './engine-driver.ts';

type Create = Parameters<DurableCase['check']>[1];

/** Cases about what an engine has after a crash. */
export const crashCases: readonly DurableCase[] = [
  {
    name: 'has a checkpoint after a crash from the moment that it reports it, and no later command',
    async check(engine, create) {
      for (const share of [0.25, 0.5]) {
        engine.advance(share);
        const { result: saved, atCallback } = await engine.crashing(() => engine.checkpoint());
        await (await (await create({ harness: atCallback })).open(saved)).close();
        engine.advance(share + 0.25);
        await (await (await create({ harness: engine.crash() })).open(saved)).close();
      }
    },
  },
  {
    name: 'has the head and the state of one checkpoint after a crash during it',
    async check(engine, create) {
      const reference = await (await create()).open('empty');
      reference.advance(1);
      let old: Saved | 'empty' = 'empty';
      for (const share of [0.25, 0.75]) {
        engine.advance(share);
        old = await expectAtomic(engine, create, old, (survivor) => {
          survivor.advance(1);
          expectEqual(survivor.answers(), reference.answers(), 'a replay after a crash leads to the same state');
        });
      }
    },
  },
  {
    name: 'has the old or the restored state after a crash during a restore or its checkpoint',
    async check(engine, create) {
      const source = await (await create()).open('empty');
      source.advance(1);
      const image = await source.image(await source.checkpoint());
      engine.advance(0.25);
      const old = await engine.checkpoint();
      const finish = await engine.feed(image, 1, 4096);
      await (await (await create({ harness: engine.crash() })).open(old)).close();
      finish();
      await expectAtomic(engine, create, old);
    },
  },
  {
    name: 'is empty after a crash once it has reported clear, and can repeat an interrupted one',
    async check(engine, create) {
      engine.advance(1);
      await engine.checkpoint();
      await engine.close();
      const { during, atCallback } = await engine.crashing(() => engine.clear('r1'));
      for (const harness of [...during, atCallback]) {
        const survivor = await create({ harness });
        if (harness !== atCallback) await survivor.clear('r1');
        await (await survivor.open('empty')).close();
      }
    },
  },
];

/** Takes a checkpoint, and opens what a crash at each moment of it would have left. */
async function expectAtomic(
  engine: EngineDriver,
  create: Create,
  old: Saved | 'empty',
  goOn?: (survivor: EngineDriver) => void,
): Promise<Saved> {
  const { result: saved, during, atCallback } = await engine.crashing(() => engine.checkpoint());
  const empty = (await (await create()).open('empty')).answers();
  for (const harness of during) {
    const survivor = await (await create({ harness })).openEither(old, saved, empty);
    goOn?.(survivor);
    await survivor.close();
  }
  await (await (await create({ harness: atCallback })).open(saved)).close();
  return saved;
}

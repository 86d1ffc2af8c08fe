import { expectEqual } from '../expectation.ts';
import { readAll, take } from '../state-machine/machine-driver.ts';
import type { DurableCase } from './durable-case.ts';
import type { EngineDriver, Image } from './engine-driver.ts';

/** Cases about exports and restores. */
export const transferCases: readonly DurableCase[] = [
  {
    name: 'gives the exact size of each checkpoint',
    async check(engine) {
      for (const share of [0, 0.25, 0.5, 0.75, 1]) await imageAt(engine, share);
    },
  },
  {
    name: 'exports the same bytes to several readers, in chunks of any size',
    async check(engine) {
      const { content } = await imageAt(engine, 1);
      await engine.pinned((exported) => {
        const [slow, abandoned] = [exported.snapshot(), exported.snapshot()];
        abandoned.next(10);
        abandoned.close();
        const bytes: number[] = [];
        for (const size of [1, 7, 4_096, 1 << 20]) {
          const chunk = slow.next(3);
          if (chunk !== undefined) take(bytes, chunk, 3);
          expectEqual(readAll(exported.snapshot(), size), content, `a reader yields the same bytes in chunks of ${size}`);
        }
        expectEqual(Uint8Array.from([...bytes, ...readAll(slow, 100)]), content, 'readers do not affect each other');
      });
    },
  },
  {
    name: 'keeps an export unchanged under later commands and checkpoints',
    async check(engine, create) {
      const { content } = await imageAt(engine, 0.25);
      engine.advance(0.5);
      const last = await engine.pinned(async (exported) => {
        const early = exported.snapshot();
        engine.advance(0.75);
        await engine.checkpoint();
        engine.advance(1);
        const saved = await engine.checkpoint();
        for (const reader of [early, exported.snapshot()])
          expectEqual(readAll(reader, 1_000), content, 'an export has the bytes of the checkpoint that it pinned');
        return saved;
      });
      const copy = await (await create()).open('empty');
      (await copy.feed(await engine.image(last)))();
    },
  },
  {
    name: 'exports the same bytes after a restart',
    async check(engine) {
      const first = await imageAt(engine, 0.25);
      await expectStored(engine, first);
      engine.advance(0.5);
      // An engine may store a checkpoint in another way while an older one is pinned.
      const second = await engine.image(await engine.pinned(() => engine.checkpoint()));
      engine.advance(1);
      await expectStored(engine, second);
    },
  },
  {
    name: 'restores an export of another engine over any state, and goes on alike',
    async check(source, create) {
      const engine = await (await create()).open('empty');
      const images = [await imageAt(source, 0), await imageAt(source, 0.25), await imageAt(source, 0.5)];
      const outcomes = source.advance(1);
      for (const [i, image] of images.entries()) {
        (await engine.feed(image, 1, [1, 13, 1 << 20][i]))();
        engine.advance(0.5);
        await expectStored(engine, await imageAt(engine, 0.5));
        expectEqual(engine.advance(1), outcomes, 'commands give the same replies and events after a restore');
        await engine.checkpoint();
        expectEqual(engine.answers(), source.answers(), 'the states at the end are equal');
      }
    },
  },
  {
    name: 'keeps the stored state if a restore is unfinished or has no checkpoint',
    async check(engine, create) {
      const image = await imageAt(await (await create()).open('empty'), 1);
      for (const isEmpty of [true, false]) {
        const old = isEmpty ? undefined : await imageAt(engine, 0.5);
        const before = engine.answers();
        for (const progress of ['half', 'written', 'finished']) {
          const finish = await engine.feed(image, progress === 'half' ? 0.5 : 1);
          expectEqual(engine.answers(), before, 'a restore does not change the state before finish is called');
          if (progress === 'finished') finish();
          await (old === undefined ? engine.reopen('empty') : expectStored(engine, old));
          expectEqual(engine.answers(), before, 'nothing of a restore without a checkpoint is left after a restart');
        }
      }
    },
  },
  {
    name: 'keeps nothing of a restore that another one supersedes',
    async check(engine, create) {
      const source = await (await create()).open('empty');
      const [small, large] = [await imageAt(source, 0.25), await imageAt(source, 1)];
      const old = await imageAt(engine, 0.5);
      for (const isKept of [false, true]) {
        (await engine.feed(large))();
        await engine.feed(large, 0.9);
        (await engine.feed(small))();
        await expectStored(engine, isKept ? await imageAt(engine, 0.25) : old);
      }
    },
  },
  {
    name: 'lowers the pressure of a restore by itself, and calls onPressure',
    needs: ['pressure'],
    async check(source, create) {
      const engine = await (await create()).open('empty');
      const image = await imageAt(source, 1);
      // No checkpoint can relieve the engine of the changes that the restore is about to replace.
      engine.advance(1);
      (await engine.feed(image, 1, 13))();
      await engine.checkpoint();
      await engine.pressureBelow(1, 'after the checkpoint of a restored state');
    },
  },
];

async function imageAt(engine: EngineDriver, share: number): Promise<Image> {
  engine.advance(share);
  return engine.image(await engine.checkpoint());
}

async function expectStored(engine: EngineDriver, image: Image): Promise<void> {
  await engine.reopen(image);
  expectEqual((await engine.image(image)).content, image.content, 'a checkpoint has the same bytes after a restart');
}

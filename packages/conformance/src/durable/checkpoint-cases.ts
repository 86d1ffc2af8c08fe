import { expectEqual, expectThat } from '../expectation.ts';
import type { DurableCase } from './durable-case.ts';

/** Cases about what an engine has after a restart. */
export const checkpointCases: readonly DurableCase[] = [
  {
    name: 'is empty until its first checkpoint',
    async check(engine) {
      const empty = engine.answers();
      engine.advance(1);
      expectThat(String(engine.answers()) !== String(empty), "the subject's queries show the effects of its commands");
      await engine.reopen('empty');
      expectEqual(engine.answers(), empty, 'an empty engine has the empty state');
    },
  },
  {
    name: 'reports data without a checkpoint as unknown, and keeps it',
    needs: ['unknownData'],
    async check(_engine, create) {
      const engine = await create();
      expectThat(engine.harness.writeUnknown !== undefined, 'the harness has writeUnknown, as the manifest declares');
      await engine.harness.writeUnknown('r1');
      for (let i = 0; i < 2; i++) await (await engine.open('unknown')).close();
    },
  },
  {
    name: 'returns the last head byte for byte, even a large one',
    async check(engine, create) {
      // Client sessions alone can take 16 MiB.
      for (const length of [300, 17 << 20, 12]) {
        const head = new Uint8Array(length);
        for (let i = 0; i < length; i++) head[i] = i + (i >> 8) + (i >> 16);
        await engine.reopen(await engine.checkpoint(head));
      }
      engine.advance(1);
      const saved = await engine.checkpoint();
      await engine.close();
      await (await create(engine)).open(saved);
    },
  },
  {
    name: 'is not disturbed by a state machine that is only created',
    async check(engine, create) {
      engine.advance(0.5);
      await create(engine);
      engine.advance(1);
      const saved = await engine.checkpoint();
      await create(engine);
      await engine.reopen(saved);
    },
  },
  {
    name: 'discards the changes since the last checkpoint when it closes',
    async check(engine) {
      engine.advance(0.5);
      const saved = await engine.checkpoint();
      engine.advance(1);
      await engine.reopen(saved);
    },
  },
  {
    name: 'leaves commands that are applied during a checkpoint to the next one',
    async check(engine, create) {
      const reference = await (await create()).open('empty');
      const outcomes = reference.advance(1);
      for (const takesNext of [false, true]) {
        engine.advance(0.5);
        const taking = engine.checkpoint();
        const during = await Promise.all([taking, (async () => engine.advance(1))()]);
        expectEqual(during[1], outcomes.slice(outcomes.length >> 1), 'a checkpoint changes no reply or event');
        expectEqual(engine.answers(), reference.answers(), 'the end of a checkpoint does not change the state');
        await engine.reopen(takesNext ? await engine.checkpoint() : during[0]);
      }
    },
  },
  {
    name: 'gives the same replies and events when commands are replayed',
    async check(engine, create) {
      for (const share of [0, 0.25, 0.5, 0.75]) {
        engine.advance(share);
        const saved = await engine.checkpoint();
        const first = { outcomes: engine.advance(1), answers: engine.answers() };
        await engine.close();
        const next = await (await create(engine)).open(saved);
        expectEqual({ outcomes: next.advance(1), answers: next.answers() }, first, 'a replay has the same results');
        await next.close();
        await engine.open(saved);
      }
    },
  },
  {
    name: 'has less pressure after a checkpoint',
    needs: ['pressure'],
    async check(engine) {
      engine.advance(1);
      expectThat(engine.durable.pressure() >= 1, "the subject's commands raise the pressure to 1, as the manifest declares");
      await engine.checkpoint();
      await engine.pressureBelow(1, 'after a checkpoint');
    },
  },
  {
    name: 'is empty after clear, which can be repeated',
    async check(engine, create) {
      const empty = engine.answers();
      engine.advance(1);
      await engine.checkpoint();
      await engine.close();
      // After a crash, the state machine that clears has never been open.
      await (await create(engine)).clear('r1');
      await engine.clear('r1');
      await engine.open('empty');
      expectEqual(engine.answers(), empty, 'nothing of the state is left after clear');
    },
  },
  {
    name: 'keeps keys apart, and clears only the given one',
    needs: ['keys'],
    async check(engine, create) {
      // One key is a prefix of the other.
      const other = await (await create(engine, 'r10')).open('empty');
      engine.advance(1);
      other.advance(0.5);
      const saved = await other.checkpoint();
      await engine.reopen(await engine.checkpoint());
      await engine.close();
      for (const key of ['r1', 'r2']) await engine.clear(key);
      await other.reopen(saved);
      await engine.open('empty');
    },
  },
];

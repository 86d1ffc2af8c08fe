import { raftCodec } from '@quorate/codec-protobuf';
import type { MessageCodec } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { fileStorage } from '@quorate/storage-file';
import { describe, expect, test } from 'vitest';
import { fuzz } from '../../src/index.ts';
import type { FuzzProtocol } from '../../src/index.ts';
import { failureOf } from './fixtures/failure.ts';
import { queueWith } from './fixtures/queue.ts';
import { SumWithTask } from './fixtures/sum.ts';

describe('under faults', { timeout: 120_000 }, () => {
  test('a correct state passes with the defaults, and meets unknown outcomes', async () => {
    const { seeds, commands, unknown, faults } = await fuzz(queueWith());
    expect(seeds).toBe(6);
    expect(commands).toBeGreaterThan(300);
    expect(Math.min(unknown, faults)).toBeGreaterThan(0);
  });

  test('a command that is not safe to send again is found, together with a fault that hides its outcome', async () => {
    const countsTwice = queueWith(({ finish }) => ({ finish: (state, command) => finish(state, command) || ++state.done < 0 }));
    const error = await failureOf(fuzz({ ...countsTwice, seeds: 50 }));
    expect(error.message).toMatch(/to \d commands and [1-3] faults? on/u);
    expect(error.message).toMatch(/"finish".*outcome unknown/u);
    expect((await failureOf(fuzz({ ...countsTwice, replay: error.replay }))).invariant).toBe('state-invariant');
  });

  test('a state machine with leader tasks passes on a protocol with its own name and codec', async () => {
    let encoded = 0;
    const real: MessageCodec<unknown> = raftCodec;
    const mine: FuzzProtocol = {
      core: (timing) => ({ ...raft({ ...timing, preVote: false }), protocol: 'mine' }),
      codec: {
        ...real,
        protocol: 'mine',
        encode: (message) => (encoded++, real.encode(message)),
        decode: (head) => real.decode(head),
      },
    };
    const applied = new Set<number | undefined>();
    await fuzz({
      stateMachine: () => new SumWithTask(),
      command: () => Uint8Array.of(1),
      invariant: (_sum, { command }) => void applied.add(command[0]),
      protocols: [mine],
      seeds: 4,
      seconds: 2,
    });
    expect(applied).toEqual(new Set([1, 200]));
    expect(encoded).toBeGreaterThan(0);
  });

  test('a storage that never syncs is found to lose commands', async () => {
    const error = await failureOf(
      fuzz({
        ...queueWith(),
        shrinkRuns: 10,
        seeds: 50,
        storage: ({ disk, host }) => fileStorage({ directory: 'data', host, disk: { ...disk, sync: (_file, done) => done() } }),
      }),
    );
    expect(error.message).toMatch(/^member \d failed with E_JOURNAL_CORRUPT although its disk had no fault/u);
    expect(error.message).toMatch(/fault +(?:power-loss|crash-)/u);
  });
});

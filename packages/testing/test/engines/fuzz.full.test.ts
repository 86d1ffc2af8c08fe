import { readdirSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { fuzz } from '../../src/index.ts';
import { RowFiles } from './file-rows.ts';

const short = { command: () => Uint8Array.of(1), seeds: 3, seconds: 1, shrinkRuns: 2 };

test('fuzz runs a state on disk, and leaves no engine open and no data', async () => {
  const files = new RowFiles();
  const { commands } = await fuzz({
    ...short,
    stateMachine: ({ name }) => files.create({ name }),
    history: (calls, { rows }) => rows <= calls.length && rows >= calls.filter(({ outcome }) => outcome === 'applied').length,
  });
  expect(commands).toBeGreaterThan(10);
  expect([...files.open, ...readdirSync(files.directory)]).toEqual([]);
});

test('fuzz finds a state that a restart of its engine loses', async () => {
  const files = new RowFiles();
  const stateMachine = ({ name }: { name: string }) => {
    const machine = files.create({ name });
    const sound = { ...machine.durable };
    machine.durable.open = (context, done) => sound.open(context, (head) => done(((machine.rows = 0), head)));
    return machine;
  };
  await expect(fuzz({ ...short, stateMachine })).rejects.toMatchObject({ invariant: 'whole-snapshots' });
  expect([...files.open]).toEqual([]);
});

test.each(['open', 'checkpoint', 'export', 'close', 'clear'])('fuzz refuses an engine whose %s takes real time', async (slow) => {
  const files = new RowFiles();
  let pending = 0;
  files.schedule = (method, run) => (method === slow ? (pending++, setImmediate(() => (pending--, run()))) : run());
  await expect(fuzz({ ...short, stateMachine: files.create })).rejects.toMatchObject({
    code: 'E_USAGE',
    message: expect.stringContaining(`durable.${slow} did not call back`) as string,
  });
  await vi.waitFor(() => expect([pending, ...files.open]).toEqual([0]));
});

test('fuzz refuses storage that holds data, and keeps it', async () => {
  const files = new RowFiles();
  const { durable } = files.create({ name: 'n1' });
  durable.open({ key: 'member', onPressure() {}, onFailure() {} }, () =>
    durable.checkpoint(Uint8Array.of(1), () => durable.close(() => {})),
  );
  await expect(fuzz({ ...short, stateMachine: files.create })).rejects.toThrow('n1 is not empty. Give each name its own path');
  expect(readdirSync(files.directory)).toEqual(['n1-member']);
});

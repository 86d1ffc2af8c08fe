import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { commandOf, membersOf, outputOf, runtimes, scratchFolder, startMember } from './fixtures/runtimes.ts';
import type { MemberProcess, Runtime } from './fixtures/runtimes.ts';

/**
 * Runs one member on each of these runtimes, with TCP and files. Kills the leader, writes enough for a snapshot and restarts it. Then
 * kills all, and starts each directory on the next runtime.
 */
async function survivesKills(on: readonly Runtime[]): Promise<void> {
  const commands: (readonly string[])[] = [];
  for (const runtime of on) commands.push(await commandOf(runtime));
  const folder = scratchFolder();
  const members = await membersOf(on.length);
  const start = (i: number, shift = 0): MemberProcess => {
    // Every other member syncs on the journal's thread.
    const syncLimits = i % 2 === 1 ? { stallMs: 0, fastMs: 0 } : undefined;
    const settings = { name: `n${i + 1}`, members, directory: join(folder, `n${i + 1}`), snapshotCount: 50, syncLimits };
    return startMember(commands[(i + shift) % on.length] ?? [], 'tcp-and-files.mjs', settings);
  };
  const askAll = <Result>(asked: readonly MemberProcess[], type: string, fields?: object): Promise<Result[]> =>
    Promise.all(asked.map((member) => member.ask<Result>(type, fields)));

  const running = on.map((_, i) => start(i));
  await askAll(running, 'add', { count: 20 });
  const leader = await vi.waitFor(async () => {
    const found = (await askAll<boolean>(running, 'leads')).indexOf(true);
    expect(found).not.toBe(-1);
    return found;
  }, 30_000);
  await running[leader]?.kill();
  const others = running.toSpliced(leader, 1);
  // A read waits for the new leader. A command that is sent to the dead one would have an unknown outcome.
  await askAll(others, 'total');
  await askAll(others, 'add', { count: 100 });
  running[leader] = start(leader);
  const totals = on.map(() => on.length * 20 + others.length * 100);
  expect(await askAll(running, 'total')).toEqual(totals);

  await Promise.all(running.map((member) => member.kill()));
  const again = on.map((_, i) => start(i, 1));
  expect(await askAll(again, 'total')).toEqual(totals);
  expect(await Promise.all(again.map((member) => member.close()))).toEqual(on.map(() => 0));
  // On a busy machine, even the shortest call can be reported as slow. The runtime then adds a hint at --trace-warnings.
  const ofSlowCall = /have overrun the time slice|--trace-warnings/u;
  const logged = [...running, ...again].flatMap((member) => member.log().split('\n'));
  expect(logged.filter((line) => line !== '' && !ofSlowCall.test(line))).toEqual([]);
}

// The first run also downloads the runtimes.
const timeout = 300_000;

test.for(runtimes)('three processes on %s keep their commands when they are killed', { timeout }, (runtime) =>
  survivesKills([runtime, runtime, runtime]),
);

test('all runtimes form one cluster, and open each other’s directories', { timeout }, () => survivesKills(runtimes));

test.for(['bun', 'deno'] as const)('the program for browsers also runs on %s, and ends', async (runtime) => {
  expect(await outputOf(await commandOf(runtime), 'in-memory.mjs')).toBe('total 7\n');
});

test.for(['bun', 'deno'] as const)('a test cluster runs on %s as it does on Node, and lets the process end', async (runtime) => {
  const commands = [[process.execPath], await commandOf(runtime)];
  const [onNode, onOther] = await Promise.all(commands.map((command) => outputOf(command, 'test-cluster.mjs')));
  expect(onNode).toMatch(/^total 2 at n\d after /u);
  expect(onOther).toBe(onNode);
});

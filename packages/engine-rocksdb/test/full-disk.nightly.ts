import { expect, test } from 'vitest';
import { child } from './child.ts';
import { scratch } from './scratch.ts';

test('a full disk refuses growth, loses nothing, and has room again once it is freed', { timeout: 300_000 }, async () => {
  const disk = scratch();
  // Native code needs a real file system. The mount vanishes with its namespace.
  const mounted = [
    'unshare',
    '--user',
    '--map-root-user',
    '--mount',
    'sh',
    '-ec',
    'mount -t tmpfs -o size=200m none "$0"; exec "$@"',
    disk,
  ];
  const { lines, exited } = child('small-disk', [disk, scratch()], mounted);
  const printed: string[] = [];
  for await (const line of lines) printed.push(line);
  expect(await exited).toEqual([0, null]);
  expect(printed).toEqual([
    expect.stringMatching(/^full with \d{8} bytes/u),
    'has room after deletes',
    'has room after the other file is gone',
  ]);
});

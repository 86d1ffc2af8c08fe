import { decodeText, encodeText } from '@quorate/interface';
import { expect, test } from 'vitest';
import { testCluster } from '../../src/index.ts';
import { RowFiles } from './file-rows.ts';

test.each([
  { when: 'before a checkpoint', crashes: ['apply'], replays: 1 },
  { when: 'after a checkpoint', crashes: ['apply', 'checkpoint'], replays: 0 },
])('a state in a file answers a retry whose reply was lost in a crash $when', async ({ crashes, replays }) => {
  const files = Object.assign(new RowFiles(), { capacity: 1 });
  await using cluster = await testCluster({ size: 1, stateMachine: files.create });
  const client = cluster.connect();
  let isAnswered = false;
  const reply = client.execute(encodeText('insert'), { timeoutMs: 60_000 }).finally(() => (isAnswered = true));
  for (const step of crashes) {
    files.after = (call) => call === `n1 ${step}` && cluster.crash('n1');
    // The second crash may end the start.
    if (step !== 'apply')
      await cluster.restart('n1').catch((error: unknown) => expect(error).toMatchObject({ code: 'E_STOPPED' }));
    await cluster.until(() => files.calls.slice(-2).join() === `n1 ${step},n1 close`);
  }
  await cluster.advance(100);
  expect(isAnswered).toBe(false);
  files.after = () => undefined;
  files.calls.length = 0;
  await cluster.restart('n1');
  expect(decodeText(await reply)).toBe('row 1');
  expect(decodeText(await client.read(encodeText('count')))).toBe('1');
  expect(files.calls.filter((call) => call === 'n1 apply')).toHaveLength(replays);
});

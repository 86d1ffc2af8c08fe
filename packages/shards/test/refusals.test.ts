import { expect, test } from 'vitest';
import { keyAt, protocols, startBank } from './support/cluster.ts';

test.each(protocols)(
  '%s: while money moves without pause between two accounts, exactly one of them refuses',
  { tags: 'large' },
  async (_name, core) => {
    const { cluster, at } = await startBank(8, { core });
    const handles = { n1: await at('n1'), n2: await at('n2'), n3: await at('n3') };
    const add = (name: string, first: number, last: number) =>
      cluster.node(name).transact([handles[name].step(keyAt(0), first), handles[name].step(keyAt(7), last)]);
    await cluster.run(add('n1', 100, -100));
    const end = new AbortController();
    const move = async () => {
      for (let amount = 200; !end.signal.aborted; amount = -amount) await add('n1', -amount, amount);
    };
    const found = [];
    const overdraw = async (name: string) => {
      for (let i = 0; i < 10; i++) found.push(await add(name, -1, -1).catch(({ refusals, code }) => refusals?.length ?? code));
    };
    await cluster.run(Promise.all([move(), Promise.all(['n1', 'n2', 'n3', 'n3'].map(overdraw)).finally(() => end.abort())]));
    expect(found).toEqual(Array.from({ length: 40 }, () => 1));
  },
);

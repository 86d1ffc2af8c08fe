import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { expect, test } from 'vitest';
import { storyProtocols } from '../../../../tests/support/story-protocols.ts';
import { startMember, type MemberProcess } from '../start-member.ts';
import { scratch } from './example.ts';

const start = (settings: object): Promise<MemberProcess> => startMember(new URL('member.mjs', import.meta.url), settings);

test.each(storyProtocols('multi-paxos'))(
  'a cluster on SQLite keeps every acknowledged write through kill -9, snapshot transfers, an added member and a restore: %s',
  async (protocol) => {
    const folder = scratch();
    const [a, b, c, d = ''] = (await freePorts(4)).map((port) => `tcp://127.0.0.1:${port}`);
    const member = (name: string, more = {}): Promise<MemberProcess> =>
      start({ protocol, name, members: { n1: a, n2: b, n3: c }, directory: join(folder, name), ...more });
    const three = (more = (_name: string) => ({})) =>
      Promise.all([member('n1', more('n1')), member('n2', more('n2')), member('n3', more('n3'))]);
    const acknowledged: number[] = [];
    let next = 0;
    /** Adds numbers, eight at a time, until `count` more are acknowledged. Then it calls `last`, with the others still in flight. */
    const add = async (at: MemberProcess, count: number, last = (): unknown => undefined): Promise<void> => {
      const goal = acknowledged.length + count;
      const writer = async (): Promise<void> => {
        while (acknowledged.length < goal) {
          const number = next++;
          // After a change of leader or a kill, a write may fail or have an unknown outcome.
          const isAcknowledged = await at.call('add', number).then(
            () => true,
            (error: Error) => (acknowledged.length >= goal || error.message.startsWith('E_') ? false : Promise.reject(error)),
          );
          if (isAcknowledged && acknowledged.push(number) === goal) await last();
        }
      };
      await Promise.all(Array.from({ length: 8 }, writer));
    };
    const expectAll = async (at: MemberProcess): Promise<void> => {
      const stored = (await at.call('read')) as number[];
      expect(acknowledged.filter((number) => !stored.includes(number))).toEqual([]);
      expect(new Set(stored).size).toBe(stored.length);
    };

    const first = await three();
    await expect(member('n1', { members: { n1: d, n2: b, n3: c } })).rejects.toThrow('E_DATA_LOCKED');
    await add(first[0], 150, () => Promise.all(first.map((one) => one.kill())));

    const [n1, n2] = await Promise.all([member('n1'), member('n2')]);
    await expectAll(n2);
    await add(n1, 400);
    const n3 = await member('n3');
    await expectAll(n3);
    expect(await n3.call('snapshots')).toContain('received');

    await n1.call('addMember', d);
    const joining = { members: { n1: a, n4: d }, existing: true };
    const added = await member('n4', joining);
    await expectAll(added);
    expect(await added.call('snapshots')).toContain('received');
    await added.kill();
    const n4 = await member('n4', joining);
    await add(n4, 20);

    const backup = join(folder, 'backup');
    await n4.call('backup', backup);
    await Promise.all([n1, n2, n3, n4].map((one) => one.kill()));
    const restored = await three((name) => ({ backup, directory: join(folder, 'restored', name) }));
    await add(restored[0], 20);
    await expectAll(restored[2]);
  },
  120_000,
);

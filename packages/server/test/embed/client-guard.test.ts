import { ConsensusError, decodeText } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { memoryStorage } from '@quorate/storage-memory';
import { expect, onTestFinished, test } from 'vitest';
import { connect, nodeHost, openMember } from '../../src/index.ts';
import type { ConnectOptions, MemberOptions } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const counter = {
  name: 'counter',
  initial: { total: 0 },
  apply: (state: { total: number }, { add }: { add: number }): number => (state.total += add),
};

const clientGuard: NonNullable<MemberOptions<unknown>['clientGuard']> = () => {
  let user: string | undefined;
  const refusal = new ConsensusError('E_UNAUTHENTICATED', 'give a valid token.', 'not-applied');
  return {
    logIn({ token }, done) {
      user = token === 'valid' ? 'ann' : undefined;
      done(user === undefined ? refusal : undefined);
    },
    identify: () => user ?? refusal,
    check: (request) =>
      decodeText(request)?.includes('-') === true ? new ConsensusError('E_PERMISSION', 'only add.', 'not-applied') : request,
  };
};

async function start(names: readonly string[], more: object) {
  const urls = (await freePorts(2 * names.length)).map((port) => `tcp://127.0.0.1:${port}`);
  const peers = Object.fromEntries(names.map((name, i) => [name, urls[i] ?? '']));
  const clientUrls = urls.slice(names.length);
  const members = await Promise.all(
    names.map((name, i) => {
      const storage = memoryStorage({ host: nodeHost() });
      return openMember({ name, members: peers, clientUrl: clientUrls[i] ?? '', storage, state: counter, ...more });
    }),
  );
  onTestFinished(async () => void (await Promise.all(members.map((member) => member.close()))));
  const client = (options: ConnectOptions) => {
    const made = connect<{ total: number }, { add: number }, number>(clientUrls, { timeoutMs: 20_000, ...options });
    onTestFinished(() => made.close());
    return made;
  };
  return { members, clientUrls, client };
}

test.each([true, false])('an embedded member checks its clients (sessions: %s)', async (sessions) => {
  const { client } = await start(['n1'], { clientGuard });
  for (const unauthenticated of [client({ sessions }), client({ sessions, token: 'wrong' })]) {
    const refusal = { message: 'E_UNAUTHENTICATED: give a valid token.', outcome: 'not-applied' };
    await expect(unauthenticated.execute({ add: 1 })).rejects.toMatchObject(refusal);
    await expect(unauthenticated.read((state) => state)).rejects.toMatchObject(refusal);
  }
  const ann = client({ sessions, token: 'valid' });
  const outcomes = [1, -1, 2].map((add) => ann.execute({ add }).catch(({ code }: ConsensusError) => code));
  expect(await Promise.all(outcomes)).toEqual([1, 'E_PERMISSION', 3]);
});

test.each([undefined, '', null, false])('a guard that names %j admits nobody', async (name) => {
  const nameless = () => ({
    logIn: (_: object, done: () => void) => done(),
    identify: () => name,
    check: (request: object) => request,
  });
  const { client } = await start(['n1'], { clientGuard: nameless });
  const refusal = { code: 'E_UNAUTHENTICATED', outcome: 'not-applied' };
  await expect(client({}).execute({ add: 1 })).rejects.toMatchObject(refusal);
  await expect(client({ token: 'any' }).read((state) => state)).rejects.toMatchObject(refusal);
});

test('a client logs in again at the next member, and continues its session', async () => {
  const { members, clientUrls, client } = await start(['n1', 'n2', 'n3'], {
    clientGuard,
    core: raft({ electionTimeoutMs: 200, heartbeatMs: 40 }),
  });
  const ann = client({ token: 'valid' });
  await ann.execute({ add: 1 });
  const replies = Promise.all(Array.from({ length: 100 }, () => ann.execute({ add: 1 })));
  await members[clientUrls.indexOf(ann.status().endpoint)]?.close();
  await replies;
  expect([await ann.execute({ add: 1 }), ann.status().sessionsOpened]).toEqual([102, 1]);
});

test('a member without a guard serves a client with credentials', async () => {
  const { client } = await start(['n1'], {});
  const ann = client({ user: 'ann', password: 'secret' });
  expect([await ann.execute({ add: 1 }), ann.status().linksLost]).toEqual([1, 0]);
});

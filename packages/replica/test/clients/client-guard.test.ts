import { runInNewContext } from 'node:vm';
import { ConsensusError, consensusErrorCodes, decodeText, encodeText } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import type { ClientGuard } from '../../src/index.ts';
import { Cluster, kinds } from '../fixtures/cluster.ts';
import { ManualClient } from '../fixtures/manual-client.ts';

const codeOf = (name: (typeof consensusErrorCodes)[number]): number => consensusErrorCodes.indexOf(name) + 1;
const unknownOutcome = 128;

/**
 * Creates a cluster whose guard identifies each new link as the user in `next`; `true` admits it without a name.
 * Commands that contain `forbidden` are refused.
 */
function guarded(kind: (typeof kinds)[number][1]) {
  let next: string | true | undefined | ConsensusError;
  const clientGuard: ClientGuard = () => {
    const user = next;
    return {
      logIn: (_credentials, done) => done(),
      identify: () => user,
      check(request) {
        const text = decodeText(request) ?? '';
        if (text.includes('throws')) throw new Error('a secret');
        if (text.includes('forbidden')) return new ConsensusError('E_PERMISSION', 'no.', 'not-applied');
        if (text.includes('foreign')) return runInNewContext('Uint8Array.from(request)', { request }) as Uint8Array;
        return encodeText(text.replace('USER', String(user)));
      },
    };
  };
  const cluster = new Cluster(kind, { clientGuard }).start();
  cluster.elected();
  let links = 0;
  const connect = (member: number, user: typeof next): ManualClient => {
    next = user;
    const client = new ManualClient(cluster, member, `client${++links}`);
    // The member sees the link in a later turn than the client does.
    client.send({ kind: 'client-queries', consistency: 'local', first: 1, deadlineMs: 1000, lengths: [0] });
    client.next(1);
    return client;
  };
  return { cluster, connect };
}

describe.each(kinds)('a guard over %s', (_name, kind) => {
  test('may return bytes of another realm', () => {
    const ann = guarded(kind).connect(1, 'ann').open();
    ann.commands(1, ['append log foreign']);
    expect(ann.next(1)).toEqual([{ number: 1, code: 0, text: 'foreign' }]);
  });

  test('a session and its stored replies are only for the identity that opened it, at every member', () => {
    const { cluster, connect } = guarded(kind);
    const ann = connect(1, 'ann').open();
    ann.commands(1, ['append log USER']);
    expect(ann.next(1)).toEqual([{ number: 1, code: 0, text: 'ann' }]);
    cluster.level();
    for (const other of [connect(1, 'bob'), connect(2, 'anne'), connect(3, true)]) {
      other.commands(1, ['append log x', 'append log y'], ann.session);
      expect(other.next(2)).toEqual([1, 2].map((number) => ({ number, code: codeOf('E_SESSION_EXPIRED'), text: '' })));
    }
    const again = connect(2, 'ann');
    again.commands(1, ['append log USER', 'append log !'], ann.session);
    expect(again.next(2).map(({ text }) => text)).toEqual(['ann', 'ann!']);
  });

  test('a session that is yet to be opened cannot be used', () => {
    const { cluster, connect } = guarded(kind);
    const bob = connect(1, 'bob');
    bob.commands(1, ['append log x'], 1000);
    expect(bob.next(1)[0]?.code).toBe(codeOf('E_NOT_READY'));
    connect(1, 'ann').open();
    bob.commands(1, ['append log x'], 1000);
    expect(bob.next(1)[0]?.code).toBe(codeOf('E_SESSION_EXPIRED'));
    expect(cluster.elected().machine.applied).toEqual([]);
  });

  test('a member that believes authentication is off withholds the replies of a session that turns out to have an owner', () => {
    const { cluster, connect } = guarded(kind);
    const { id } = cluster.elected();
    const [ann, unauthenticated] = [connect(id, 'ann').open(), connect(id, true)];
    ann.send({ kind: 'session-open', request: 2 });
    unauthenticated.commands(1, ['append log x'], ann.session + 1);
    expect(unauthenticated.next(1)).toEqual([{ number: 1, code: codeOf('E_SESSION_EXPIRED') + unknownOutcome, text: '' }]);
  });

  test('a refused client adds nothing to the log, and learns why', () => {
    const { cluster, connect } = guarded(kind);
    cluster.level();
    const { applied } = cluster.elected().replica.status();
    const unauthenticated = connect(1, new ConsensusError('E_UNAUTHENTICATED', 'log in.', 'not-applied')).open();
    unauthenticated.commands(1, ['append log x']);
    expect(unauthenticated.next(1)).toEqual([{ number: 1, code: codeOf('E_USAGE'), text: 'E_UNAUTHENTICATED: log in.' }]);
    cluster.level();
    expect(cluster.elected().replica.status().applied).toBe(applied);
  });

  test('commands after a refused one wait until its number is reused, and an exception is not disclosed to the client', () => {
    const { connect } = guarded(kind);
    const ann = connect(1, 'ann').open();
    ann.commands(1, ['forbidden', 'append log a']);
    expect(ann.next(2).map(({ code }) => code)).toEqual([codeOf('E_USAGE'), codeOf('E_OVERLOADED')]);
    ann.commands(1, ['throws']);
    expect(ann.next(1)[0]?.text).toBe('E_PERMISSION: the member could not check the request. See its log.');
    ann.commands(1, ['append log a']);
    expect(ann.next(1)).toEqual([{ number: 1, code: 0, text: 'a' }]);
  });
});

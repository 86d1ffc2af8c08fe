import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { lockCommands } from '../../src/machine/index.ts';
import { createFlags, errorCodes, eventTypes } from '../../src/jute/codes.ts';
import { bytes, ManualMember, restore, textOf } from './manual-member.ts';

const ping = { op: 'ping' };
const create = { op: 'create', path: '/a' };

describe('a connect', () => {
  test('of an old client, which arrives byte by byte, is answered without the read-only field', () => {
    const member = new ManualMember();
    const socket = member.socket();
    const frame = Buffer.alloc(48);
    frame.writeInt32BE(44);
    frame.writeInt32BE(16, 28);
    for (const byte of frame) socket.listener.received(Uint8Array.of(byte));
    member.settle();
    expect([socket.output.length, socket.output.readInt32BE(8)]).toEqual([4 + 36, 4000]);
  });

  test('with a wrong password is told that the session has expired, and leaves the session intact', () => {
    const member = new ManualMember();
    const owner = member.connect();
    const thief = member.connect({ session: { id: owner.welcome.id, password: new Uint8Array(16) } });
    expect([thief.welcome.timeoutMs, thief.socket.isEnded, owner.send(create).error]).toEqual([0, true, errorCodes.ok]);
  });

  test('of a client of another cluster is refused, and works once the client has restarted', () => {
    const member = new ManualMember();
    expect(member.connect({ lastZxid: 2 ** 32 })).toMatchObject({ welcome: undefined, socket: { isEnded: true } });
    expect(member.warnings).toEqual([expect.stringMatching(/^E_ZXID: .* Restart the client/u)]);
    expect(member.connect().welcome).toBeDefined();
  });

  test.each([
    [{ older: ['n3'], unlinked: [] }, /^E_VERSION: .* older version: n3\. Upgrade it/u],
    [{ older: [], unlinked: ['n2'] }, /^E_VERSION: .* n2\. Start or remove it/u],
  ])('proposes nothing while a member runs an older or unknown version, and names it: %j', (behind, text) => {
    const member = new ManualMember();
    Object.assign(member.status, { machine: { versionInForce: 1 }, behind });
    const { socket } = member.connect();
    member.pass(3100);
    expect([socket.isEnded, member.ordinal, member.warnings]).toEqual([true, 1, [expect.stringMatching(text)]]);
    member.status.machine.versionInForce = 2;
    expect(member.connect().welcome).toBeDefined();
  });

  test('that never comes, or is too long, ends its connection', () => {
    const member = new ManualMember();
    const [silent, long] = [member.socket(), member.socket()];
    long.listener.received(Uint8Array.of(0, 1, 0, 0));
    member.pass(9000);
    expect([silent.isEnded, long.isEnded]).toEqual([false, true]);
    member.pass(1200);
    expect([silent.isEnded, member.server.load().connections]).toEqual([true, 0]);
  });

  test('beyond the limit of its address is refused until another one is closed', () => {
    const member = new ManualMember({ maxConnectionsPerAddress: 1 });
    const first = member.socket();
    expect(member.socket().listener).toBeUndefined();
    first.listener.closed();
    expect(member.socket().listener).toBeDefined();
  });
});

describe('a connection', () => {
  const renewalOf = (member) => member.machine.stateHash();

  test('renews its session for a ping, and not without one', () => {
    const member = new ManualMember();
    const client = member.connect();
    member.pass(2000);
    const before = renewalOf(member);
    member.pass(2000);
    expect(renewalOf(member)).toBe(before);
    client.send(ping);
    member.pass(100);
    expect(renewalOf(member)).not.toBe(before);
  });

  test('renews a long session each second, so that a crash of its member leaves the client time to move', () => {
    const member = new ManualMember();
    const client = member.connect({ timeoutMs: 30_000 });
    for (let second = 0; second < 3; second++) {
      const before = renewalOf(member);
      client.send(ping);
      member.pass(1100);
      expect(renewalOf(member)).not.toBe(before);
    }
  });

  test('is closed before its session can expire if renewals stay unconfirmed', () => {
    const member = new ManualMember();
    const client = member.connect();
    member.commits = false;
    member.pass(2000);
    client.send(ping);
    expect(client.socket.isEnded).toBe(false);
    member.pass(3000);
    expect(client.socket.isEnded).toBe(true);
  });

  test('is closed when its session ends, whose ephemeral znodes are deleted', () => {
    const member = new ManualMember();
    const [owner, other] = [member.connect(), member.connect()];
    owner.send({ ...create, flags: createFlags.ephemeral });
    other.send({ op: 'exists', path: '/a', watch: true });
    member.apply({ command: lockCommands.closeSession(Number(owner.welcome.id)) });
    member.settle();
    expect([owner.socket.isEnded, other.received.at(-1)]).toMatchObject([true, { type: eventTypes.deleted, path: '/a' }]);
  });

  test('is closed before it sees an installed snapshot, whose changes its watches have missed', () => {
    const member = new ManualMember();
    const client = member.connect();
    restore(member.machine, member.snapshot());
    client.send({ op: 'exists', path: '/' });
    expect([client.socket.isEnded, client.received]).toEqual([true, []]);
    expect(member.connect({ session: client.welcome }).send(create).error).toBe(errorCodes.ok);
  });

  test('survives an election, and is closed if the member stays without a leader', () => {
    const member = new ManualMember();
    const { socket } = member.connect({ timeoutMs: 40_000 });
    member.status.leader = undefined;
    member.pass(1500);
    expect(socket.isEnded).toBe(false);
    member.pass(700);
    expect([socket.isEnded, member.connect({ takesReadOnly: true }).socket.isEnded]).toEqual([true, true]);
  });

  test('is read-only at a member without a leader, until a leader is back', () => {
    const member = new ManualMember({ allowsReadOnly: true });
    member.connect().send(create);
    member.status.leader = undefined;
    member.pass(2200);
    const reader = member.connect({ takesReadOnly: true });
    reader.send({ op: 'exists', path: '/a' }, { op: 'delete', path: '/a' }, { op: 'sync', path: '/' });
    expect(reader.received.map(({ error }) => error)).toEqual([errorCodes.ok, errorCodes.notReadOnly, errorCodes.notReadOnly]);
    expect([reader.welcome.isReadOnly, member.connect().socket.isEnded]).toEqual([true, true]);
    member.status.leader = 1;
    member.pass(200);
    expect(reader.socket.isEnded).toBe(true);
  });

  test('is closed if its client does not read its watch events', () => {
    const member = new ManualMember();
    const slow = member.connect();
    slow.send({ op: 'addWatch', path: '/', mode: 1 });
    slow.socket.unsentBytes = 2 ** 27;
    member.connect().send(create);
    expect([slow.socket.isEnded, member.server.load().watches]).toEqual([true, 0]);
  });

  test('with the largest buffers is closed if all together exceed the limit', () => {
    const member = new ManualMember();
    const sockets = [0.5, 0.7, 0.1].map((share) => Object.assign(member.connect().socket, { unsentBytes: share * 2 ** 30 }));
    member.pass(200);
    expect(sockets.map(({ isEnded }) => isEnded)).toEqual([false, true, false]);
  });
});

describe('SASL', () => {
  const md5 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash('md5'));

  function logIn(client, password) {
    const nonce = /nonce="([^"]+)"/u.exec(textOf(client.send({ op: 'sasl', token: bytes('') }).data))[1];
    const first = md5(md5(`ann:zk-sasl-md5:${password}`).digest(), `:${nonce}:c`).digest('hex');
    const response = md5(`${first}:${nonce}:00000001:c:auth:${md5('AUTHENTICATE:zookeeper/h').digest('hex')}`).digest('hex');
    const token = `username="ann",realm="zk-sasl-md5",nonce="${nonce}",nc=00000001,cnonce="c",digest-uri="zookeeper/h",response=${response}`;
    return client.send({ op: 'sasl', token: bytes(token) }).error;
  }

  test('admits a client with the right password, and no others if it is required', () => {
    const member = new ManualMember({ requiresSasl: true }, new Map([['ann', 'secret']]));
    const [ann, guesser, anonymous] = [member.connect(), member.connect(), member.connect()];
    expect([logIn(ann, 'secret'), ann.send(create).error]).toEqual([errorCodes.ok, errorCodes.ok]);
    expect([logIn(guesser, 'guess'), guesser.socket.isEnded]).toEqual([errorCodes.authFailed, true]);
    expect([anonymous.send({ op: 'delete', path: '/a' }).error, anonymous.socket.isEnded]).toEqual([
      errorCodes.saslRequired,
      true,
    ]);
    expect(ann.send({ op: 'exists', path: '/a' }).error).toBe(errorCodes.ok);
  });

  test("refuses with a null token, without which Java's client takes the refusal for a lost connection", () => {
    const guesser = new ManualMember({}, new Map([['ann', 'secret']])).connect();
    expect(logIn(guesser, 'guess')).toBe(errorCodes.authFailed);
    expect([guesser.socket.output.readInt32BE(0), guesser.socket.output.subarray(20).toString('hex')]).toEqual([20, 'ffffffff']);
  });
});

describe('a four-letter word', () => {
  const ask = (member, word) => {
    const socket = member.socket();
    socket.listener.received(bytes(`${word}\n`));
    expect(socket.isEnded).toBe(true);
    return socket.output.toString();
  };

  test('reports sessions, znodes and watches', () => {
    const member = new ManualMember({ words: ['*'] });
    const client = member.connect();
    client.send({ ...create, flags: createFlags.ephemeral }, { op: 'exists', path: '/a', watch: true });
    const session = `0x${client.welcome.id.toString(16)}`;
    expect(ask(member, 'srvr')).toMatch(/^Zookeeper version: 3\.9\.0-.*\nZxid: 0x4\nMode: standalone\nNode count: 5\n$/su);
    expect(ask(member, 'mntr')).toContain('zk_watch_count\t1\nzk_ephemerals_count\t1\n');
    const ofSession = `sid=${session},lop=EXIS,est=\\d+,to=\\d+,lcxid=0x2,lzxid=0x4,lresp=\\d+,llat=0,minlat=0,avglat=0,maxlat=0`;
    expect(ask(member, 'cons')).toMatch(new RegExp(`\\[1\\]\\(queued=0,recved=3,sent=3,${ofSession}\\)\n`, 'u'));
    expect(ask(member, 'dump')).toContain(`${session}:\n\t/a\n`);
    expect([ask(member, 'wchc'), ask(member, 'wchp')]).toEqual([`${session}\n\t/a\n\n`, `/a\n\t${session}\n\n`]);
    expect([ask(member, 'ruok'), ask(member, 'isro'), ask(member, 'what')]).toEqual(['imok', 'rw', '']);
  });

  test('that shows paths is off by default, and none claims service without a leader', () => {
    const member = new ManualMember();
    expect(ask(member, 'dump')).toBe('dump is not executed because it is not in the whitelist.\n');
    member.status.leader = undefined;
    expect(ask(member, 'srvr')).toMatch(/not currently serving/u);
  });
});

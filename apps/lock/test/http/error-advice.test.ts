import { once } from 'node:events';
import { connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { lockClient } from '../../src/client/index.ts';
import { decodeLockReply, lockCommands, refusalTexts } from '../../src/machine/index.ts';
import { lockQueries } from '../../src/machine/lock-commands.ts';
import type { AcquireFields, RefusalCode } from '../../src/machine/index.ts';
import { LockDriver, woken, wordOf, type Step } from '../fixtures/lock-driver.ts';
import { sendRaw } from '../fixtures/raw-http.ts';
import { openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';

// Each test provokes an error, does what its text says, and succeeds.

function expectRefusal({ reply }: Step, code: RefusalCode, advice: string): void {
  expect(wordOf(reply)).toBe(code);
  expect(refusalTexts[code]).toContain(advice);
}

function twoSessions() {
  const driver = new LockDriver();
  return { driver, a: driver.open(), b: driver.open() };
}

const lastNumberIn = (code: RefusalCode): number => Number(refusalTexts[code].match(/\d+/gu)?.at(-1));

describe('the state machine', () => {
  test.each<[RefusalCode, (size: number) => Partial<AcquireFields>]>([
    ['E_NAME', (size) => ({ lock: 'x'.repeat(size) })],
    ['E_METADATA', (size) => ({ metadata: new Uint8Array(size) })],
    ['E_DELAY', (delayMs) => ({ delayMs })],
    ['E_PERMITS', (permits) => ({ mode: 'permit', permits })],
  ])('%s: takes the bound that the text names', (code, fields) => {
    const { driver, a } = twoSessions();
    expect(wordOf(driver.acquire(a, 'x', fields(lastNumberIn(code) + 1)).reply)).toBe(code);
    expect(wordOf(driver.acquire(a, 'x', fields(lastNumberIn(code))).reply)).toBe('granted');
  });

  test('E_TTL: takes both bounds that the text names', () => {
    const [min = 0, max = 0] = refusalTexts.E_TTL.match(/\d+/gu)?.map(Number) ?? [];
    const driver = new LockDriver();
    const words = [min - 1, min, max + 1, max].map((ttlMs) => wordOf(driver.run(lockCommands.openSession(ttlMs)).reply));
    expect(words).toEqual(['E_TTL', 'session-opened', 'E_TTL', 'session-opened']);
  });

  test.each<[RefusalCode, string, Partial<AcquireFields>, Partial<AcquireFields>]>([
    ['E_REQUEST', 'Choose a higher one', { request: 0 }, { request: 1 }],
    ['E_REQUEST_OVER', 'Choose a higher number', { request: 7 }, { request: 8 }],
    ['E_PERMITS', 'none for a lock', { permits: 1 }, { permits: 0 }],
    ['E_LOCK_USE', 'Use another name', { lock: 'pool' }, { lock: 'other' }],
    ['E_PERMITS_DIFFER', 'Ask for the same', { lock: 'pool', mode: 'permit', permits: 3 }, { permits: 2 }],
  ])('%s: %s', (code, advice, wrong, change) => {
    const { driver, a, b } = twoSessions();
    driver.hold(a, 'pool', { mode: 'permit', permits: 2 });
    driver.release(b, 'x', driver.hold(b, 'x', { request: 7 }));
    expectRefusal(driver.acquire(b, 'x', wrong), code, advice);
    expect(wordOf(driver.acquire(b, 'x', { ...wrong, ...change }).reply)).toBe('granted');
  });

  test('a reader that wants to write is led to the lock by one refusal after another', () => {
    const { driver, a, b } = twoSessions();
    const ofA = driver.hold(a, 'x', { mode: 'shared' });
    const ofB = driver.hold(b, 'x', { mode: 'shared' });
    expectRefusal(driver.acquire(b, 'x'), 'E_UPGRADE', 'Release the shared lock first');
    driver.release(b, 'x', ofB);
    expectRefusal(driver.acquire(b, 'x', { wait: false }), 'E_LOCK_HELD', 'Wait for it');
    driver.acquire(b, 'x');
    expectRefusal(driver.acquire(b, 'x'), 'E_ALREADY_WAITING', 'Wait for that one');
    expect(woken(driver.release(a, 'x', ofA).events)).toEqual([b]);
  });

  test('a holder whose session expired opens another one, and acquires again', () => {
    const { driver, a } = twoSessions();
    const token = driver.hold(a, 'x');
    driver.expire(a);
    expectRefusal(driver.acquire(a, 'x'), 'E_NO_SESSION', 'Open a new one');
    const next = driver.open();
    expectRefusal(driver.release(next, 'x', token), 'E_NOT_HELD', 'acquire it again');
    expect(wordOf(driver.release(next, 'x', driver.hold(next, 'x')).reply)).toBe('released');
  });

  test('unknown commands and answers are refused, and those of the same version are understood', () => {
    const driver = new LockDriver();
    const unknown = Uint8Array.of(1, 2, 3);
    expectRefusal(driver.run(unknown), 'E_MALFORMED', 'Use a client of the same version');
    driver.open();
    expect(() => decodeLockReply(unknown)).toThrow(/^E_REPLY: .* Use the same version for client and members/u);
    expect(decodeLockReply(driver.machine.query(lockQueries.totals()))).toMatchObject({ sessions: 1 });
  });
});

describe('over HTTP', () => {
  let listeners: TestListeners;
  beforeAll(async () => {
    listeners = await openTestListeners();
  });
  afterAll(() => listeners.close());

  const sound = { line: 'POST /v1/sessions', host: 'localhost', type: 'application/json', more: '', body: '{"ttlMs":5000}' };
  const send = ({ line, host, type, more, body }: typeof sound): Promise<string> =>
    sendRaw(listeners.urls[0] ?? '', [
      `${line} HTTP/1.1\r\nHost: ${host}\r\nContent-Type: ${type}\r\nContent-Length: ${body.length}\r\n${more}Connection: close\r\n\r\n${body}`,
    ]);

  test.each<[RegExp, Partial<typeof sound>]>([
    [/E_HOST.*Use localhost/u, { host: 'other.example' }],
    [/E_ROUTE.*See \/openapi.json/u, { line: 'POST /v1/session' }],
    [/E_METHOD.*Use POST/u, { line: 'PUT /v1/sessions' }],
    [/E_HTTP.*without a PROXY line/u, { line: `PROXY UNKNOWN\r\n${sound.line}` }],
    [/E_CONTENT_TYPE.*Content-Type: application\/json/u, { type: 'text/plain' }],
    [/E_JSON.*Send JSON encoded as UTF-8/u, { body: '{ttlMs:5000}' }],
    [/E_REQUEST_FORM.*ttlMs must be an integer.*See \/openapi\.json/u, { body: '{"ttlMs":"5000"}' }],
    [/E_EXPECTATION.*Remove the header/u, { more: 'Expect: much\r\n' }],
    [/E_TOO_LARGE.*Send fewer or shorter headers/u, { more: `X: ${'x'.repeat(20_000)}\r\n` }],
  ])('%s', async (text, wrong) => {
    expect(await send({ ...sound, ...wrong })).toMatch(text);
    expect(await send(sound)).toMatch(/^HTTP\/1\.1 201 /u);
  });

  test('E_URL: takes the example of the text', async () => {
    const add = (url?: string) =>
      send({ ...sound, line: 'POST /v1/members', body: JSON.stringify({ name: 'n4', peerUrls: [url] }) });
    const example = /E_URL.*such as (\S+)\."/u.exec(await add('n4'))?.[1];
    expect(await add(example)).toMatch(/^HTTP\/1\.1 20[01] /u);
  });

  test('E_OVERLOADED: another member takes the observer', async () => {
    const two = await openTestListeners(2, { maxObservers: 1 });
    onTestFinished(() => two.close());
    const observe = (position: number) => fetch(`${two.urls[position]}/v1/elections/e/observe`);
    const first = await observe(0);
    expect(await (await observe(0)).text()).toMatch(/E_OVERLOADED.*Use another member/u);
    expect([(await observe(1)).status, first.status]).toEqual([200, 200]);
  });

  test('E_STOPPED: another member answers', async () => {
    const two = await openTestListeners(2);
    onTestFinished(() => two.close());
    const [begun, rest] = ['GET /v1/locks HTTP/1.1\r\n', 'Host: localhost\r\nConnection: close\r\n\r\n'];
    const socket = connect(Number(new URL(two.urls[0] ?? '').port), '127.0.0.1').setEncoding('utf8');
    let answers = '';
    socket.on('data', (piece: string) => (answers += piece));
    // The answer to the first request shows that the second has begun, which keeps the connection open during the stop.
    socket.write(`GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n${begun}`);
    await once(socket, 'data');
    const stopped = two.listeners[0]?.listener.close(performance.now() + 10_000);
    socket.write(rest);
    await Promise.all([once(socket, 'close'), stopped]);
    expect(answers).toMatch(/E_STOPPED.*Use another member/u);
    expect(await sendRaw(two.urls[1] ?? '', [begun, rest])).toMatch(/^HTTP\/1\.1 200 /u);
  });

  function open(ttlMs = 10_000) {
    const client = lockClient({ endpoints: listeners.urls, ttlMs });
    onTestFinished(() => client.close());
    return client;
  }

  test('the advice of the client leads to a lock, whose signal names its release', async () => {
    expect(() => open(3_600_001)).toThrow(/E_OPTIONS.*it must be an integer from 100 to 3600000/u);
    const closed = open(3_600_000);
    await closed.close();
    await expect(closed.acquire('x')).rejects.toThrow(/E_CLOSED.*Create a new one/u);
    const client = open();
    await expect(client.acquire('..')).rejects.toThrow(/E_NAME.*Choose another name/u);
    const lock = await client.acquire('x');
    expect(await lock.release()).toBe(true);
    expect(lock.signal.reason).toMatchObject({ code: 'E_RELEASED' });
  });
});

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { Access, type AccessSettings } from '../../src/access/access.ts';
import { readTokens } from '../../src/access/token-file.ts';

const token = '0123456789abcdef';
const from = (remoteAddress: string | undefined, authorized?: boolean) => ({ remoteAddress, authorized }) as unknown as Socket;
const [local, remote, certified] = [from('127.0.0.1'), from('192.0.2.7', false), from('192.0.2.7', true)];
const access = (settings: Partial<AccessSettings> = {}) =>
  new Access({ tokens: [], password: undefined, insecure: false, ...settings });

describe('without a secret', () => {
  test.each([local, from('::1'), from('::ffff:127.0.0.2'), certified])('$remoteAddress may make members dial', (socket) => {
    expect(access().httpDenial('privileged', socket, undefined)).toBeUndefined();
    expect(access().sentinelDenial('privileged', socket, false)).toBeUndefined();
  });

  test.each([remote, from('::127'), from('1::1'), from(undefined)])('$remoteAddress needs --insecure for that', (socket) => {
    expect(access().httpDenial('client', socket, undefined)).toBeUndefined();
    expect(access().httpDenial('privileged', socket, token)).toMatch(/--token-file.*--insecure/u);
    expect(access().sentinelDenial('privileged', socket, false)).toMatch(/^NOPERM /u);
    expect(access({ insecure: true }).httpDenial('privileged', socket, undefined)).toBeUndefined();
  });
});

test.each([local, remote, certified])('a secret counts for every caller, also with --insecure', (socket) => {
  const withToken = access({ tokens: ['another-good-token', token], insecure: true });
  expect(withToken.httpDenial('privileged', socket, token)).toBeUndefined();
  for (const wrong of [undefined, '', `${token}0`])
    expect(withToken.httpDenial('client', socket, wrong)).toMatch(/X-Consul-Token/u);
  expect(withToken.sentinelDenial('client', socket, false)).toBeUndefined();
  expect(withToken.sentinelDenial('privileged', socket, false)).toMatch(/^NOAUTH /u);
  expect(access({ password: 'p', insecure: true }).sentinelDenial('client', socket, false)).toMatch(/^NOAUTH /u);
});

test("a token logs in at Sentinel's port, but Sentinel's password is no token", () => {
  const both = access({ tokens: [token], password: 'sesame' });
  expect([token, 'sesame', 'other'].map((secret) => both.logsIn(secret))).toEqual([true, true, false]);
  expect(both.httpDenial('client', local, 'sesame')).toBeDefined();
});

describe('--token-file', () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-tokens-'));
  afterAll(() => rmSync(directory, { recursive: true }));
  const read = (content: string) => {
    writeFileSync(join(directory, 'tokens'), content);
    return readTokens(join(directory, 'tokens'));
  };

  test('has one token per line, however an editor saved it', () => {
    expect(read(`\uFEFF# old\r\n ${token} \r\n\r\n${token}+/=`)).toEqual({ tokens: [token, `${token}+/=`] });
  });

  test.each([
    ['', /has no token/u],
    ['# nothing\n', /has no token/u],
    [`${token}\nhunter2`, /fewer than 16 characters in line 2/u],
    [`"hunter2${token}"`, /a quote .* in line 1/u],
  ])('refuses %j without quoting it', (content, message) => {
    expect(read(content)).toEqual({ bad: expect.stringMatching(message) });
    expect(JSON.stringify(read(content))).not.toContain('hunter2');
  });
});

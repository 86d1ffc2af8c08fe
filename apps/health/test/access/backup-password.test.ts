import type { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { Access } from '../../src/access/access.ts';

it.each([
  [[], undefined, [true, true, true, true]],
  [[], 'password', [false, false, true, false]],
  [['token'], 'password', [false, false, false, true]],
])('with the tokens %j and the requirepass %s, a backup needs the stronger secret', (tokens, password, allowed) => {
  const access = new Access({ tokens, password, insecure: true });
  const socket = { remoteAddress: '127.0.0.1' } as Socket;
  expect(
    [undefined, '', 'password', 'token'].map((secret) => access.operatorDenial('privileged', socket, secret) === undefined),
  ).toEqual(allowed);
});

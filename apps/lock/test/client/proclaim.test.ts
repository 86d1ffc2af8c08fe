import { expect, test } from 'vitest';
import { ClientWorld } from '../fixtures/client-world.ts';
import { ask } from '../fixtures/checked-fetch.ts';

const world = new ClientWorld();
const leader = async () => (await ask(world.listeners.urls[0] ?? '', 'GET', '/v1/elections/e/leader')).body['leader'];

/** Returns a leadership, and the bodies of its proclamations. */
async function elected() {
  const bodies: object[] = [];
  const send: typeof fetch = (url, init) => {
    if ((url as string).endsWith('/proclaim')) bodies.push(JSON.parse(init?.body as string) as object);
    return fetch(url, init);
  };
  return { bodies, leadership: await world.client({ fetch: send }).campaign('e') };
}

test('a late copy of a proclamation leaves the newer value', async () => {
  const { bodies, leadership } = await elected();
  await leadership.proclaim('starting');
  await leadership.proclaim('serving');
  await world.post('/v1/elections/e/proclaim', bodies[0] ?? {});
  expect(await leader()).toMatchObject({ value: 'serving' });
});

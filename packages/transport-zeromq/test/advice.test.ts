import { Server } from 'node:net';
import { liveEnds, recorder, stillWorks, until } from '@quorate/link-testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { zeromqTransport } from '../src/index.ts';

const { start } = liveEnds(zeromqTransport);

// The limit holds for the whole process, so the answers of the system are imitated.
test.each([
  ['accept', /^E_CONNECTION: .*Raise the limit of open files/u],
  ['relay', /^E_CONNECTION: .*Check the limit of open files/u],
])('a port that cannot %s gives a link once files can be opened', async (step, text) => {
  const exhausted = Object.assign(new Error('too many open files'), { code: 'EMFILE' });
  const listen = vi.spyOn(Server.prototype, 'listen');
  onTestFinished(() => listen.mockRestore());
  const one = await start(recorder(1));
  const port = listen.mock.contexts.at(-1) as Server;
  const two = await start(recorder(2), { reconnectMaxMs: 50 });
  listen.mockImplementation(function (this: Server) {
    setImmediate(() => this.emit('error', exhausted));
    return this;
  });
  if (step === 'accept') port.emit('error', exhausted);
  two.transport.setPeers([{ id: 1, urls: [one.url] }]);
  await until(() => one.seen.troubles.length > 0);
  expect(one.seen.troubles[0]).toMatch(text);
  listen.mockRestore();
  await until(() => one.seen.links.has(2) && two.seen.links.has(1));
  await stillWorks(one, two);
});
